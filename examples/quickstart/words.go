package main

// words holds the format strings that both games need. Narration and rule text come from package narrate.
// Here and in each game's table, a field's comment lists the arguments of its format.
type words struct {
	title      string // seed
	again      string // flags
	players    string // describes play without bots
	bots       string // a list heading
	bot        string // name, seat, level
	seat       string // name, seat
	spectator  string
	match      string // number, total
	result     string // sentence, clause
	recorded   string // file
	replay     string // file
	checked    string // actions
	unfinished string
	restored   string
	comment    string // text
	omitted    string // comments
}
