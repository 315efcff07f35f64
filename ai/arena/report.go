package arena

import (
	"encoding/csv"
	"errors"
	"io"
	"math"
	"strconv"
	"time"

	"github.com/cardverse/rules/ai/internal/student"
)

// Report contains the results of [Arena.Run]. Everything except [Line.Took] is
// deterministic. A Report round-trips through JSON and is safe for concurrent
// reads.
type Report struct {
	Deals   int    `json:"deals"`   // each played in all rotations
	Matches int    `json:"matches"` // total
	Lines   []Line `json:"lines"`   // one for each name, in the order of their first seats
	// BotRevision is the version of the bots' behavior. [Merge] rejects reports
	// with different revisions.
	BotRevision int `json:"bot_revision"`
	// Shuffled reports whether [Arena.ShuffleSeats] changed the seating. [Merge]
	// rejects reports that differ in it.
	Shuffled bool `json:"shuffled,omitempty"`
}

// Line contains the totals of all entrants with one name.
type Line struct {
	Name      string        `json:"name"`
	Seats     int           `json:"seats"`     // matches times seats
	Points    int           `json:"points"`    // total
	Places    []int         `json:"places"`    // how often it took each place, the best first
	Beaten    []int         `json:"beaten"`    // how often it finished ahead of a seat of each line's name
	Met       []int         `json:"met"`       // how often it met a seat of each line's name
	Decisions int           `json:"decisions"` // total
	Took      time.Duration `json:"took"`      // total decision time in nanoseconds
	// Products[i] is the sum over deals of this line's points times line i's
	// points, each totaled over seats and rotations. Variances and covariances are
	// computed from it.
	Products []int `json:"products"`
}

func newReport(names []string) Report {
	r := Report{Lines: make([]Line, len(names))}
	for i, name := range names {
		r.Lines[i] = Line{
			Name: name, Places: []int{},
			Beaten: make([]int, len(names)), Met: make([]int, len(names)), Products: make([]int, len(names)),
		}
	}
	return r
}

// addMatch records the scores of one match. lineOf maps each seat to its index in Lines.
func (r *Report) addMatch(lineOf []int, scores []Score) {
	r.Matches++
	for seat, at := range lineOf {
		line, score := &r.Lines[at], scores[seat]
		line.Seats++
		line.Points += score.Points
		for len(line.Places) < score.Place {
			line.Places = append(line.Places, 0)
		}
		if score.Place > 0 {
			line.Places[score.Place-1]++
		}
		for other, otherLine := range lineOf {
			if other != seat {
				line.Met[otherLine]++
				if score.Place < scores[other].Place {
					line.Beaten[otherLine]++
				}
			}
		}
	}
}

// finishDeal finalizes the totals of one deal.
func (r *Report) finishDeal() {
	r.Deals = 1
	for _, line := range r.Lines {
		for i, other := range r.Lines {
			line.Products[i] = line.Points * other.Points
		}
	}
}

// add adds a report of other deals with the same lines.
func (r *Report) add(o Report) {
	r.Deals += o.Deals
	r.Matches += o.Matches
	for i, theirs := range o.Lines {
		line := &r.Lines[i]
		line.Seats += theirs.Seats
		line.Points += theirs.Points
		line.Decisions += theirs.Decisions
		line.Took += theirs.Took
		line.Places = sum(line.Places, theirs.Places)
		line.Beaten = sum(line.Beaten, theirs.Beaten)
		line.Met = sum(line.Met, theirs.Met)
		line.Products = sum(line.Products, theirs.Products)
	}
}

func sum(a, b []int) []int {
	total := make([]int, max(len(a), len(b)))
	for i := range total {
		total[i] = at(a, i) + at(b, i)
	}
	return total
}

// at returns list[i], or 0 if i is past the end.
func at(list []int, i int) int {
	if i >= len(list) {
		return 0
	}
	return list[i]
}

// ErrMerge is returned for reports that do not measure the same thing.
var ErrMerge = errors.New("arena: cannot merge reports of different bots, seat counts or revisions, or of shuffled and fixed seats")

// Merge combines two reports. It returns [ErrMerge] unless they have the same
// BotRevision, the same Shuffled and the same names, in the same order and with
// the same number of seats. The caller must ensure that their deals do not overlap.
func Merge(a, b Report) (Report, error) {
	if len(a.Lines) != len(b.Lines) || a.BotRevision != b.BotRevision || a.Shuffled != b.Shuffled {
		return Report{}, ErrMerge
	}
	names := make([]string, len(a.Lines))
	for i := range a.Lines {
		if a.Lines[i].Name != b.Lines[i].Name || a.Lines[i].Seats*b.Deals != b.Lines[i].Seats*a.Deals {
			return Report{}, ErrMerge
		}
		names[i] = a.Lines[i].Name
	}
	merged := newReport(names)
	merged.BotRevision, merged.Shuffled = a.BotRevision, a.Shuffled
	merged.add(a)
	merged.add(b)
	return merged, nil
}

// Mean returns the mean points per seat and match for Lines[line], and the
// half-width of its 95% confidence interval over deals (Student's t). The width
// is infinite for an unknown line or fewer than two deals.
//
// The interval covers less than 95% if the points hardly vary: in two or three
// deals, or in dozens if a bot nearly always takes the same place. A width of 0
// means only that all deals so far gave the same points.
func (r Report) Mean(line int) (mean, width float64) {
	seats := r.seats(line)
	if seats == 0 {
		return 0, math.Inf(1)
	}
	l := r.Lines[line]
	mean, width = r.average(float64(l.Points), float64(at(l.Products, line)))
	return mean / seats, width / seats
}

// Difference returns the mean points of line a minus those of line b, and the
// half-width of its 95% confidence interval, paired by deal. Use it instead of
// comparing the intervals from [Report.Mean], whose remarks on the width also
// apply here.
func (r Report) Difference(a, b int) (mean, width float64) {
	m, n := r.seats(a), r.seats(b)
	if m == 0 || n == 0 {
		return 0, math.Inf(1)
	}
	x, y := r.Lines[a], r.Lines[b]
	// In each deal, n times a's points minus m times b's points is an integer.
	times := func(factor float64, sum int) float64 { return float64(factor * float64(sum)) } // never fused with an addition
	sum := times(n, x.Points) - times(m, y.Points)
	// The square of that integer expands to n²a² - 2mnab + m²b², and Products contains the sums of a², ab and b² over deals.
	squares := times(n*n, at(x.Products, a)) - times(2*m*n, at(x.Products, b)) + times(m*m, at(y.Products, b))
	mean, width = r.average(sum, squares)
	return mean / (m * n), width / (m * n)
}

// seats returns how many seats a line has in all rotations of a deal, 0 if there is no such line.
func (r Report) seats(line int) float64 {
	if line < 0 || line >= len(r.Lines) || r.Deals < 1 {
		return 0
	}
	return float64(r.Lines[line].Seats) / float64(r.Deals)
}

// average returns the mean over deals and the half-width of its confidence interval, given a sum and a sum of squares.
func (r Report) average(sum, squares float64) (mean, width float64) {
	deals := float64(r.Deals)
	if r.Deals < 2 {
		return sum / deals, math.Inf(1)
	}
	variance := (squares - sum*sum/deals) / (deals - 1)
	return sum / deals, student.Critical(r.Deals) * math.Sqrt(max(variance, 0)/deals)
}

// PerSecond returns the decisions per second, 0 if they took no measurable time.
func (l Line) PerSecond() float64 {
	if l.Took <= 0 {
		return 0
	}
	return float64(l.Decisions) / l.Took.Seconds()
}

// WriteCSV writes a header and a row for each line: name, seats, mean points, the half-width of their 95% confidence
// interval, decisions per second, the share of each place, and for each name the share of meetings in which the line
// finished ahead.
func (r Report) WriteCSV(w io.Writer) error {
	if w == nil {
		return errors.New("arena: WriteCSV: nil writer")
	}
	places := 0
	header := []string{"name", "seats", "mean", "interval", "decisions_per_second"}
	for _, l := range r.Lines {
		places = max(places, len(l.Places))
	}
	for place := range places {
		header = append(header, "place_"+strconv.Itoa(place+1))
	}
	for _, l := range r.Lines {
		header = append(header, "beats_"+l.Name)
	}
	rows := [][]string{header}
	for i, l := range r.Lines {
		mean, width := r.Mean(i)
		row := []string{l.Name, strconv.Itoa(l.Seats), formatFloat(mean), formatFloat(width), formatFloat(l.PerSecond())}
		for place := range places {
			row = append(row, formatShare(at(l.Places, place), l.Seats))
		}
		for other := range r.Lines {
			row = append(row, formatShare(at(l.Beaten, other), at(l.Met, other)))
		}
		rows = append(rows, row)
	}
	return csv.NewWriter(w).WriteAll(rows)
}

func formatFloat(x float64) string { return strconv.FormatFloat(x, 'f', 4, 64) }

func formatShare(n, of int) string {
	if of == 0 {
		return ""
	}
	return formatFloat(float64(n) / float64(of))
}
