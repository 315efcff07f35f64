package narrate

import (
	"slices"
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// presidentRuleTable holds the rules of President in one language. Fields are named after topics and their variants.
type presidentRuleTable struct {
	or string // before the last of {ranks}

	goal, ranks              string
	opening                  []string // by Opener
	lead                     string
	follow                   []string // by Equal
	pass, passReenter        string
	trick, trickSkips        string
	enders, revolution       string
	out, outPenalty          string
	penalty                  string
	penaltyReversed          string // appended if a revolution changes the penalized ranks
	roles                    string
	points, pointsRounds     string
	exchangeNone             string // for HouseRule only
	exchangeOne, exchangeTwo string
	exchangeVice             string   // appended for four or more players
	leader                   []string // by Leader
	secrets                  string
}

var presidentRuleTables = [numLanguages]presidentRuleTable{
	English: {
		or: " or ",

		goal:  "All 52 cards are dealt, as evenly as possible. Be the first to get rid of yours.",
		ranks: "Weak to strong, in any suit: 3 4 5 6 7 8 9 10 V D R A 2. V, D and R are jack, queen and king.",
		opening: []string{
			president.OpenerSeat0: "The first seat opens the match, with any rank.",
			president.OpenerThree: "The holder of the 3♣ opens the match and must play it, alone or with other 3s.",
		},
		lead: "To lead a trick, play one to four cards of the same rank. You cannot pass when you lead.",
		follow: []string{
			president.EqualNever:   "Play the same number of cards of one stronger rank, or pass. An equal rank is not enough.",
			president.EqualAnswers: "Play the same number of cards of one equal or stronger rank, or pass.",
			president.EqualSkips:   "Play the same number of cards of one equal or stronger rank, or pass. An equal rank skips the next player.",
		},
		pass:            "If you pass, you sit out until the trick ends.",
		passReenter:     "If you pass, you can play again in the same trick once another player has played.",
		trick:           "When all the others have passed, the last to play wins the trick and leads. If the winner is out, the next player with cards leads.",
		trickSkips:      "When all the others have passed or are skipped, the last to play wins the trick and leads. If the winner is out, the next player with cards leads.",
		enders:          "Playing any {ranks} ends the trick at once, and you win it.",
		revolution:      "Four of a kind is a revolution: 3 becomes strongest and 2 weakest. It lasts until the next four of a kind or the end of the round.",
		out:             "The first player out of cards takes first place, and so on. The round ends when only one player has cards.",
		outPenalty:      "Going out without a penalty earns the best place left. The round ends when only one player has cards.",
		penalty:         "If you go out on any {ranks}, you drop to the worst place left.",
		penaltyReversed: " During a revolution, this applies to any {ranks} instead.",
		roles:           "From first place to last, the roles are {roles}.",
		points:          "From first place to last, players score {points} points. The match is a single round.",
		pointsRounds:    "From first place to last, players score {points} points. The highest total after {number} rounds wins.",
		exchangeNone:    "No cards are exchanged.",
		exchangeOne:     "From round 2 on, the Ass gives their best card to the President, who returns any one card.",
		exchangeTwo:     "From round 2 on, the Ass gives their two best cards to the President, who returns any two.",
		exchangeVice:    " The Vice-Ass and Vice-President do the same with one card.",
		leader: []string{
			president.LeaderLast:      "The player in last place leads the next round.",
			president.LeaderPresident: "The President leads the next round.",
			president.LeaderSeat0:     "The first seat leads every round after the first.",
		},
		secrets: "Hands are secret. A computer player knows no more than you would in its seat.",
	},
	Thai: {
		or: " หรือ ",

		goal:  "แจกไพ่ทั้ง 52 ใบให้เท่ากันที่สุด เป้าหมายคือลงไพ่ให้หมดมือก่อนใคร",
		ranks: "เล็กไปใหญ่: 3 4 5 6 7 8 9 10 V D R A 2 ดอกไม่มีผล (V D R คือ แจ็ค แหม่ม คิง)",
		opening: []string{
			president.OpenerSeat0: "ที่นั่งแรกเปิดเกมด้วยไพ่อันดับใดก็ได้",
			president.OpenerThree: "ผู้ถือ 3♣ เปิดเกมและต้องลงใบนั้น จะลงเดี่ยวหรือลงพร้อมเลข 3 ดอกอื่นก็ได้",
		},
		lead: "ผู้เปิดตาลงไพ่เดี่ยว คู่ ตอง หรือโฟร์การ์ด และผ่านไม่ได้",
		follow: []string{
			president.EqualNever:   "ลงชุดไพ่จำนวนเท่ากันที่ใหญ่กว่า หรือผ่าน อันดับเท่ากันลงไม่ได้",
			president.EqualAnswers: "ลงชุดไพ่จำนวนเท่ากันที่อันดับเท่ากันหรือใหญ่กว่า หรือผ่าน",
			president.EqualSkips:   "ลงชุดไพ่จำนวนเท่ากันที่อันดับเท่ากันหรือใหญ่กว่า หรือผ่าน ถ้าลงอันดับเท่ากัน คนถัดไปจะถูกข้าม",
		},
		pass:            "ถ้าผ่าน ต้องรอจนจบตานี้",
		passReenter:     "ผ่านแล้วยังกลับมาลงในตานี้ได้ เมื่อมีคนลงไพ่ชุดใหม่",
		trick:           "เมื่อคนอื่นผ่านหมด ผู้ที่ลงล่าสุดชนะตานั้นและเปิดตาใหม่ ถ้าผู้ชนะไพ่หมดมือแล้ว คนถัดไปที่ยังมีไพ่เป็นผู้เปิด",
		trickSkips:      "เมื่อคนอื่นผ่านหรือถูกข้ามหมด ผู้ที่ลงล่าสุดชนะตานั้นและเปิดตาใหม่ ถ้าผู้ชนะไพ่หมดมือแล้ว คนถัดไปที่ยังมีไพ่เป็นผู้เปิด",
		enders:          "ลง {ranks} แล้วจบตาทันที ผู้ที่ลงชนะตานั้น",
		revolution:      "ปฏิวัติ: ลงโฟร์การ์ดแล้วลำดับไพ่กลับด้านทันที (3 ใหญ่สุด 2 เล็กสุด) จนกว่าจะจบรอบหรือมีโฟร์การ์ดอีกชุด",
		out:             "ใครไพ่หมดมือก่อนได้ที่ 1 คนต่อไปได้ที่ 2 ตามลำดับ รอบจบเมื่อเหลือคนที่มีไพ่เพียงคนเดียว",
		outPenalty:      "ใครไพ่หมดมือโดยไม่ถูกลงโทษ จะได้อันดับดีที่สุดที่ยังว่าง รอบจบเมื่อเหลือคนที่มีไพ่เพียงคนเดียว",
		penalty:         "ใครหมดมือด้วย {ranks} จะตกไปอยู่อันดับท้ายสุดที่ยังว่าง",
		penaltyReversed: " ระหว่างปฏิวัติ กฎนี้ใช้กับ {ranks} แทน",
		roles:           "ตำแหน่งจากอันดับแรกถึงอันดับสุดท้ายคือ {roles}",
		points:          "อันดับแรกถึงอันดับสุดท้ายได้ {points} คะแนนตามลำดับ เกมนี้เล่นรอบเดียว",
		pointsRounds:    "อันดับแรกถึงอันดับสุดท้ายได้ {points} คะแนนตามลำดับ เมื่อครบ {number} รอบ ใครคะแนนรวมมากที่สุดชนะ",
		exchangeNone:    "ไม่มีการแลกไพ่",
		exchangeOne:     "ตั้งแต่รอบที่ 2 ตูดให้ไพ่ที่ดีที่สุด 1 ใบแก่ประธาน แล้วประธานคืนใบใดก็ได้ 1 ใบ",
		exchangeTwo:     "ตั้งแต่รอบที่ 2 ตูดให้ไพ่ที่ดีที่สุด 2 ใบแก่ประธาน แล้วประธานคืนใบใดก็ได้ 2 ใบ",
		exchangeVice:    " รองตูดกับรองประธานแลกแบบเดียวกัน 1 ใบ",
		leader: []string{
			president.LeaderLast:      "ผู้ได้อันดับสุดท้ายเปิดรอบถัดไป",
			president.LeaderPresident: "ประธานเปิดรอบถัดไป",
			president.LeaderSeat0:     "ตั้งแต่รอบที่ 2 ที่นั่งแรกเปิดทุกรอบ",
		},
		secrets: "ไพ่ในมือเป็นความลับ คอมพิวเตอร์รู้เท่าที่คุณจะรู้ถ้านั่งที่เดียวกัน",
	},
}

// PresidentRules returns the rules of President under the options r, or nil if r is invalid. A topic that does not apply
// is absent, and a house rule's clause (H1 to H6) is cited only if that rule is in force. Later releases may add topics.
// In reading order, the topics are:
//
//	goal        the deal and the aim of a round
//	ranks       the normal order, and the letters V, D and R
//	opening     the first lead of the match
//	lead        leading a trick
//	follow      beating a set, including equal ranks
//	pass        how long a pass lasts
//	trick       winning a trick
//	enders      ranks that end a trick; only with r.Enders
//	revolution  four of a kind; only with r.Revolution
//	out         going out, and the end of a round
//	penalty     going out on a penalized rank; only with r.Penalty
//	roles       the role of each place
//	points      scoring, and the end of the match
//	exchange    the card exchange; only with several rounds and an exchange
//	leader      the first lead of later rounds; only with several rounds
//	secrets     hidden information
func (l Language) PresidentRules(r president.Rules) []RuleText {
	if r.Validate() != nil {
		return nil
	}
	t := &presidentRuleTables[l.orEnglish()]
	var roles, points []string
	for place := 1; place <= r.Players; place++ {
		roles = append(roles, l.Role(president.RoleOf(place, r.Players)))
		points = append(points, strconv.Itoa(r.Players-place+1))
	}
	and := presidentTables[l.orEnglish()].and
	list := []RuleText{
		{"goal", "P1 P3", t.goal},
		{"ranks", "P2 P6", t.ranks},
		{"opening", ifElse(r.Opener == president.OpenerSeat0, "P4", "P4 H1"), t.opening[r.Opener]},
		{"lead", "P7", t.lead},
		{"follow", ifElse(r.Equal == president.EqualNever, "P8", "P8 H3"), t.follow[r.Equal]},
		{"pass", ifElse(r.Reenter, "P9 H2", "P9"), ifElse(r.Reenter, t.passReenter, t.pass)},
		{"trick", "P10 P11 P12", ifElse(r.Equal == president.EqualSkips, t.trickSkips, t.trick)},
		{"enders", "H4", l.endersRule(r)},
		{"revolution", "P13 P14 P15 P16", ifElse(r.Revolution, t.revolution, "")},
		{"out", "P17 P18", ifElse(r.Penalty, t.outPenalty, t.out)},
		{"penalty", "H5", l.penaltyRule(r)},
		{"roles", "P19", fill(t.roles, "{roles}", l.joinList(roles, and))},
		{"points", "P20 P21", fill(ifElse(r.Rounds > 1, t.pointsRounds, t.points),
			"{points}", l.joinList(points, and), "{number}", strconv.Itoa(r.Rounds))},
		{"exchange", "P22 P23 P24 P25" + ifElse(r.Exchange == president.ExchangeTwo, "", " H6"), t.exchange(r)},
		{"leader", "P5", ifElse(r.Rounds > 1, t.leader[r.Leader], "")},
		{"secrets", "P26 P27 P28 P29 P30 P31", t.secrets},
	}
	return slices.DeleteFunc(list, func(rule RuleText) bool { return rule.Text == "" })
}

// exchange describes the exchange (P22, P24, H6), or returns "" if the match has none.
func (t *presidentRuleTable) exchange(r president.Rules) string {
	switch {
	case r.Rounds == 1 || r.Exchange == president.ExchangeNone:
		return ""
	case r.Exchange == president.ExchangeOne:
		return t.exchangeOne
	case r.Players == president.MinPlayers:
		return t.exchangeTwo
	}
	return t.exchangeTwo + t.exchangeVice
}

// endersRule describes H4, or returns "" if it is not in force.
func (l Language) endersRule(r president.Rules) string {
	if r.Enders.Len() == 0 {
		return ""
	}
	return l.fillRanks(presidentRuleTables[l.orEnglish()].enders, r.Enders)
}

// penaltyRule describes H5, or returns "" if it is not in force.
func (l Language) penaltyRule(r president.Rules) string {
	if !r.Penalty {
		return ""
	}
	t := &presidentRuleTables[l.orEnglish()]
	normal, reversed := r.Enders|cards.RanksOf(cards.Two), r.Enders|cards.RanksOf(cards.Three)
	text := l.fillRanks(t.penalty, normal)
	if r.Revolution && reversed != normal {
		text += l.fillRanks(t.penaltyReversed, reversed)
	}
	return text
}

// fillRanks replaces {ranks} with a list such as "8, V or 2".
func (l Language) fillRanks(sentence string, ranks cards.Ranks) string {
	var list []string
	for rank := range ranks.All() {
		list = append(list, rank.String())
	}
	return fill(sentence, "{ranks}", l.joinList(list, presidentRuleTables[l.orEnglish()].or))
}

// joinList joins items with commas, and with a conjunction before the last.
func (l Language) joinList(items []string, conjunction string) string {
	last := len(items) - 1
	if last < 1 {
		return strings.Join(items, "")
	}
	return strings.Join(items[:last], presidentTables[l.orEnglish()].comma) + conjunction + items[last]
}

func ifElse(condition bool, yes, no string) string {
	if condition {
		return yes
	}
	return no
}
