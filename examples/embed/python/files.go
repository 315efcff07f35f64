// Package python embeds the sources of the Python package for the command that builds the shared library.
package python

import "embed"

// Files contains everything that pip needs to install the package, except the shared library.
//
//go:embed pyproject.toml backend.py README.md licenses all:cardverse
var Files embed.FS
