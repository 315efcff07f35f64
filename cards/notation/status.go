package notation

// This file has the values of the Status and Start-Counters tags.

import (
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/plain"
)

// readStatus parses "finished", or a cause of termination and its seat, if it has one.
func readStatus(tags *cards.Tags, value string, seats int) error {
	switch words := wordsOf(strings.ToLower(value)); {
	case len(words) == 1 && words[0] == tagFinished:
		tags.Finished = true
		return nil
	case len(words) == 1 && !cards.Cause(words[0]).HasSeat():
		tags.Termination.Cause = cards.Cause(words[0])
		return nil
	case len(words) == 2 && cards.Cause(words[0]).HasSeat():
		if seat, err := cards.ParseSeat(words[1]); err == nil {
			tags.Termination = cards.Termination{Cause: cards.Cause(words[0]), Seat: seat}
			return cards.Tags{Termination: tags.Termination}.Validate(seats)
		}
	}
	return newParseError(0, cards.CodeUnknown, tagStatus+` is "finished", "early", "canceled", or resigned, timeout or abandoned with a seat, as in "resigned 1"`)
}

// formatCounters writes the number of observations, then each seat's number of actions.
func formatCounters(c cards.Counters) string {
	text := strconv.Itoa(c.Observed)
	for _, n := range c.Made {
		text += " " + strconv.Itoa(n)
	}
	return text
}

func readCounters(value string, seats int) (cards.Counters, error) {
	var numbers []int
	for _, word := range wordsOf(value) {
		n, err := strconv.Atoi(word)
		if err != nil || !isNumber(word) {
			n = -1 // rejected below
		}
		numbers = append(numbers, n)
	}
	if len(numbers) < 2 {
		return cards.Counters{}, newParseError(0, cards.CodeRange, tagCounters+" has the number of observations, then each seat's number of actions")
	}
	c := cards.Counters{Observed: numbers[0], Made: numbers[1:]}
	return c, cards.Tags{Prior: c}.Validate(seats)
}

func wordsOf(text string) (words []string) {
	for at := plain.Skip(text, 0); at < len(text); {
		end := plain.Word(text, at)
		words, at = append(words, text[at:end]), plain.Skip(text, end)
	}
	return words
}
