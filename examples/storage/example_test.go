package storage_test

import (
	"database/sql"
	"encoding/json"
	"fmt"
	"log"
	"math/rand/v2"

	"github.com/google/go-cmp/cmp"
	"github.com/pelletier/go-toml/v2"
	"go.mongodb.org/mongo-driver/v2/bson"
	"go.yaml.in/yaml/v3"
	_ "modernc.org/sqlite"

	"github.com/cardverse/rules/cards/sqljson"
	"github.com/cardverse/rules/president"
)

// must returns v, and panics on an error.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// A match is saved in SQLite and resumed.
func Example_sqlite() {
	db := must(sql.Open("sqlite", ":memory:"))
	defer db.Close()
	db.SetMaxOpenConns(1) // each connection has its own in-memory database
	must(db.Exec(`CREATE TABLE matches (id INTEGER PRIMARY KEY, record TEXT)`))

	record := president.Record{Rules: president.Default(4)}
	record.Actions = must(record.State()).Shuffled(rand.IntN)
	must(db.Exec(`INSERT INTO matches VALUES (1, ?)`, sqljson.Column[president.Record]{V: record}))

	var loaded sqljson.Column[president.Record]
	row := db.QueryRow(`SELECT record FROM matches WHERE record ->> '$.rules.players' = ?`, record.Rules.Players)
	if err := row.Scan(&loaded); err != nil {
		log.Fatal(err)
	}
	host := must(loaded.V.Host())
	fmt.Println(len(host.Actions()), "actions, waiting for seat", host.Pending())
	// Output: 4 actions, waiting for seat 0
}

// Binary encoders need no adapter. A State is refused because it contains hidden cards.
func Example_bson() {
	record := president.Record{Rules: president.Default(4)}
	record.Actions = must(record.State()).Shuffled(rand.IntN)

	var loaded president.Record
	if err := bson.Unmarshal(must(bson.Marshal(record)), &loaded); err != nil {
		log.Fatal(err)
	}
	fmt.Println(cmp.Equal(record, loaded))

	_, err := bson.Marshal(must(record.State()))
	fmt.Println(err)
	// Output:
	// true
	// president: cannot marshal hidden cards; marshal a View, an Observation or, in trusted code, a Record
}

// Omitted rules get their defaults.
func Example_yaml() {
	var config struct{ Rules president.Rules }
	if err := yaml.Unmarshal([]byte(`rules: {players: 4, rounds: 3, enders: [8, 2]}`), &config); err != nil {
		log.Fatal(err)
	}
	fmt.Println(config.Rules)
	// Output: 4x3+last,enders=82
}

// rulesFromTOML passes a table through Rules.With, which applies defaults and checks every field. Decoding straight
// into Rules would do neither.
func rulesFromTOML(data []byte) (president.Rules, error) {
	table := map[string]any{}
	if err := toml.Unmarshal(data, &table); err != nil {
		return president.Rules{}, err
	}
	options, err := json.Marshal(table)
	if err != nil {
		return president.Rules{}, err
	}
	return president.Default(4).With(options)
}

func Example_toml() {
	fmt.Println(rulesFromTOML([]byte("rounds = 3\nenders = ['8', '2']")))
	_, err := rulesFromTOML([]byte("exchange = 2"))
	fmt.Println(err)
	// Output:
	// 4x3+last,enders=82 <nil>
	// line 1, column 13, exchange: a string is expected (wrong_type)
}
