package main

import (
	"encoding/json"
	"fmt"
	"strings"
)

const lineWidth = 115

// TypeScript returns the declarations of a game's documents: an interface for each object, and a type for everything
// else.
func (g Game) TypeScript() []byte {
	var out strings.Builder
	fmt.Fprintf(&out, "// %s\n\n", generated)
	comment(&out, "// ", g.Doc)
	if len(g.Imports) > 0 {
		out.WriteByte('\n')
	}
	for _, other := range g.Imports {
		fmt.Fprintf(&out, "import type * as %s from \"./%s.js\";\n", other.Name, other.Name)
	}
	var searchable string
	var isSeatList map[string]bool
	if view, ok := g.Definition("View"); ok && len(g.Imports) == 0 {
		searchable, isSeatList = searchableView(view), seatListFields(view)
	}
	for _, d := range g.definitions() {
		out.WriteByte('\n')
		docComment(&out, "", d.Doc)
		shape := d.Type
		if sized, ok := shape.(Sized); ok {
			shape = sized.Type
		}
		switch t := shape.(type) {
		case *Object:
			fmt.Fprintf(&out, "export interface %s {\n", d.Name)
			for _, f := range t.Fields {
				if isSeatList[d.Name+"."+f.Name] {
					f.Doc += searchAdvice
				}
				docComment(&out, "  ", f.Doc)
				fmt.Fprintf(&out, "  readonly %s%s: %s;\n", f.Name, optionalMarker(f), f.Type.typeScript())
			}
			for _, name := range t.Untyped {
				docComment(&out, "  ", "Never set this field. It is declared so that code which reads it from another variant compiles.")
				fmt.Fprintf(&out, "  readonly %s?: any;\n", name)
			}
			out.WriteString("}\n")
		case Enum:
			fmt.Fprintf(&out, "export type %s =%s;\n", d.Name, t.lines())
		default:
			fmt.Fprintf(&out, "export type %s =%s;\n", d.Name, wrapDeclaration(t.typeScript()))
		}
	}
	out.WriteString(searchable)
	return []byte(out.String())
}

func optionalMarker(f Field) string {
	if f.Optional {
		return "?"
	}
	return ""
}

// lines formats the values, one per line if they are documented.
func (t Enum) lines() string {
	if t[0].Doc == "" {
		return wrapDeclaration(t.typeScript())
	}
	var out strings.Builder
	for _, v := range t {
		fmt.Fprintf(&out, "\n  /** %s */\n  | %q", v.Doc, v.Text)
	}
	return out.String()
}

// wrapDeclaration formats the right-hand side of a type declaration, over several lines if it is long.
func wrapDeclaration(declaration string) string {
	const prefixWidth = 30 // room for "export type Name ="
	if len(declaration) < lineWidth-prefixWidth {
		return " " + declaration
	}
	line, text := "  ", ""
	for _, part := range strings.Split(declaration, " | ") {
		if len(line)+len("| ;")+len(part) > lineWidth {
			text += "\n" + strings.TrimRight(line, " ")
			line = "  "
		}
		line += "| " + part + " "
	}
	return text + "\n" + strings.TrimRight(line, " ")
}

// docComment writes a comment that editors show.
func docComment(out *strings.Builder, indent, text string) {
	if len(indent+text)+7 <= lineWidth {
		fmt.Fprintf(out, "%s/** %s */\n", indent, text)
		return
	}
	out.WriteString(indent + "/**\n")
	comment(out, indent+" * ", text)
	out.WriteString(indent + " */\n")
}

// comment writes a text in lines that start with prefix.
func comment(out *strings.Builder, prefix, text string) {
	line := prefix
	for _, word := range strings.Fields(text) {
		switch {
		case line == prefix:
			line += word
		case len(line)+1+len(word) > lineWidth:
			out.WriteString(line + "\n")
			line = prefix + word
		default:
			line += " " + word
		}
	}
	out.WriteString(line + "\n")
}

// alternatives formats a union type.
func alternatives(list []string) string { return strings.Join(list, " | ") }

func (d *Definition) typeScript() string { return d.Name }
func (t Text) typeScript() string        { return "string" }
func (t Boolean) typeScript() string     { return "boolean" }

func (t Integer) typeScript() string { return "number" }
func (t Real) typeScript() string    { return "number" }

func (t IntegerEnum) typeScript() string {
	var list []string
	for n := t.Min; n <= t.Max; n++ {
		list = append(list, fmt.Sprint(n))
	}
	return alternatives(list)
}

func (t Const) typeScript() string {
	text, _ := json.Marshal(t.Value)
	return string(text)
}

func (t Enum) typeScript() string {
	var list []string
	for _, v := range t {
		list = append(list, fmt.Sprintf("%q", v.Text))
	}
	return alternatives(list)
}

// typeScript writes short lists of a fixed length as tuples.
func (t List) typeScript() string {
	item := t.Of.typeScript()
	if t.Min == t.Max && t.Max <= 2 {
		return "readonly [" + strings.TrimSuffix(strings.Repeat(item+", ", t.Max), ", ") + "]"
	}
	if strings.Contains(item, " ") {
		item = "(" + item + ")"
	}
	return "readonly " + item + "[]"
}

// typeScript is called only for the objects of definitions, which have names.
func (o *Object) typeScript() string { return "object" }

func (t Union) typeScript() string {
	var list []string
	for _, d := range t.Of {
		list = append(list, d.Name)
	}
	return alternatives(list)
}

func (t Either) typeScript() string {
	var list []string
	for _, part := range t {
		list = append(list, part.typeScript())
	}
	return alternatives(list)
}

func (t Versioned) typeScript() string { return t.Version.Name + " & " + t.Of.Name }
