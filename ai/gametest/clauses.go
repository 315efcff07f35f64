package gametest

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
)

// Clauses asserts that the clause index of the package in folder maps every rule to its implementation and a test.
// Clauses are named by prefix and a number from 1 to last, as in P8, and must appear in order. A clause may have
// several rows.
//
// The index is either an indented table in the package comment, with columns separated by two or more spaces:
//
//	P8  equal never beats  board.checkPlay  TestP8_EqualNeverBeats
//
// or, if the package comment has no such rows, a four-column table in README.md, where backticks are optional:
//
//	| P8 | equal never beats | `board.checkPlay` | `TestP8_EqualNeverBeats` |
//
// The function must mention the clause in its code or comments, and the test's name must start with it as shown.
// Clauses listed in bare may have - for the function and the test.
func Clauses(t T, folder, prefix string, last int, bare ...string) {
	t.Helper()
	files, err := parse(token.NewFileSet(), folder)
	if err != nil {
		t.Fatalf("%v", err)
		return
	}
	source := indexSource(files)
	rows := commentRows(source.comment, prefix)
	if len(rows) == 0 {
		readme, err := fs.ReadFile(os.DirFS(folder), "README.md")
		if err != nil && last > 0 {
			t.Fatalf("no clause index in the package comment or README of %s: %v", folder, err)
			return
		}
		rows = markdownRows(string(readme), prefix)
	}
	next := 1
	for _, cells := range rows {
		if len(cells) != 4 {
			t.Fatalf("clause index row %q must have four columns", cells)
			return
		}
		clause := cells[0]
		function := cells[2]
		test := cells[3]
		if clause == fmt.Sprint(prefix, next) {
			next++
		}
		if clause != fmt.Sprint(prefix, next-1) {
			t.Fatalf("%s is out of order: expected %s%d", clause, prefix, next)
		} else if err := source.checkRow(clause, function, test, slices.Contains(bare, clause)); err != nil {
			t.Fatalf("%v", err)
		}
	}
	switch {
	case next <= last:
		t.Fatalf("the table ends before %s%d", prefix, next)
	case next > last+1:
		t.Fatalf("the table continues after %s%d", prefix, last)
	}
}

// sourceIndex contains the parts of a package that a clause index refers to.
type sourceIndex struct {
	functions map[string]string // the comments and identifiers of each function
	tests     map[string]bool
	comment   string // the package comment
}

func indexSource(files map[string]*ast.File) sourceIndex {
	source := sourceIndex{functions: map[string]string{}, tests: map[string]bool{}}
	for name, file := range files {
		for _, decl := range file.Decls {
			f, ok := decl.(*ast.FuncDecl)
			switch {
			case !ok:
			case strings.HasSuffix(name, "_test.go"):
				source.tests[f.Name.Name] = true
			default:
				source.functions[nameOf(f)] = textOf(file, f)
			}
		}
		if !strings.HasSuffix(name, "_test.go") && file.Doc != nil {
			source.comment += file.Doc.Text()
		}
	}
	return source
}

// checkRow returns an error unless a function and a test belong to a clause. An exempt clause may have - for either.
func (s sourceIndex) checkRow(clause, function, test string, exempt bool) error {
	switch {
	case function == "-" && !exempt:
		return fmt.Errorf("%s has no function", clause)
	case function != "-" && !regexp.MustCompile(`\b`+clause+`\b`).MatchString(s.functions[function]):
		return fmt.Errorf("function %s does not exist or does not mention %s", function, clause)
	case test == "-" && exempt:
		return nil
	case !s.tests[test] || !strings.HasPrefix(test, "Test"+clause+"_"):
		return fmt.Errorf("test %s does not exist or is not named after %s", test, clause)
	}
	return nil
}

// commentRows returns the cells of the indented lines of a doc comment that start with a clause.
func commentRows(text, prefix string) (rows [][]string) {
	separator := regexp.MustCompile(`\s{2,}`)
	for _, line := range regexp.MustCompile(`(?m)^\t`+prefix+`\d+[ \t].*`).FindAllString(text, -1) {
		rows = append(rows, separator.Split(strings.TrimSpace(line), -1))
	}
	return rows
}

// markdownRows returns the cells of the four-column table rows that start with a clause. It ignores other tables.
func markdownRows(text, prefix string) (rows [][]string) {
	row := regexp.MustCompile(`(?m)^\| *(` + prefix + `\d+) *\|` + strings.Repeat(` *([^|\n]*?) *\|`, 3) + `\s*$`)
	for _, match := range row.FindAllStringSubmatch(strings.ReplaceAll(text, "`", ""), -1) {
		rows = append(rows, match[1:])
	}
	return rows
}

// nameOf returns the name of a function, with its type if it is a method, as in State.View.
func nameOf(f *ast.FuncDecl) string {
	if f.Recv == nil {
		return f.Name.Name
	}
	return strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*") + "." + f.Name.Name
}

// textOf returns the comments and identifiers in a function.
func textOf(file *ast.File, f *ast.FuncDecl) string {
	text := f.Doc.Text()
	for _, c := range file.Comments {
		if f.Pos() <= c.Pos() && c.End() <= f.End() {
			text += c.Text()
		}
	}
	ast.Inspect(f, func(n ast.Node) bool {
		if id, ok := n.(*ast.Ident); ok {
			text += " " + id.Name
		}
		return true
	})
	return text
}
