package main

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/cardverse/rules/examples/embed/python"
)

// pkgConfigFile is the template of cardverse.pc. Its paths are relative to the file, so the installation can be moved. A compiled
// program looks for the library where it was at link time.
const pkgConfigFile = `prefix=${pcfiledir}/PREFIX
libdir=${pcfiledir}/..

Name: cardverse
Description: The card games CORE7 and President, with bots that play them
URL: https://github.com/cardverse/rules
Version: VERSION
Cflags: -I${prefix}/include
Libs: -L${libdir} -lcardverse -Wl,-rpath,${libdir}
`

// install installs the library, header, pkg-config file and licences under prefix, staged below $DESTDIR. The library
// directory is absolute or relative to prefix.
func install(prefix, lib string) error {
	prefix, err := filepath.Abs(prefix)
	if err != nil {
		return err
	}
	if !filepath.IsAbs(lib) {
		lib = filepath.Join(prefix, lib)
	}
	toPrefix, err := filepath.Rel(filepath.Join(lib, "pkgconfig"), prefix)
	if err != nil {
		return err
	}
	prefix, lib = filepath.Join(os.Getenv("DESTDIR"), prefix), filepath.Join(os.Getenv("DESTDIR"), lib)
	include := filepath.Join(prefix, "include")
	if err := compile(lib); err != nil {
		return err
	}
	if err := errors.Join(os.MkdirAll(include, 0o755), os.MkdirAll(filepath.Join(lib, "pkgconfig"), 0o755)); err != nil {
		return err
	}
	licenses, _ := fs.Sub(python.Files, "licenses")
	fill := strings.NewReplacer("VERSION", version(), "PREFIX", filepath.ToSlash(toPrefix))
	return errors.Join(
		write(licenses, filepath.Join(prefix, "share/licenses/cardverse")),
		os.WriteFile(filepath.Join(include, "cardverse.h"), header, 0o644),
		os.WriteFile(filepath.Join(lib, "pkgconfig/cardverse.pc"), []byte(fill.Replace(pkgConfigFile)), 0o644),
	)
}

// version returns the version in the header.
func version() string {
	_, rest, _ := strings.Cut(string(header), `CARDVERSE_VERSION "`)
	version, _, _ := strings.Cut(rest, `"`)
	return version
}
