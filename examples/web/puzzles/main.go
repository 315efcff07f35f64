// Command puzzles generates the daily puzzles: President endgames in which exactly one move wins. It only appends to
// the file, so every version of the web client shows the same puzzle on a given day:
//
//	go run ./puzzles -weeks 52 page/src/puzzles.txt
//
// A week goes from easy on Monday to hard on Sunday. Each line starts with the player's hand, the opponent's hand and
// the set to beat, if any, separated by slashes. The optimal continuation of each move follows, the winning move
// first. Ranks are written 3456789TVDRA2, and - is a pass:
//
//	8TV/7TR T.R.-.7.V.-.8 8.T.V.R.-.7 V.R.-.7.-.T
package main

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
)

func main() {
	weeks := flag.Int("weeks", 52, "`number` of weeks to append")
	flag.Usage = func() {
		fmt.Fprint(flag.CommandLine.Output(), "Usage: puzzles [flags] FILE\n\nAppends daily President puzzles to FILE.\n\n")
		flag.PrintDefaults()
	}
	flag.Parse()
	if flag.NArg() != 1 {
		flag.Usage()
		os.Exit(2)
	}
	if err := appendPuzzles(flag.Arg(0), *weeks); err != nil {
		fmt.Fprintln(os.Stderr, "puzzles:", err)
		os.Exit(1)
	}
}

func appendPuzzles(name string, weeks int) error {
	if weeks < 0 {
		return fmt.Errorf("-weeks %d: want 0 or more", weeks)
	}
	file, err := os.OpenFile(name, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644)
	if err != nil {
		return err
	}
	defer file.Close()
	old, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	known := map[string]bool{}
	for line := range strings.Lines(string(old)) {
		e, _, err := parse(line)
		if err != nil {
			return err
		}
		known[e.shape()] = true
	}
	var days [7][]string
	var kinds [7]map[string]int // by weekday, the number of puzzles with each kind of solution
	var numObvious [7]int
	random := rand.New(rand.NewPCG(uint64(len(known)), 0))
	for missing := 7 * weeks; missing > 0; {
		e := randomEndgame(random)
		lines, effort := e.solve()
		day := slices.IndexFunc(maxEffort[:], func(limit int) bool { return effort <= limit })
		if len(lines) == 0 || known[e.shape()] || day < 0 || len(days[day]) == weeks {
			continue
		}
		// Limit the share of each kind of solution, and of obvious solutions.
		kind, obvious := e.kind(lines)
		if kinds[day][kind] > weeks/5 || obvious && numObvious[day] > weeks/4 {
			continue
		}
		if obvious {
			numObvious[day]++
		}
		if kinds[day] == nil {
			kinds[day] = map[string]int{}
		}
		kinds[day][kind]++
		known[e.shape()] = true
		days[day] = append(days[day], e.String()+" "+strings.Join(lines, " ")+"\n")
		missing--
	}
	for _, puzzles := range days {
		random.Shuffle(weeks, func(i, j int) { puzzles[i], puzzles[j] = puzzles[j], puzzles[i] })
	}
	if len(old) > 0 && old[len(old)-1] != '\n' {
		if _, err := file.WriteString("\n"); err != nil {
			return err
		}
	}
	for week := range weeks {
		for _, puzzles := range days {
			if _, err := file.WriteString(puzzles[week]); err != nil {
				return err
			}
		}
	}
	return file.Close()
}

// maxEffort is the maximum search effort, in positions, for each day from Monday to Sunday.
var maxEffort = [7]int{58, 70, 82, 100, 124, 156, 260}

// randomEndgame returns a random endgame with few cards.
func randomEndgame(random *rand.Rand) (e endgame) {
	left := slices.Repeat([]int{4}, len(ranks))
	hand := func(n int) string {
		var hand []int
		for len(hand) < n {
			rank := random.IntN(len(ranks))
			for range 1 + random.IntN(2)*random.IntN(3) { // sets are more fun than single cards
				if left[rank] > 0 && len(hand) < n {
					left[rank]--
					hand = append(hand, rank)
				}
			}
		}
		slices.Sort(hand)
		var text strings.Builder
		for _, rank := range hand {
			text.WriteByte(ranks[rank])
		}
		return text.String()
	}
	e.player, e.opponent = hand(3+random.IntN(4)), hand(2+random.IntN(4))
	if random.IntN(2) == 0 {
		rank := random.IntN(len(ranks) - 4)
		e.top = strings.Repeat(ranks[rank:rank+1], min(1+random.IntN(2), left[rank]))
	}
	return e
}
