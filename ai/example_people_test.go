package ai_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"log"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/president"
)

const person = 0 // the human's seat

// A person plays against bots by typing a move, undo, save or resume. Step deals and moves for the bots.
func ExampleTable_Step() {
	input := bufio.NewScanner(strings.NewReader("resume\n4\n3\nsave\nundo\nresume\n")) // in a program, os.Stdin
	pick := rand.New(rand.NewPCG(1, 2)).IntN                                           // predictable: to deal to people, use rand.IntN
	bot, err := presidentbot.New(ai.Hard, pick)
	if err != nil {
		log.Fatal(err)
	}
	match, err := president.NewHost(president.Default(4))
	if err != nil {
		log.Fatal(err)
	}
	table := tableFor(bot, pick)

	var saved []byte // in a program, a file; it contains the hidden cards too
	for match.Pending() != 0 {
		if moved, err := table.Step(context.Background(), match); err != nil {
			log.Fatal(err)
		} else if moved {
			continue
		}
		view := match.View(person)
		top, _ := view.Top()
		fmt.Printf("%v: hand %v, to beat %v\n", view.Phase(), view.Hand(), top)
		if !input.Scan() {
			break
		}
		switch line := strings.TrimSpace(input.Text()); line {
		case "undo":
			err = undo(match)
		case "save": // replaces the previous save, so give each match its own file
			// Truncated text can load as a shorter match, or with a wrong last move. Replace the file
			// atomically, by writing a temporary one and renaming it, or use JSON.
			var text []byte
			if text, err = president.RecordOf(match).MarshalText(); err == nil {
				saved = text
			}
		case "resume":
			var resumed *president.Host
			if resumed, err = resume(saved); err == nil {
				match = resumed
			}
		default:
			_, err = match.SubmitText(person, match.Made(person), line)
		}
		if illegal, ok := errors.AsType[*president.IllegalError](err); ok {
			fmt.Println("refused:", illegal.Reason)
		} else if unreadable, ok := errors.AsType[*president.ParseError](err); ok {
			fmt.Println("unreadable:", unreadable.Msg)
		} else if err != nil {
			fmt.Println(err)
		}
	}
	if err := input.Err(); err != nil {
		log.Fatal(err)
	}
	if result, over := match.State().Result(); over {
		fmt.Println("your place:", result.Standing(person))
	}
	// Output:
	// playing: hand 3s 5c 6c 8d 9c 10d Vd Vh Dh Rd Rh 2h 2s, to beat -
	// cannot resume: line 1, column 1: a record is expected, but the input is empty (empty)
	// playing: hand 3s 5c 6c 8d 9c 10d Vd Vh Dh Rd Rh 2h 2s, to beat -
	// refused: president: not all of those cards are in the hand
	// playing: hand 3s 5c 6c 8d 9c 10d Vd Vh Dh Rd Rh 2h 2s, to beat -
	// playing: hand 5c 6c 8d 9c 10d Vd Vh Dh Rd Rh 2h 2s, to beat 9s
	// playing: hand 5c 6c 8d 9c 10d Vd Vh Dh Rd Rh 2h 2s, to beat 9s
	// playing: hand 3s 5c 6c 8d 9c 10d Vd Vh Dh Rd Rh 2h 2s, to beat -
	// playing: hand 5c 6c 8d 9c 10d Vd Vh Dh Rd Rh 2h 2s, to beat 9s
}

// tableFor returns a table with a bot in every seat but the person's. A resumed match can have any number of seats.
func tableFor(bot presidentbot.Player, pick func(n int) int) presidentbot.Table {
	bots := slices.Repeat([]presidentbot.Player{bot}, president.MaxPlayers)
	bots[person] = nil // Step leaves this seat to the caller
	return presidentbot.Table{
		Bots: bots,
		Deal: func(s president.State) []president.Action { return s.Shuffled(pick) },
	}
}

// resume returns a saved match. Its errors do not wrap their cause, which would pass for an error in a typed move.
func resume(saved []byte) (*president.Host, error) {
	var record president.Record
	if err := record.UnmarshalText(saved); err != nil {
		return nil, fmt.Errorf("cannot resume: %v", err)
	}
	match, err := record.Host()
	if err != nil { // match ends before the illegal move, so saving it would erase the rest
		return nil, fmt.Errorf("cannot resume: %v", err)
	}
	return match, nil
}

// undo takes back the person's last move, and the deals and moves of the bots that followed it.
func undo(match *president.Host) error {
	actions := match.Actions()
	for i, a := range slices.Backward(actions) {
		if a.By() == person {
			return match.Undo(len(actions) - i)
		}
	}
	return errors.New("no move to undo")
}
