package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// commands are those that a program has beside itself, with flags of their own.
var commands = map[string][]string{
	"examples/server":   {"verify", "bench", "league", "backup", "restore", "page"},
	"examples/terminal": {"play", "watch", "replay", "league", "analyse"},
}

// flags builds every program of all modules that reads flags, and lists what each command prints for -h: the name of
// each flag, whether it takes a value, and its default. What it says in words may change.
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

// program adds the flags of the program in a folder, and those of its commands.
func (l *lines) program(root, dir, file string) error {
	build := exec.Command("go", "build", "-ldflags=-s -w", "-o", file, ".")
	build.Dir = dir
	if _, err := build.Output(); err != nil {
		return failed(build, err)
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

// help adds the flags of a command from its help, as package flag writes it. A default that is a word, as in
// (default last), is a fact of its own: people write it into the help, and may do so later.
func (l *lines) help(command, text string) {
	l.add(command, "command")
	for _, found := range flagHelp.FindAllStringSubmatch(text, -1) {
		name, kind := command+" -"+found[1], "switch"
		if found[2] != "" {
			kind = "value"
		}
		if usual := flagDefault.FindStringSubmatch(found[3]); usual != nil && plainValue.MatchString(usual[1]) {
			kind += ", default " + usual[1]
		} else if usual != nil {
			l.add(name, "default %s", usual[1])
		}
		l.add(name, "%s", kind)
	}
}
