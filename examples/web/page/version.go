package page

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// versionedFiles must all come from one build, so the client requests most of them with its version in their names, as
// in main.0123456789ab.js. A server with another version then responds with 404, whereas it would ignore a query.
var versionedFiles = []string{"main.js", "worker.js", "offline.js", "style.css", "engine.bin"}

// versionedName matches the end of a file name that contains a version.
var versionedName = regexp.MustCompile(`\.[0-9a-f]{12}\.(js|css|bin)$`)

// versionPlaceholder stands for the version in the sources. It has the same length, which keeps the source maps valid.
const versionPlaceholder = "CONTENT_HASH"

func insertVersion(data []byte, version string) []byte {
	return bytes.ReplaceAll(data, []byte(versionPlaceholder), []byte(version))
}

// requestedName returns the name under which the client requests one of the versionedFiles.
func requestedName(plain, version string) string {
	if plain == "offline.js" {
		// Browsers check for updates under the name that was registered, so it is fixed. It differs from the plain name
		// because v1.8's offline.js would empty the cache.
		return "service-worker.js"
	}
	return strings.Replace(plain, ".", "."+version+".", 1)
}

// writeVersioned gives the bundled files in dir their version, which is a hash of them and the page, and returns it.
// Each file also stays under its plain name, which releases up to v1.8 use.
func writeVersioned(dir string) (version string, err error) {
	index, err := files.ReadFile("static/index.html")
	if err != nil {
		return "", err
	}
	hash := sha256.New()
	hash.Write(index)
	contents := map[string][]byte{}
	for _, name := range versionedFiles {
		if contents[name], err = os.ReadFile(filepath.Join(dir, name)); err != nil {
			return "", err
		}
		hash.Write(contents[name])
	}
	version = hex.EncodeToString(hash.Sum(nil))[:len(versionPlaceholder)]
	for plain, data := range contents {
		for _, name := range []string{plain, requestedName(plain, version)} {
			if err := os.WriteFile(filepath.Join(dir, name), insertVersion(data, version), 0o644); err != nil {
				return "", err
			}
		}
	}
	return version, nil
}
