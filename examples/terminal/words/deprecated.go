package words

import (
	"slices"
	"strings"

	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

// init fills the deprecated fields of Words from narrate.
func init() {
	rules := president.Default(4)
	rules.Rounds = 2 // includes the clauses about later rounds
	for _, lang := range narrate.Languages() {
		w := In(lang)
		w.RulesPresident = citeOnce(lang.PresidentRules(rules))
		w.RulesCore7 = citeOnce(lang.Core7Rules(core7.Default()))
		lead, _ := Find(w.RulesPresident, president.P7.String())
		follow, _ := Find(w.RulesPresident, president.P8.String())
		w.Lead, w.Follow = lead.Text, follow.Text
	}
}

// citeOnce converts rule text, listing each clause only under the first rule that cites it.
func citeOnce(texts []narrate.RuleText) []Rule {
	var list []Rule
	for _, t := range texts {
		clauses := slices.DeleteFunc(strings.Fields(t.Clause), func(clause string) bool {
			_, cited := Find(list, clause)
			return cited
		})
		list = append(list, Rule{strings.Join(clauses, " "), t.Text})
	}
	return list
}
