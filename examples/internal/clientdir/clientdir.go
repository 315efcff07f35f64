// Package clientdir keeps the programs that build the web client from overwriting another site.
package clientdir

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// Check returns an error if building the web client in dir would replace a file of another site. An index.html decides
// whose directory it is. Without one, a file may be replaced only if dir contains a build of some release, or if it is
// our unchanged manifest or icon.
func Check(dir string) error {
	name := foreignFile(os.DirFS(dir))
	if name == "" {
		return nil
	}
	return fmt.Errorf("%s belongs to another site: move it, or choose another directory", filepath.Join(dir, name))
}

// foreignFile returns the name of a file that a build must not replace, or "".
func foreignFile(dir fs.FS) string {
	if page, err := fs.ReadFile(dir, "index.html"); err == nil {
		if bytes.Contains(page, []byte(`<main id="page">`)) { // every release's page contains it
			return ""
		}
		return "index.html"
	}
	if hasSourceMap(dir) || hasEngine(dir) {
		return ""
	}
	// These are the other files that page.Build writes, apart from those with a content hash in their names.
	for _, name := range []string{
		"style.css", "main.js", "manifest.json", "icon.svg", "worker.js", "offline.js", "reload.js", "service-worker.js", "engine.bin",
		"style.css.map", "main.js.map", "worker.js.map", "offline.js.map", "reload.js.map",
	} {
		if _, err := fs.Lstat(dir, name); err == nil && !isOurStaticFile(dir, name) {
			return name
		}
	}
	return ""
}

// staticHashes contains the SHA-256 hashes of the files that are the same in every release.
var staticHashes = map[string]string{
	"manifest.json": "00d08e644e12bfbb8a22e34c659ffc3c53a4ff34d56c2bf0245afca3938dac75",
	"icon.svg":      "4ea40e4a8da018f9c3f76e453cbdf31cb792160bf1bf26f55a054b9f86356cc3",
}

// isOurStaticFile reports whether a file is our unchanged manifest or icon.
func isOurStaticFile(dir fs.FS, name string) bool {
	data, _ := fs.ReadFile(dir, name)
	return fmt.Sprintf("%x", sha256.Sum256(data)) == staticHashes[name]
}

// hasSourceMap reports whether dir contains the client's source map, whose paths name the temporary directory of
// page.Build. The map is written before the engine, so it also identifies an interrupted build.
func hasSourceMap(dir fs.FS) bool {
	text, _ := fs.ReadFile(dir, "main.js.map")
	return bytes.Contains(text, []byte("cardverse-page-"))
}

// hasEngine reports whether dir contains our compressed engine. It identifies a build whose source maps were removed.
func hasEngine(dir fs.FS) bool {
	compressed, _ := fs.ReadFile(dir, "engine.bin")
	reader, err := gzip.NewReader(bytes.NewReader(compressed))
	if err != nil {
		return false
	}
	engine, _ := io.ReadAll(reader)
	return bytes.Contains(engine, []byte("cardverse"))
}
