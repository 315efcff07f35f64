package main

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
)

// description is the pkg-config file. Its paths are relative to the file, so the installation can be moved. A compiled
// program looks for the library where it was at link time.
const description = `prefix=${pcfiledir}/../..
libdir=${prefix}/lib

Name: cardverse
Description: The card games CORE7 and President, with bots that play them
URL: https://github.com/cardverse/rules
Version: VERSION
Cflags: -I${prefix}/include
Libs: -L${libdir} -lcardverse -Wl,-rpath,${libdir}
`

// install installs the library, header and pkg-config file under prefix.
func install(prefix string) error {
	lib, include := filepath.Join(prefix, "lib"), filepath.Join(prefix, "include")
	if err := compile(lib); err != nil {
		return err
	}
	if err := errors.Join(os.MkdirAll(include, 0o755), os.MkdirAll(filepath.Join(lib, "pkgconfig"), 0o755)); err != nil {
		return err
	}
	return errors.Join(
		os.WriteFile(filepath.Join(include, "cardverse.h"), header, 0o644),
		os.WriteFile(filepath.Join(lib, "pkgconfig/cardverse.pc"), []byte(strings.Replace(description, "VERSION", version(), 1)), 0o644),
	)
}

// version returns the version in the header.
func version() string {
	_, rest, _ := strings.Cut(string(header), `CARDVERSE_VERSION "`)
	version, _, _ := strings.Cut(rest, `"`)
	return version
}
