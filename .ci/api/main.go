// Command api checks that the project is compatible with its releases.
//
//	go run ./.ci/api                    # check everything
//	go run ./.ci/api go documents       # check some of: go, documents, flags, javascript, python, c
//	go run ./.ci/api -release v1.2      # record the additions since the last release
//
// The released API is recorded next to this program, in one sorted file per release and kind, as in Go's own api
// directory. Each line is a name, a colon and a fact about that name. There are two rules:
//
//   - A released line must stay true. New lines are always allowed.
//   - A list in braces may shrink but never grow. "needs {…}" lists what callers must supply: the methods of an
//     interface, required parameters, required fields of a request. "gives {…}" lists the JSON types that callers must
//     expect in a response field, including "nothing" if the field is optional.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// kind is a part of the API, with the function that lists its facts from the sources.
type kind struct {
	name string
	read func(root string) ([]string, error)
}

var kinds = []kind{
	{"go", exportedGoNames}, {"documents", documents}, {"flags", flags}, {"javascript", javascript}, {"python", python}, {"c", header},
}

func main() {
	release := flag.String("release", "", "record the additions since the last release as `version`")
	flag.Parse()
	if err := run(".", *release, flag.Args(), os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "api:", err)
		os.Exit(1)
	}
}

// advice is printed after the incompatible changes.
const advice = `Lines marked - were released and are no longer true; lines marked + are the current facts about the same name.
Restore the released API. Add a replacement under a new name and mark the old one "Deprecated:". If a list in braces
has grown, make the new item optional or move it to a new interface. See .ci/README.md.`

// run checks the named kinds, or all if only is empty. If version is set, it also records the additions.
func run(root, version string, only []string, out io.Writer) error {
	for _, name := range only {
		if !slices.ContainsFunc(kinds, func(k kind) bool { return k.name == name }) {
			return fmt.Errorf("unknown kind %q: want go, documents, flags, javascript, python or c", name)
		}
	}
	broken, added := false, map[string][]string{}
	for _, kind := range kinds {
		if len(only) > 0 && !slices.Contains(only, kind.name) {
			continue
		}
		released, err := read(root, kind.name)
		if err != nil {
			return err
		}
		if len(released) == 0 && version == "" {
			return fmt.Errorf("no released lines of kind %s", kind.name)
		}
		current, err := kind.read(root)
		if err != nil {
			return err
		}
		slices.Sort(current)
		current = slices.Compact(current)
		violations := missing(released, current)
		for _, line := range violations {
			fmt.Fprintln(out, line)
		}
		broken = broken || len(violations) > 0
		added[kind.name] = slices.DeleteFunc(current, func(line string) bool { return slices.Contains(released, line) })
		if len(violations) == 0 {
			fmt.Fprintf(out, "%s: %d released lines hold, %d are new\n", kind.name, len(released), len(added[kind.name]))
		}
	}
	if broken {
		return fmt.Errorf("incompatible API change\n%s", advice)
	}
	for kind, list := range added {
		if version != "" && len(list) > 0 {
			if err := write(root, version, kind, list); err != nil {
				return err
			}
		}
	}
	return nil
}

// read returns all lines of a kind that were released.
func read(root, kind string) ([]string, error) {
	files, err := filepath.Glob(filepath.Join(root, ".ci/api/[^.]*."+kind+".txt"))
	var list []string
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		list = append(list, strings.Split(strings.TrimSpace(string(data)), "\n")...)
	}
	return list, err
}

// write records the lines of a new version. It never overwrites a release.
func write(root, version, kind string, list []string) error {
	name := filepath.Join(root, ".ci/api", version+"."+kind+".txt")
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if err != nil {
		return err
	}
	_, err = file.WriteString(strings.Join(list, "\n") + "\n")
	return errors.Join(err, file.Close())
}
