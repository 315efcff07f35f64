package page

import (
	"compress/gzip"
	"net/http"
	"path"
	"strconv"
	"strings"
	"time"
)

// Handler serves the files that [Build] wrote to dir, with gzip compression, caching and security headers. Most of the
// Content Security Policy is in index.html, so that it also applies on servers that set no headers.
//
// Only the files with a content hash in their names are immutable and have a Last-Modified header. A query has no effect.
func Handler(dir string) http.Handler {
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
		header.Set("Vary", "Accept-Encoding")
		if ext := path.Ext(r.URL.Path); ext != ".bin" && prefersGzip(r.Header) && r.Header.Get("Range") == "" {
			compressed := &gzipResponseWriter{ResponseWriter: w, head: r.Method == http.MethodHead}
			defer compressed.Close()
			w = compressed
		}
		serveFile(w, r, http.Dir(dir))
	})
}

// serveFile serves a file so that no cache mixes up two versions of the client.
func serveFile(w http.ResponseWriter, r *http.Request, dir http.Dir) {
	switch name := path.Clean("/" + r.URL.Path); {
	case name == "/":
		if serveUndated(w, r, dir, "index.html") {
			return
		}
	case versionedName.MatchString(name):
		file, err := dir.Open(name)
		if err != nil {
			http.NotFound(w, r) // unlike FileServer, this keeps no-cache; the file may exist after an upgrade
			return
		}
		file.Close()
		w.Header().Set("Cache-Control", "max-age=31536000, immutable")
	case path.Base(name) != "index.html": // index.html is left to FileServer, which redirects it to its directory
		if serveUndated(w, r, dir, name) {
			return
		}
	}
	http.FileServer(dir).ServeHTTP(w, r)
}

// serveUndated serves a file without its modification time, and reports whether there is such a file. Given that time, a
// node with an earlier build would respond with 304, and the browser would keep the file of the wrong version.
func serveUndated(w http.ResponseWriter, r *http.Request, dir http.Dir, name string) bool {
	file, err := dir.Open(name)
	if err != nil {
		return false
	}
	defer file.Close()
	if info, err := file.Stat(); err != nil || info.IsDir() {
		return false
	}
	http.ServeContent(w, r, name, time.Time{}, file)
	return true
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

// gzipResponseWriter is a ResponseWriter that gzips responses with status 200.
type gzipResponseWriter struct {
	http.ResponseWriter
	head bool // the request's method is HEAD
	zip  *gzip.Writer
}

func (z *gzipResponseWriter) WriteHeader(status int) {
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

func (z *gzipResponseWriter) Write(data []byte) (int, error) {
	if z.zip == nil {
		return z.ResponseWriter.Write(data)
	}
	return z.zip.Write(data)
}

func (z *gzipResponseWriter) Close() error {
	if z.zip == nil {
		return nil
	}
	return z.zip.Close()
}
