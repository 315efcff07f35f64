package narrate

import (
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// presidentTable holds the narration of President in one language, in the terms of the official rules.
//
// Placeholders: {player} is the actor or winner; {other} receives cards or leads next; {players} are tied for first;
// {cards} names cards and {count} counts them; {place} is one place in a round and {places} all of them. The rest are
// {role} and {number}.
type presidentTable struct {
	roles   []string // by Role; 0 for an invalid role
	places  []string // by place
	counts  []string // by number of cards
	count   string   // for any other number of cards
	noCards string
	comma   string // between players or places
	and     string // before the last of the players

	invalidEvent     string
	dealt            string // hidden from the observer
	dealtCards       string
	gave             string // hidden from the observer
	gaveCards        string
	returned         string // hidden from the observer
	returnedCards    string
	began            string
	played           string // for no cards
	playedCards      string
	passed           string
	reversed         string
	restored         string
	wentOut          string // for an invalid place
	wentOutPlace     string
	wentOutPenalty   string // see MarkPenalty
	trickEnded       string // for a trick after which nobody leads
	trickEndedLeads  string // the winner leads
	trickEndedOut    string // the winner has no cards left
	endedWith        string // the rank of the cards ended the trick, and the winner leads
	endedWithOut     string // the winner has no cards left
	skipped          string
	roundEnded       string // for an invalid round
	roundEndedPlaces string
	placed           string // one item of {places}

	invalidResult string
	won           string
	tied          string
	invalidReason string
	reasons       []string // by Reason
}

var presidentTables = [numLanguages]presidentTable{
	English: {
		roles: []string{"no role", president.President: "President", president.VicePresident: "Vice-President",
			president.Neutral: "Neutral", president.ViceAss: "Vice-Ass", president.Ass: "Ass"},
		places:  []string{1: "first place", "second place", "third place", "fourth place", "fifth place", "sixth place"},
		counts:  []string{1: "one card", "two cards"},
		count:   "{number} cards",
		noCards: "no cards",
		comma:   ", ",
		and:     " and ",

		invalidEvent:     "Something happens at the table.",
		dealt:            "{player} is dealt {count}.",
		dealtCards:       "{player} is dealt {cards}.",
		gave:             "{player} gives {other} {count}.",
		gaveCards:        "{player} gives {other} {cards}.",
		returned:         "{player} returns {count} to {other}.",
		returnedCards:    "{player} returns {cards} to {other}.",
		began:            "Round {number} begins, and {player} leads.",
		played:           "{player} plays.",
		playedCards:      "{player} plays {cards}.",
		passed:           "{player} passes.",
		reversed:         "{player}'s four of a kind is a revolution: 2 is now lowest, 3 highest.",
		restored:         "{player}'s four of a kind reverses the order again: 3 is now lowest, 2 highest.",
		wentOut:          "{player} has no cards left.",
		wentOutPlace:     "{player} has no cards left and takes {place}.",
		wentOutPenalty:   "{player} goes out on {cards} and drops to {place} as a penalty.",
		trickEnded:       "{player} wins the trick.",
		trickEndedLeads:  "{player} wins the trick and leads.",
		trickEndedOut:    "{player} wins the trick but has no cards left, so {other} leads.",
		endedWith:        "{player} ends the trick with {cards} and leads.",
		endedWithOut:     "{player} ends the trick with {cards} but has no cards left, so {other} leads.",
		skipped:          "{player} is skipped because the ranks are equal.",
		roundEnded:       "Round {number} ends.",
		roundEndedPlaces: "Round {number} ends: {places}.",
		placed:           "{player} is {role}",

		invalidResult: "The match has ended.",
		won:           "{player} wins the match with {number} points.",
		tied:          "{players} tie for first place with {number} points each.",
		invalidReason: "That cannot be done.",
		reasons: []string{
			president.ErrPlayers:     "The game is for 3 to 6 players.",
			president.ErrRounds:      "A match has 1 to 1000 rounds.",
			president.ErrLeader:      "The option for who leads later rounds is invalid.",
			president.ErrNotYours:    "You cannot act for another seat.",
			president.ErrInvalid:     "There is no match here yet.",
			president.ErrOver:        "The match is over.",
			president.ErrSeat:        "No player has that seat.",
			president.ErrKind:        "There is no such action in this game.",
			president.ErrDealing:     "All hands must be dealt first.",
			president.ErrReturning:   "The card exchange must finish first.",
			president.ErrNoDeal:      "It is not time to deal.",
			president.ErrNoReturn:    "No cards are being exchanged now.",
			president.ErrReturned:    "You have already returned your cards.",
			president.ErrNotReturner: "You have no cards to return.",
			president.ErrDealOrder:   "Hands are dealt seat by seat, and it is another seat's turn to get one.",
			president.ErrOut:         "You have no cards left in this round.",
			president.ErrPassed:      "You have passed and must wait for the next trick.",
			president.ErrTurn:        "It is not your turn.",
			president.ErrNotCards:    "That is not a set of cards of this deck.",
			president.ErrNoCards:     "A play is one to four cards.",
			president.ErrLeadPass:    "You cannot pass when you lead.",
			president.ErrDealSize:    "That is not the number of cards that this seat is dealt.",
			president.ErrReturnSize:  "Return as many cards as you received.",
			president.ErrMixed:       "All cards of a set must have the same rank.",
			president.ErrCount:       "Play the same number of cards as the last set.",
			president.ErrDealt:       "A card of that hand has already been dealt.",
			president.ErrNotHeld:     "You do not hold all of those cards.",
			president.ErrEqual:       "An equal rank is not enough.",
			president.ErrTooLow:      "That rank is too weak.",
			president.ErrOpener:      "The option for who opens the match is invalid.",
			president.ErrEquals:      "The option for equal ranks is invalid.",
			president.ErrEnders:      "The option for ranks that end the trick is invalid.",
			president.ErrExchange:    "The option for the card exchange is invalid.",
			president.ErrOpening:     "The first set of the match must contain the 3♣.",
			president.ErrReturnOne:   "The President returns one card.",
		},
	},
	Thai: {
		roles: []string{"ไม่มีตำแหน่ง", president.President: "ประธาน", president.VicePresident: "รองประธาน",
			president.Neutral: "คนธรรมดา", president.ViceAss: "รองตูด", president.Ass: "ตูด"},
		places:  []string{1: "อันดับที่ 1", "อันดับที่ 2", "อันดับที่ 3", "อันดับที่ 4", "อันดับที่ 5", "อันดับที่ 6"},
		counts:  []string{1: "ไพ่หนึ่งใบ", "ไพ่สองใบ"},
		count:   "ไพ่ {number} ใบ",
		noCards: "ไม่มีไพ่",
		comma:   " ",
		and:     " และ ",

		invalidEvent:     "มีบางอย่างเกิดขึ้นที่โต๊ะ",
		dealt:            "{player} ได้รับแจก{count}",
		dealtCards:       "{player} ได้รับแจกไพ่ {cards}",
		gave:             "{player} ให้{count}แก่ {other}",
		gaveCards:        "{player} ให้ไพ่ {cards} แก่ {other}",
		returned:         "{player} คืน{count}แก่ {other}",
		returnedCards:    "{player} คืนไพ่ {cards} แก่ {other}",
		began:            "เริ่มรอบที่ {number} โดย {player} เปิดตาแรก",
		played:           "{player} ลงไพ่",
		playedCards:      "{player} ลง {cards}",
		passed:           "{player} ผ่าน",
		reversed:         "โฟร์การ์ดของ {player} คือการปฏิวัติ: จากนี้ 2 ต่ำสุดและ 3 สูงสุด",
		restored:         "โฟร์การ์ดของ {player} กลับลำดับอีกครั้ง: จากนี้ 3 ต่ำสุดและ 2 สูงสุด",
		wentOut:          "{player} ไพ่หมดมือแล้ว",
		wentOutPlace:     "{player} ไพ่หมดมือ ได้{place}",
		wentOutPenalty:   "{player} หมดมือด้วย {cards} จึงถูกลงโทษให้ตกไปอยู่{place}",
		trickEnded:       "{player} ชนะตานี้",
		trickEndedLeads:  "{player} ชนะตานี้และเปิดตาใหม่",
		trickEndedOut:    "{player} ชนะตานี้แต่ไพ่หมดแล้ว {other} จึงเปิดตาใหม่",
		endedWith:        "{player} จบตานี้ด้วย {cards} และเปิดตาใหม่",
		endedWithOut:     "{player} จบตานี้ด้วย {cards} แต่ไพ่หมดแล้ว {other} จึงเปิดตาใหม่",
		skipped:          "{player} ถูกข้าม เพราะอันดับเท่ากัน",
		roundEnded:       "จบรอบที่ {number}",
		roundEndedPlaces: "จบรอบที่ {number}: {places}",
		placed:           "{player} เป็น{role}",

		invalidResult: "เกมจบแล้ว",
		won:           "จบรอบสุดท้ายแล้ว {player} มีคะแนนสะสมสูงสุด {number} คะแนน",
		tied:          "จบรอบสุดท้ายแล้ว {players} มีคะแนนสะสมสูงสุดเท่ากัน คนละ {number} คะแนน",
		invalidReason: "ทำแบบนั้นไม่ได้",
		reasons: []string{
			president.ErrPlayers:     "เกมนี้เล่นได้ 3 ถึง 6 คน",
			president.ErrRounds:      "จำนวนรอบต้องอยู่ระหว่าง 1 ถึง 1000",
			president.ErrLeader:      "ไม่มีวิธีเลือกผู้เปิดตาแรกแบบที่กติกานี้ระบุไว้",
			president.ErrNotYours:    "เล่นแทนที่นั่งอื่นไม่ได้",
			president.ErrInvalid:     "ยังไม่มีเกมให้เล่น",
			president.ErrOver:        "เกมนี้จบไปแล้ว",
			president.ErrSeat:        "ไม่มีผู้เล่นในที่นั่งนี้",
			president.ErrKind:        "เกมนี้ไม่มีการกระทำแบบนี้",
			president.ErrDealing:     "ต้องแจกไพ่ให้ครบทุกคนก่อน",
			president.ErrReturning:   "ต้องแลกไพ่ให้เสร็จก่อน ยังมีคนที่ต้องเลือกไพ่คืน",
			president.ErrNoDeal:      "ตอนนี้ยังไม่ถึงเวลาแจกไพ่",
			president.ErrNoReturn:    "ตอนนี้ไม่มีการแลกไพ่",
			president.ErrReturned:    "คืนไพ่ไปแล้ว เปลี่ยนไม่ได้",
			president.ErrNotReturner: "ที่นั่งนี้ไม่ต้องคืนไพ่",
			president.ErrDealOrder:   "ต้องแจกไพ่ตามลำดับที่นั่ง ยังไม่ถึงที่นั่งนี้",
			president.ErrOut:         "ที่นั่งนี้ไพ่หมดและออกจากรอบแล้ว",
			president.ErrPassed:      "ที่นั่งนี้ผ่านไปแล้ว ต้องรอตาใหม่",
			president.ErrTurn:        "ยังไม่ถึงคิวของที่นั่งนี้",
			president.ErrNotCards:    "นั่นไม่ใช่ชุดไพ่จากสำรับนี้",
			president.ErrNoCards:     "ต้องลงไพ่ 1 ถึง 4 ใบ",
			president.ErrLeadPass:    "ผู้เปิดตาผ่านไม่ได้",
			president.ErrDealSize:    "จำนวนไพ่ที่แจกให้ที่นั่งนี้ไม่ถูกต้อง",
			president.ErrReturnSize:  "ต้องคืนไพ่เท่ากับจำนวนที่ได้รับมา",
			president.ErrMixed:       "ไพ่ในชุดต้องมีอันดับเดียวกัน",
			president.ErrCount:       "จำนวนไพ่ต้องเท่ากับชุดที่ลงล่าสุด",
			president.ErrDealt:       "มีไพ่ที่แจกไปแล้วอยู่ในมือนี้",
			president.ErrNotHeld:     "ในมือไม่มีไพ่ครบตามนี้",
			president.ErrEqual:       "อันดับเท่ากันลงไม่ได้ ต้องใหญ่กว่า",
			president.ErrTooLow:      "ไพ่ที่เลือกเล็กกว่าไพ่บนโต๊ะ",
			president.ErrOpener:      "ไม่มีวิธีเลือกผู้เปิดเกมแบบที่กติกานี้ระบุไว้",
			president.ErrEquals:      "ไม่มีผลของอันดับที่เท่ากันแบบที่กติกานี้ระบุไว้",
			president.ErrEnders:      "กติกานี้ระบุอันดับที่จบตาซึ่งไม่มีอยู่จริง",
			president.ErrExchange:    "ไม่มีการแลกไพ่แบบที่กติกานี้ระบุไว้",
			president.ErrOpening:     "ไพ่ชุดแรกของเกมต้องมี 3♣",
			president.ErrReturnOne:   "ประธานคืนไพ่หนึ่งใบ",
		},
	},
}

// President describes an observation of President in one sentence. It names a card only if the observer can see it.
// Names are indexed by seat; see [Language.Player] for the default. To explain the penalty of house rule H5, pass o
// through [MarkPenalty] first.
func (l Language) President(o president.Observation, names ...string) string {
	t := &presidentTables[l.orEnglish()]
	sentence := t.invalidEvent
	switch o.Kind {
	case president.Dealt:
		sentence = byVisibility(o, t.dealt, t.dealtCards)
	case president.Gave:
		sentence = byVisibility(o, t.gave, t.gaveCards)
	case president.Returned:
		sentence = byVisibility(o, t.returned, t.returnedCards)
	case president.Began:
		sentence = t.began
	case president.Played:
		sentence = byVisibility(o, t.played, t.playedCards)
	case president.Passed:
		sentence = t.passed
	case president.Revolution:
		sentence = t.restored
		if o.Reversed {
			sentence = t.reversed
		}
	case president.WentOut:
		sentence = t.wentOut
		if t.place(o.Number) != "" {
			sentence = byVisibility(o, t.wentOutPlace, t.wentOutPenalty)
		}
	case president.TrickEnded:
		switch {
		case o.To < 0:
			sentence = t.trickEnded
		case o.To == o.Seat && o.Cards.Len() > 0:
			sentence = t.endedWith
		case o.Cards.Len() > 0:
			sentence = t.endedWithOut
		case o.To == o.Seat:
			sentence = t.trickEndedLeads
		default:
			sentence = t.trickEndedOut
		}
	case president.RoundEnded:
		sentence = t.roundEnded
		if o.Places.Len() > 0 {
			sentence = t.roundEndedPlaces
		}
	case president.Ended:
		return l.PresidentResult(o.Result, names...)
	case president.Skipped:
		sentence = t.skipped
	}
	return fill(sentence,
		"{player}", l.Player(o.Seat, names...),
		"{other}", l.Player(o.To, names...),
		"{cards}", l.PresidentCards(o.Cards),
		"{count}", t.cardCount(o.Count),
		"{place}", t.place(o.Number),
		"{places}", l.places(o.Places, names),
		"{number}", strconv.Itoa(o.Number))
}

// byVisibility returns visible if the observer knows the cards, and otherwise hidden.
func byVisibility(o president.Observation, hidden, visible string) string {
	if o.Cards.Len() == 0 {
		return hidden
	}
	return visible
}

// cardCount returns the text for a number of cards.
func (t *presidentTable) cardCount(n int) string {
	switch {
	case n <= 0:
		return t.noCards
	case n < len(t.counts):
		return t.counts[n]
	}
	return fill(t.count, "{number}", strconv.Itoa(n))
}

// place returns the name of a place, or "" if n is out of range.
func (t *presidentTable) place(n int) string {
	if n < 1 || n >= len(t.places) {
		return ""
	}
	return t.places[n]
}

// places lists each player's role in a round, first to last.
func (l Language) places(p president.Places, names []string) string {
	t := &presidentTables[l.orEnglish()]
	var list []string
	for place := 1; place <= p.Len(); place++ {
		list = append(list, fill(t.placed,
			"{player}", l.Player(p.At(place), names...), "{role}", l.Role(president.RoleOf(place, p.Len()))))
	}
	return strings.Join(list, ifElse(l == Thai, " · ", t.comma)) // Thai has no comma, and these items contain spaces
}

// PresidentResult returns a sentence that names the winners of a match and their points (P21). For the other
// standings, use r.Standing.
func (l Language) PresidentResult(r president.Result, names ...string) string {
	t := &presidentTables[l.orEnglish()]
	if r.By != president.P21 || r.Players < president.MinPlayers || r.Players > president.MaxPlayers {
		return t.invalidResult
	}
	var winners []string
	points := 0
	for seat := range cards.Seat(r.Players) {
		if r.Standing(seat) == 1 {
			winners = append(winners, l.Player(seat, names...))
			points = r.Points[seat]
		}
	}
	sentence, players := ifElse(len(winners) > 1, t.tied, t.won), l.joinList(winners, t.and)
	return fill(sentence, "{player}", players, "{players}", players, "{number}", strconv.Itoa(points))
}

// PresidentReason returns a sentence that explains a refusal to the player. It does not cite the clause, which is
// r.Clause().
func (l Language) PresidentReason(r president.Reason) string {
	t := &presidentTables[l.orEnglish()]
	return entry(t.reasons, r, t.invalidReason)
}

// PresidentCards lists cards from the lowest to the highest, as in "3♣ 10♥ V♠"; see [Card].
func (l Language) PresidentCards(set cards.Set) string {
	if set.Len() == 0 {
		return presidentTables[l.orEnglish()].noCards
	}
	list := make([]string, 0, set.Len())
	for c := range set.All() {
		list = append(list, Card(c))
	}
	return strings.Join(list, " ")
}

// Role returns the name of a role.
func (l Language) Role(r president.Role) string {
	t := &presidentTables[l.orEnglish()]
	return entry(t.roles, r, t.roles[0])
}

var suitSymbols = [cards.NumSuits]string{cards.Clubs: "♣", cards.Diamonds: "♦", cards.Hearts: "♥", cards.Spades: "♠"}

// Card returns the rank and suit symbol of c, as in 10♥, or "?" if c is invalid. V, D and R are jack, queen and king
// in every language.
func Card(c cards.Card) string {
	if !c.Valid() {
		return c.String()
	}
	return c.Rank().String() + suitSymbols[c.Suit()]
}
