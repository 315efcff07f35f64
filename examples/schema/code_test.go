package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// parseCodes lists exactly the codes that the library's source declares.
func TestParseCodes(t *testing.T) {
	file, err := parser.ParseFile(token.NewFileSet(), "../../cards/parse.go", nil, 0)
	require.NoError(t, err)
	var declared, described []string
	for _, decl := range file.Decls {
		constants, ok := decl.(*ast.GenDecl)
		if !ok || constants.Tok != token.CONST {
			continue
		}
		for _, spec := range constants.Specs {
			spec := spec.(*ast.ValueSpec)
			require.Equal(t, "Code", spec.Type.(*ast.Ident).Name)
			text, err := strconv.Unquote(spec.Values[0].(*ast.BasicLit).Value)
			require.NoError(t, err)
			declared = append(declared, text)
		}
	}
	for _, v := range parseCodes {
		described = append(described, v.Text)
		require.NotEmpty(t, v.Doc)
	}
	require.Equal(t, declared, described)
}

// The schemas list every reason in order, documented with its message and clause.
func TestReasons(t *testing.T) {
	var codes [2][]string
	for _, r := range core7.Reasons() {
		codes[0] = append(codes[0], r.Code())
	}
	require.ElementsMatch(t, president.Reasons(), presidentReasons())
	for _, r := range presidentReasons() { // president.Reasons does not list all reasons for invalid rules first
		codes[1] = append(codes[1], r.Code())
	}
	for i, g := range Games() {
		var described []string
		for _, name := range []string{"RulesReason", "Reason"} {
			d, _ := g.Definition(name)
			for _, v := range d.Type.(Enum) {
				described = append(described, v.Text)
			}
		}
		require.Equal(t, codes[i], described)
	}
	reason, _ := presidentGame().Definition("Reason")
	require.Contains(t, reason.Type, Value{"too_low", "The play is weaker than the last set in the current rank order (P8)."})
	require.Contains(t, reason.Type, Value{"no_such_action", "Unknown action type."})
}

// RulesReason lists exactly the codes that Rules.Validate returns.
func TestRulesReasons(t *testing.T) {
	var returned []string
	for _, err := range []error{
		core7.Rules{Cycle: 9}.Validate(), president.Rules{Players: 2, Rounds: 1}.Validate(),
		president.Rules{Players: 4}.Validate(), president.Rules{Players: 4, Rounds: 1, Leader: 9}.Validate(),
		president.Rules{Players: 4, Rounds: 1, Opener: 9}.Validate(), president.Rules{Players: 4, Rounds: 1, Equal: 9}.Validate(),
		president.Rules{Players: 4, Rounds: 1, Enders: 1 << 15}.Validate(), president.Rules{Players: 4, Rounds: 1, Exchange: 9}.Validate(),
	} {
		var coded interface{ Code() string }
		require.ErrorAs(t, err, &coded)
		returned = append(returned, coded.Code())
	}
	var described []string
	for _, g := range Games() {
		d, _ := g.Definition("RulesReason")
		for _, v := range d.Type.(Enum) {
			described = append(described, v.Text)
		}
	}
	require.Equal(t, returned, described)
}
