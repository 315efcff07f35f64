// Package page builds and serves the web client. Call [Build] once to produce its static files, then serve them with
// [Handler] or any web server.
package page

import (
	"bytes"
	"compress/gzip"
	"embed"
	"errors"
	"fmt"
	"html"
	"os"
	"path/filepath"

	"github.com/evanw/esbuild/pkg/api"

	"github.com/cardverse/rules/examples/embed/js/build"
)

//go:embed src style static
var files embed.FS

// Build writes the client's static files to dir, creating it if necessary. They can be served under any URL path.
// If api is not empty, it is the base URL of a game server's API on the same origin, and the client also offers online
// tables. Build runs the go command to compile the engine to WebAssembly. Unless the program was installed at a module
// version, the current directory must be in a module that requires this one.
func Build(dir, api string) error {
	tmp, err := os.MkdirTemp("", "cardverse-page-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(tmp)
	engine := filepath.Join(tmp, "engine")
	if err := errors.Join(os.MkdirAll(dir, 0o755), os.CopyFS(tmp, files), build.Package(engine, "")); err != nil {
		return fmt.Errorf("build the web client in %s: %w", dir, err)
	}
	if err := errors.Join(
		bundle(tmp, filepath.Join(engine, "index.js"), dir),
		compressEngine(filepath.Join(engine, "engine.wasm"), filepath.Join(dir, "engine.bin")),
	); err != nil {
		return fmt.Errorf("bundle the web client in %s: %w", dir, err)
	}
	version, err := writeVersioned(dir)
	if err != nil {
		return fmt.Errorf("name the web client's files in %s: %w", dir, err)
	}
	return copyStatic(dir, api, version)
}

// bundle compiles and minifies the scripts and the style sheet with esbuild.
func bundle(from, engine, dir string) error {
	client := api.BuildOptions{
		EntryPoints: []string{
			filepath.Join(from, "src/main.ts"), filepath.Join(from, "src/worker.ts"), filepath.Join(from, "src/offline.ts"),
			filepath.Join(from, "style/style.css"),
		},
		EntryNames: "[name]", Outdir: dir, Bundle: true, Write: true, Format: api.FormatESModule, Target: api.ES2022, Charset: api.CharsetUTF8,
		MinifySyntax: true, MinifyWhitespace: true, MinifyIdentifiers: true, Sourcemap: api.SourceMapLinked,
		Alias: map[string]string{"cardverse-rules": engine}, External: []string{"node:*"},
	}
	// reload.js reports an unsupported browser, so such a browser must be able to parse it.
	reload := client
	reload.EntryPoints = []string{filepath.Join(from, "src/reload.ts")}
	reload.Format = api.FormatIIFE
	reload.Target = api.ES2015
	messages := append(api.Build(client).Errors, api.Build(reload).Errors...)
	var errs []error
	for _, text := range api.FormatMessages(messages, api.FormatMessagesOptions{}) {
		errs = append(errs, errors.New(text))
	}
	return errors.Join(errs...)
}

// compressEngine gzips the engine. The client decompresses it, so the download is small even from a server without compression.
func compressEngine(from, to string) error {
	data, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	file, err := os.Create(to)
	if err != nil {
		return err
	}
	zip, err := gzip.NewWriterLevel(file, gzip.BestCompression)
	if err == nil {
		_, err = zip.Write(data)
	}
	return errors.Join(err, zip.Close(), file.Close())
}

// copyStatic copies the static files, inserting the API's URL and the version.
func copyStatic(dir, api, version string) error {
	entries, err := files.ReadDir("static")
	if err != nil {
		return err
	}
	for _, entry := range entries {
		data, err := files.ReadFile("static/" + entry.Name())
		if err != nil {
			return err
		}
		if api != "" {
			data = bytes.Replace(data, []byte("<html "), []byte(`<html data-server="`+html.EscapeString(api)+`" `), 1)
		}
		if err := os.WriteFile(filepath.Join(dir, entry.Name()), insertVersion(data, version), 0o644); err != nil {
			return err
		}
	}
	return nil
}
