package main

import (
	"fmt"
	"os"

	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/examples/server/table"
)

func verify(args []string) error {
	flags := newFlags("verify FILE", "Check that a published match follows the rules and that its deals match their hash commitments.\n"+
		"Print its result and who played each seat.\n"+
		"FILE is the response of GET /api/tables/{table}/matches/{n}.")
	path, err := parsePath(flags, args)
	if err != nil {
		return err
	}
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	commitments, result, err := table.Verify(text)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	for round, c := range commitments {
		fmt.Printf("round %d  %s\n", round+1, c)
	}
	if len(commitments) > 0 {
		fmt.Println("The deals match these hash commitments. Compare them with the ones the table showed before each round.")
	}
	fmt.Println("The match follows the rules.", result)
	if wire.Document(text).Has("seats") {
		fmt.Println("Who played each seat is the server's statement, which no commitment covers.")
	} else {
		fmt.Println("This export does not say who made each action: a bot may have played for any name.")
	}
	return nil
}
