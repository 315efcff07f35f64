package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// project contains the files of a small repository with every kind of API.
var project = map[string]string{
	"go.mod": "module example.com/small\n\ngo 1.26\n",
	"card/card.go": `package card

import "io"

const Ace = 14

var Deck []int

func Deal(seat, count int) []int { return nil }

func Shuffle[T any](list []T, pick func(n int) int) {}

func Score[T interface{ ~struct{ N int } }](x T) {}

type Player interface{ Play(hand []int) int }

type Event interface{ event() }

type Hand struct{ Cards [7]int }

func (h Hand) Len() int { return 7 }

type Table[S any] struct{ State S }

func (t *Table[S]) Next(state S) (S, error) { return state, nil }

type Log = io.Writer
`,
	"card/internal/deep/deep.go": "package deep\n\nfunc Hidden() {}\n",
	"play/main.go": `package main

import "flag"

func main() {
	flag.Int("players", 4, "how many play")
	flag.Bool("open", false, "show all cards")
	flag.String("leader", "", "who leads (default last)")
	flag.Parse()
}
`,
	"examples/nested/go.mod":                      "module example.com/small/examples/nested\n\ngo 1.26\n",
	"examples/nested/log/log.go":                  "package log\n\nfunc Append() {}\n",
	"examples/embed/c/cardverse.h":                "typedef struct row { int8_t *seats; } row;\nchar *call(const char *request, int32_t n);\n",
	"examples/embed/python/cardverse/shapes.json": "{}",
	"examples/embed/python/cardverse/__init__.py": "class Match:\n def view(self, seat, at=None): self.number = 1\n",
	npmPackage + "/package.json":                  `{"name": "small", "exports": {".": {"import": "a.js", "require": "a.cjs"}}}`,
	npmPackage + "/index.d.ts": `export function start(options: Options): Engine;
export interface Options { worker?: boolean }
export interface Engine { close(): void }`,
	npmPackage + "/duel.schema.json": `{
	"anyOf": [{"$ref": "#/$defs/Rules"}, {"$ref": "#/$defs/View"}],
	"$defs": {
		"Rules": {"properties": {"seats": {"type": "integer"}, "first": {"$ref": "#/$defs/Color"}},
			"required": ["seats"], "additionalProperties": false},
		"View": {"properties": {"hand": {"items": {"$ref": "#/$defs/Color"}}, "turn": {"type": "integer"}, "over": false},
			"required": ["hand", "turn"]},
		"Color": {"enum": ["red", "gray"]}
	}
}`,
	"examples/server/api/openapi.json": `{
	"paths": {
		"/tables": {"get": {"responses": {"200": {"content": {"application/json": {"schema": {"$ref": "#/components/schemas/Table"}}}}}}},
		"/tables/{n}": {"post": {"security": [{"seat": []}, {}], "responses": {}}}
	},
	"components": {"schemas": {"Table": {"properties": {"name": {"type": "string"}}}}}
}`,
}

// writeProject writes the project with changes, which are pairs of an old text and a new one.
func writeProject(t *testing.T, root string, changes ...string) {
	t.Helper()
	for name, text := range project {
		for i := 0; i < len(changes); i += 2 {
			text = strings.ReplaceAll(text, changes[i], changes[i+1])
		}
		path := filepath.Join(root, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	}
}

// releasedProject writes the project, records its first release and returns its directory.
func releasedProject(t *testing.T) string {
	t.Helper()
	root := t.TempDir()
	writeProject(t, root)
	require.NoError(t, os.MkdirAll(filepath.Join(root, ".ci/api"), 0o755))
	require.ErrorContains(t, run(root, "", nil, t.Output()), "no released line")
	require.NoError(t, run(root, "v1", nil, t.Output()))
	return root
}

// Each removed or changed line is reported, together with its replacement.
func TestRun_ReportsBreakingChanges(t *testing.T) {
	root := releasedProject(t)
	writeProject(t, root,
		"func Deal(seat, count int) []int { return nil }", "",
		"func Append() {}", "",
		"*seats;", "*seats; float *rewards;",
		"int32_t n", "int64_t n",
		"at=None): self.number", "at): self._number",
		`, "require": "a.cjs"`, "",
		"worker?:", "worker:",
		"close(): void", "close(): number",
		"Ace = 14", "Ace = 1",
		"Deck []int", "Deck []string",
		"{ Play(hand []int) int }", "{ Play(hand []int) int; Pass() }",
		"Cards [7]int", "Cards []int",
		"(h Hand) Len", "(h *Hand) Len",
		`"players", 4`, `"players", 3`,
		`flag.Bool("open", false,`, `flag.String("open", "",`,
		`flag.String("leader", "", "who leads (default last)")`, "",
		`"turn": {"type": "integer"}, `, "",
		`["seats"]`, `["seats", "first"]`,
		`["hand", "turn"]`, "[]",
		`"red", `, "",
		`"get"`, `"put"`,
		`[{"seat": []}, {}]`, `[{"seat": []}]`,
		`"name": {"type": "string"}`, `"name": {"type": "integer"}`,
	)
	var out strings.Builder
	require.ErrorContains(t, run(root, "v2", nil, &out), `"Deprecated:"`)
	require.Equal(t, strings.TrimSpace(`
- card.Ace: const untyped int = 14
+ card.Ace: const untyped int = 1
- card.Deal: func(int, int) []int
- card.Deck: var []int
+ card.Deck: var []string
- card.Hand.Cards: field [7]int
+ card.Hand.Cards: field []int
- card.Hand.Len: method() int
+ card.Hand.Len: pointer method() int
- card.Hand: comparable
- card.Player: needs {Play}
+ card.Player: needs {Pass, Play}
- examples/nested/log.Append: func()
- GET /tables 200: is server.Table
- GET /tables: answers 200 with application/json
- GET /tables: needs {}
- POST /tables/{n}: needs {}
+ POST /tables/{n}: needs {token}
- duel.Color: is "red"
- duel.Rules: needs {seats}
+ duel.Rules: needs {first, seats}
- duel.View.hand: gives {[string]}
+ duel.View.hand: gives {[string], nothing}
- duel.View.turn: gives {integer}
- server.Table.name: gives {nothing, string}
+ server.Table.name: gives {integer, nothing}
- play -leader: default last
- play -leader: value
- play -open: switch
+ play -open: value
- play -players: value, default 4
+ play -players: value, default 3
- index.Engine.close(): is void
+ index.Engine.close(): is number
- index.Options: needs {}
+ index.Options: needs {worker}
- small .: entry point for require
- cardverse.Match.number: attribute
- cardverse.Match.view(at): default None
- cardverse.Match.view: needs {seat}
+ cardverse.Match.view: needs {at, seat}
- call: char *(const char *, int32_t)
+ call: char *(const char *, int64_t)
- row: struct int8_t *seats;
+ row: struct int8_t *seats; float *rewards;
`), strings.TrimSpace(out.String()))
	files, err := filepath.Glob(filepath.Join(root, ".ci/api/v2*"))
	require.NoError(t, err)
	require.Empty(t, files, "a release with breaking changes must not be recorded")
}

// Additions, renamed parameters, reworded help and fewer required fields are compatible.
func TestRun_AllowsCompatibleChanges(t *testing.T) {
	root := releasedProject(t)
	writeProject(t, root,
		"func Deal(seat, count int)", "func Cut() {}\n\nfunc Deal(at, number int)",
		"func Shuffle[T any](list []T, pick func(n int) int)", "func Shuffle[X any](cards []X, pick func(most int) int)",
		"type Table[S any] struct{ State S }", "type Table[State any] struct{ State State }",
		"{ event() }", "{ event(); Seat() int }",
		"struct{ Cards [7]int }", "struct{ Cards [7]int; Seat int }",
		"~struct{ N int }", "~struct{ N int } | ~struct{ N, M int }",
		"*request", "*text",
		"at=None", "at=None, *, full=False",
		"worker?: boolean", "worker?: boolean | URL",
		"how many play", "a `number` of players, 3 to 6",
		"show all cards", "as the name says",
		"flag.Parse()", `flag.Duration("wait", 0, ""); flag.Parse()`,
		`"seats": {"type": "integer"}`, `"seats": {"anyOf": [{"type": "integer"}, {"type": "string"}]}, "note": {"type": "string"}`,
		`["seats"]`, "[]",
		`["hand", "turn"]`, `["hand", "turn", "phase"]`,
		`"over": false`, `"over": false, "phase": {"type": "string"}`,
		`"gray"`, `"gray", "blue"`,
		`"get"`, `"put": {}, "get"`,
	)
	require.ErrorIs(t, run(root, "v1", []string{"documents"}, t.Output()), os.ErrExist, "a recorded release must not be overwritten")
	require.NoError(t, run(root, "v1.1", nil, t.Output()))
	files, err := filepath.Glob(filepath.Join(root, ".ci/api/v1.1.*"))
	require.NoError(t, err)
	var added strings.Builder
	for _, file := range files {
		data, err := os.ReadFile(file)
		require.NoError(t, err)
		added.Write(data)
	}
	require.Equal(t, `PUT /tables: needs {}
duel.Color: is "blue"
duel.Rules.note: takes string
duel.Rules.seats: takes string
duel.Rules: needs {}
duel.View.phase: gives {string}
play -wait: value
card.Cut: func()
card.Event.Seat: method() int
card.Hand.Seat: field int
card.Score: func[$0 interface{~struct{N int} | ~struct{N int; M int}}]($0)
index.Options.worker: takes URL
cardverse.Match.view(full): default False
cardverse.Match.view(full): keyword
`, added.String())
	require.NoError(t, run(root, "", nil, t.Output()))
}
