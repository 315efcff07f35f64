package main

// This file generates the parts of cardverse-rules/plain that come from Go.

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"

	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

const generatedHeader = "// " + generated + "\n"

// plainFiles returns the table of reasons, and the declarations of each game's reducer.
func plainFiles() []File {
	files := []File{{"../embed/js/src/plain/reasons.ts", slices.Concat(
		[]byte(generatedHeader),
		reasonTable("core7", core7.Reasons(), core7.ErrNotYours, narrate.English.Core7Reason),
		reasonTable("president", president.Reasons(), president.ErrNotYours, narrate.English.PresidentReason),
	)}}
	for _, g := range Games() {
		files = append(files, File{outputDir + "plain-" + g.Name + ".d.ts", plainDeclarations(g)})
	}
	return files
}

// reasonTable declares the clause and the sentence of each reason to refuse an action. In list, those start at first.
func reasonTable[R interface {
	comparable
	reason[C]
}, C clause](game string, list []R, first R, sentence func(R) string) []byte {
	text := fmt.Appendf(nil, "\n/** The clause and the English sentence of each reason. */\nexport const %s = {\n", game)
	for _, r := range list[slices.Index(list, first):] {
		if r.Clause() != 0 { // the others are about malformed input, which a reducer reports as unreadable
			text = fmt.Appendf(text, "  %s: [%q, %q],\n", r.Code(), r.Clause(), sentence(r))
		}
	}
	return append(text, "} as const;\n"...)
}

const plainReducerDeclaration = `
import type * as documents from "./%[1]s.js";
import type { PlainReducer } from "./plain.js";

/** The rules of %[2]s. */
export const %[1]s: PlainReducer<"%[1]s">;

/** The types of %[2]s's documents. */
export namespace %[1]s {
`

// exportedType matches the doc comment and the name of a declaration.
var exportedType = regexp.MustCompile(`(?m)^(/\*\*.*\n(?: \*.*\n)*)?export (?:type|interface) (\w+)`)

// plainDeclarations declares a game's reducer and its types under one name, as in president.check and president.View.
// TypeScript cannot merge a constant with an imported module, so each type needs an alias. An editor shows only the
// alias's own comment, so that is copied.
func plainDeclarations(g Game) []byte {
	text := fmt.Appendf([]byte(generatedHeader), plainReducerDeclaration, g.Name, g.Title)
	for _, match := range exportedType.FindAllSubmatch(g.TypeScript(), -1) {
		doc, name := match[1], match[2]
		for line := range bytes.Lines(doc) {
			text = fmt.Appendf(text, "  %s", line)
		}
		text = fmt.Appendf(text, "  export type %[1]s = documents.%[1]s;\n", name)
	}
	return append(text, "}\n"...)
}
