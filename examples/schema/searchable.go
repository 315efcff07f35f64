package main

// This file declares SearchableView. An array's includes and indexOf accept only its element type, which excludes a
// spectator, and is never in a phase where the list is empty.
//
// View itself cannot get wider methods. TypeScript does not treat an intersection as an array or a tuple in a mapped type
// or a spread, so released code would stop compiling; see .ci/api/testdata/released/v1.5/views.mts.

import (
	"fmt"
	"strings"
)

const searchableDeclarations = `
/** Searches a list of seats for any seat, also a spectator's, in any phase. Every array of seats has these methods. */
export interface SeatSearch {
  includes(seat: number, fromIndex?: number): boolean;
  indexOf(seat: number, fromIndex?: number): number;
}

/**
 * A View whose lists of seats can be searched for any seat, as in view.pending.includes(view.seat). The two types are
 * assignable to each other, so declare a variable or parameter with this one; it needs no cast.
 */
export type SearchableView = View & (%s
);
`

// searchableView returns the declarations of SeatSearch and SearchableView.
func searchableView(view *Definition) string {
	return fmt.Sprintf(searchableDeclarations, seatLists(view))
}

// searchAdvice ends the comment of each list of seats in a view, which is where a user meets the compiler's error.
const searchAdvice = " If includes or indexOf rejects a seat, such as view.seat, declare the view as a SearchableView."

// seatListFields returns the lists of seats in a view, as "Definition.field".
func seatListFields(view *Definition) map[string]bool {
	fields := map[string]bool{}
	var visit func(definition string, t Type)
	visit = func(definition string, t Type) {
		switch t := t.(type) {
		case *Definition:
			visit(t.Name, t.Type)
		case Versioned:
			visit(definition, t.Of)
		case Sized:
			visit(definition, t.Type)
		case Union:
			for _, d := range t.Of {
				visit(definition, d)
			}
		case *Object:
			for _, f := range t.Fields {
				fields[definition+"."+f.Name] = seatLists(f.Type) == "SeatSearch"
				visit(definition, f.Type)
			}
		}
	}
	visit(view.Name, view)
	return fields
}

// seatLists returns a type with a SeatSearch in the place of each list of seats in t, or "" if t has none.
func seatLists(t Type) string {
	switch t := t.(type) {
	case *Definition:
		return seatLists(t.Type)
	case Versioned:
		return seatLists(t.Of)
	case Sized:
		return seatLists(t.Type)
	case List:
		if d, ok := t.Of.(*Definition); ok && d.Name == seatName || t.Of == chancePending.Of {
			return "SeatSearch"
		}
	case Union:
		variants := ""
		for _, d := range t.Of {
			if lists := seatLists(d); lists != "" {
				variants += "\n  | " + d.Name + " & " + lists
			}
		}
		return variants
	case *Object:
		var fields []string
		for _, f := range t.Fields {
			if lists := seatLists(f.Type); lists != "" {
				fields = append(fields, "readonly "+f.Name+optionalMarker(f)+": "+lists)
			}
		}
		if len(fields) > 0 {
			return "{ " + strings.Join(fields, "; ") + " }"
		}
	}
	return ""
}
