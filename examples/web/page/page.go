// Package page builds and serves the web client. Call [Build] once to produce its static files, then serve them with
// [Handler] or any web server.
package page

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"embed"
	"errors"
	"fmt"
	"html"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strconv"
	"strings"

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
		pack(filepath.Join(engine, "engine.wasm"), filepath.Join(dir, "engine.bin")),
	); err != nil {
		return fmt.Errorf("bundle the web client in %s: %w", dir, err)
	}
	return copyStatic(dir, api)
}

// bundle compiles and minifies the scripts and the style sheet with esbuild.
func bundle(from, engine, dir string) error {
	result := api.Build(api.BuildOptions{
		EntryPoints: []string{
			filepath.Join(from, "src/main.ts"), filepath.Join(from, "src/worker.ts"), filepath.Join(from, "src/offline.ts"),
			filepath.Join(from, "style/style.css"),
		},
		EntryNames: "[name]", Outdir: dir, Bundle: true, Write: true, Format: api.FormatESModule, Target: api.ES2022, Charset: api.CharsetUTF8,
		MinifySyntax: true, MinifyWhitespace: true, MinifyIdentifiers: true, Sourcemap: api.SourceMapLinked,
		Alias: map[string]string{"cardverse-rules": engine}, External: []string{"node:*"},
	})
	var errs []error
	for _, text := range api.FormatMessages(result.Errors, api.FormatMessagesOptions{}) {
		errs = append(errs, errors.New(text))
	}
	return errors.Join(errs...)
}

// pack gzips the engine. The client decompresses it, so the download is small even from a server without compression.
func pack(from, to string) error {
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

// copyStatic copies the static files, inserting the API's URL and a content hash for cache busting.
func copyStatic(dir, api string) error {
	hash := sha256.New()
	for _, name := range []string{"main.js", "worker.js", "offline.js", "style.css", "engine.bin"} {
		data, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			return err
		}
		hash.Write(data)
	}
	version := fmt.Appendf(nil, "?v=%x", hash.Sum(nil)[:6])
	names, err := files.ReadDir("static")
	for _, name := range names {
		data, fault := files.ReadFile("static/" + name.Name())
		data = bytes.ReplaceAll(data, []byte("?v="), version)
		if api != "" {
			data = bytes.Replace(data, []byte("<html "), []byte(`<html data-server="`+html.EscapeString(api)+`" `), 1)
		}
		err = errors.Join(err, fault, os.WriteFile(filepath.Join(dir, name.Name()), data, 0o644))
	}
	return err
}

// Handler serves the files that [Build] wrote to dir, with gzip compression, caching and security headers. Most of the
// Content Security Policy is in index.html, so that it also applies on servers that set no headers.
func Handler(dir string) http.Handler {
	files := http.FileServer(http.Dir(dir))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		header := w.Header()
		header.Set("Content-Security-Policy", "frame-ancestors 'none'")
		header.Set("X-Content-Type-Options", "nosniff")
		header.Set("Referrer-Policy", "no-referrer")
		header.Set("Cache-Control", "no-cache")
		// POST is allowed because a login proxy may redirect a form submission here.
		if r.Method != http.MethodGet && r.Method != http.MethodHead && r.Method != http.MethodPost {
			header.Set("Allow", "GET, HEAD, POST")
			http.Error(w, "method not allowed", http.StatusMethodNotAllowed)
			return
		}
		if r.URL.Query().Has("v") {
			header.Set("Cache-Control", "max-age=31536000, immutable")
		}
		header.Set("Vary", "Accept-Encoding")
		if ext := path.Ext(r.URL.Path); ext != ".bin" && prefersGzip(r.Header) && r.Header.Get("Range") == "" {
			zipped := &zipped{ResponseWriter: w, head: r.Method == http.MethodHead}
			defer zipped.Close()
			w = zipped
		}
		files.ServeHTTP(w, r)
	})
}

// prefersGzip reports whether Accept-Encoding allows gzip and ranks it no lower than identity (RFC 9110, section 12.5.3).
func prefersGzip(header http.Header) bool {
	weights := map[string]float64{}
	for item := range strings.SplitSeq(strings.ToLower(strings.Join(header.Values("Accept-Encoding"), ",")), ",") {
		coding, parameter, _ := strings.Cut(item, ";")
		weight := 1.0
		if q, ok := strings.CutPrefix(strings.TrimSpace(parameter), "q="); ok {
			weight, _ = strconv.ParseFloat(q, 64) // 0 if malformed
		}
		weights[strings.TrimSpace(coding)] = weight
	}
	weight := func(codings ...string) float64 {
		for _, coding := range codings {
			if q, ok := weights[coding]; ok {
				return q
			}
		}
		return weights["*"]
	}
	q := weight("gzip", "x-gzip")
	return q > 0 && q >= weight("identity")
}

// zipped is a ResponseWriter that gzips responses with status 200.
type zipped struct {
	http.ResponseWriter
	head bool
	zip  *gzip.Writer
}

func (z *zipped) WriteHeader(status int) {
	if status == http.StatusOK {
		z.Header().Del("Content-Length")
		z.Header().Set("Content-Encoding", "gzip")
		z.Header().Del("Accept-Ranges") // ranges refer to the uncompressed file
		// For HEAD, net/http would report the size of an empty gzip stream as the Content-Length.
		if !z.head {
			z.zip = gzip.NewWriter(z.ResponseWriter)
		}
	}
	z.ResponseWriter.WriteHeader(status)
}

func (z *zipped) Write(data []byte) (int, error) {
	if z.zip == nil {
		return z.ResponseWriter.Write(data)
	}
	return z.zip.Write(data)
}

func (z *zipped) Close() error {
	if z.zip == nil {
		return nil
	}
	return z.zip.Close()
}
