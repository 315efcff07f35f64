package narrate

import (
	"strconv"

	"github.com/cardverse/rules/cards"
)

// playerTable holds the default player names in one language.
type playerTable struct {
	player      string // a player without a name
	invalidSeat string
}

var playerTables = [numLanguages]playerTable{
	English: {
		player:      "Player {seat}",
		invalidSeat: "Somebody",
	},
	Thai: {
		player:      "ผู้เล่น {seat}",
		invalidSeat: "ใครคนหนึ่ง",
	},
}

// Player returns names[seat], sanitized by [Printable]. If that is missing or empty, it returns "Player 0" for seat 0,
// and so on. Seats count from 0 to agree with notation, JSON and error messages; supply names to count from 1.
func (l Language) Player(seat cards.Seat, names ...string) string {
	table := &playerTables[l.orEnglish()]
	if seat < 0 {
		return table.invalidSeat
	}
	if int(seat) < len(names) {
		if name := Printable(names[seat]); name != "" {
			return name
		}
	}
	return fill(table.player, "{seat}", strconv.Itoa(int(seat)))
}
