package main

// words holds the format strings that both games need. Narration and rule text come from package narrate.
type words struct {
	title      string // seed
	again      string // flags
	players    string // how they choose without bots
	bots       string // the head of a list
	bot        string // name, seat, level
	seat       string // name, seat
	spectator  string
	match      string // number, how many
	result     string // sentence, clause
	recorded   string // file
	replay     string // file
	checked    string // actions
	unfinished string
	restored   string
	comment    string // text
	omitted    string // comments
}
