package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// commands lists the subcommands of each program.
var commands = map[string][]string{
	"examples/server":   {"verify", "bench", "league", "backup", "restore", "page"},
	"examples/terminal": {"play", "watch", "replay", "league", "analyse"},
}

// flags builds every program that imports package flag and parses the -h output of each command. It lists each flag's
// name, whether it takes a value, and its default. Descriptions are free to change.
func flags(root string) ([]string, error) {
	root, err := filepath.Abs(root)
	if err != nil {
		return nil, err
	}
	bin, err := os.MkdirTemp("", "api-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(bin)
	return eachModule(root, func(dir string) (list lines, err error) {
		packages, err := goList(dir, "./...")
		for _, p := range packages {
			if err == nil && p.Name == "main" && slices.Contains(p.Imports, "flag") {
				err = list.program(root, p.Dir, filepath.Join(bin, "program.exe"))
			}
		}
		return list, err
	})
}

// program adds the flags of the program in dir and of its subcommands.
func (l *lines) program(root, dir, file string) error {
	build := exec.Command("go", "build", "-ldflags=-s -w", "-o", file, ".")
	build.Dir = dir
	if _, err := build.Output(); err != nil {
		return withStderr(build, err)
	}
	name, err := filepath.Rel(root, dir)
	if err != nil {
		return err
	}
	name = filepath.ToSlash(name)
	for _, command := range append([]string{""}, commands[name]...) {
		help := exec.Command(file, strings.Fields(command+" -h")...)
		help.Dir, help.Env = filepath.Dir(file), append(os.Environ(), "LC_ALL=C") // some defaults follow the language
		if text, err := help.CombinedOutput(); err == nil {                       // else there is no such command
			l.help(strings.TrimSpace(name+" "+command), string(text))
		}
	}
	return nil
}

var (
	flagHelp    = regexp.MustCompile(`(?m)^  -(\S+)( \S+)?((?:\n? *\t.*)*)`)
	flagDefault = regexp.MustCompile(`\(default ([^\n]+)\)$`)
	plainValue  = regexp.MustCompile(`^("|-?\d|true$|false$)`)
)

// help adds the flags found in a command's help, which must be in the format of package flag. An unquoted word default,
// such as (default last), is a separate fact: it is part of the description and may be added in a later release.
func (l *lines) help(command, text string) {
	l.add(command, "command")
	for _, found := range flagHelp.FindAllStringSubmatch(text, -1) {
		name, kind := command+" -"+found[1], "switch"
		if found[2] != "" {
			kind = "value"
		}
		if defaultValue := flagDefault.FindStringSubmatch(found[3]); defaultValue != nil && plainValue.MatchString(defaultValue[1]) {
			kind += ", default " + defaultValue[1]
		} else if defaultValue != nil {
			l.add(name, "default %s", defaultValue[1])
		}
		l.add(name, "%s", kind)
	}
}
