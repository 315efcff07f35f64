package narrate

import "github.com/cardverse/rules/core7"

// core7RuleTable holds the rules of CORE7 in one language, one field per topic.
type core7RuleTable struct {
	hand, round                                     string
	cycle                                           []string // by Cycle
	gray, discard, win, tiebreak, lookback, secrets string
	allTied, allTiedFewerGrays                      string // one of them ends lookback
}

var core7RuleTables = [numLanguages]core7RuleTable{
	English: {
		hand:  "Both players secretly choose seven cards, in any mix of red, green, blue and gray. No more cards are drawn.",
		round: "Each round, both players lock one card in secret. The cards are revealed together and stay face up.",
		cycle: []string{
			core7.RedGreenBlue: "Red beats green, green beats blue, and blue beats red. Matching colors tie.",
			core7.RedBlueGreen: "Red beats blue, blue beats green, and green beats red. Matching colors tie.",
		},
		gray:     "Gray ties with every color. But if you are both on your last card, gray loses the match to any other color (Final Gray).",
		discard:  "The winner of a round scores a Round Win, and the loser discards one more card, if any, face up. Nobody discards after a tie.",
		win:      "Three Round Wins win the match at once. You also win if a round leaves you with cards and your opponent with none.",
		tiebreak: "If both hands run out together, the winner of the final round wins the match. If that round was gray against another color, gray loses.",
		lookback: "If both last cards are the same color, the latest round with a winner decides the match.",
		secrets:  "Only colors count. Hands and locked cards are secret, even from computer players.",

		allTied:           "If every round was a tie and both last cards are the same color, the match is a draw.",
		allTiedFewerGrays: "If the match would be a draw, the player who chose fewer grays wins. With equal numbers, it stays a draw.",
	},
	Thai: {
		hand:  "ทั้งสองฝ่ายเลือกการ์ดลับคนละ 7 ใบ ผสมสีแดง เขียว ฟ้า และเทาได้ตามใจ ไม่มีการจั่วเพิ่ม",
		round: "แต่ละรอบ ทั้งสองฝ่ายล็อกการ์ดลับคนละใบ แล้วเปิดพร้อมกันและหงายไว้",
		cycle: []string{
			core7.RedGreenBlue: "แดงชนะเขียว เขียวชนะฟ้า ฟ้าชนะแดง สีเดียวกันเสมอ",
			core7.RedBlueGreen: "แดงชนะฟ้า ฟ้าชนะเขียว เขียวชนะแดง สีเดียวกันเสมอ",
		},
		gray:     "สีเทาเสมอทุกสี แต่ถ้าเป็นใบสุดท้ายของทั้งคู่ สีเทาจะแพ้สีอื่น (Final Gray)",
		discard:  "ผู้ชนะรอบได้ 1 คะแนน ผู้แพ้ทิ้งการ์ดหงายหน้าเพิ่มอีก 1 ใบถ้ายังมี ถ้าเสมอไม่ต้องทิ้ง",
		win:      "ชนะครบ 3 รอบจะชนะ Match ทันที หรือถ้าจบรอบแล้วเหลือการ์ดอยู่ฝ่ายเดียว ฝ่ายนั้นชนะ",
		tiebreak: "ถ้าการ์ดหมดมือพร้อมกัน ผู้ชนะรอบสุดท้ายชนะ Match ถ้ารอบนั้นสีเทาเจอสีอื่น สีเทาแพ้",
		lookback: "ถ้าใบสุดท้ายของทั้งคู่เป็นสีเดียวกัน ให้ตัดสินด้วยรอบล่าสุดที่มีผู้ชนะ",
		secrets:  "ใช้แค่สีตัดสิน การ์ดในมือและการ์ดที่ล็อกเป็นความลับ คอมพิวเตอร์ก็ไม่เห็น",

		allTied:           "ถ้าเสมอทุกรอบและใบสุดท้ายของทั้งคู่เป็นสีเดียวกัน Match นั้นเสมอ",
		allTiedFewerGrays: "ถ้า Match จะจบด้วยผลเสมอ ฝ่ายที่เลือกการ์ดสีเทาน้อยกว่าชนะ ถ้าเท่ากัน Match นั้นเสมอ",
	},
}

// Core7Rules returns the rules of CORE7 under the options r, or nil if r is invalid. Later releases may add topics. In
// reading order, the topics are:
//
//	hand      choosing seven cards
//	round     locking and revealing
//	cycle     which color beats which
//	gray      gray, including Final Gray
//	discard   Round Wins and the loser's discard
//	win       winning the match
//	tiebreak  both hands run out together
//	lookback  both last cards are the same color, including the option FewerGrays
//	secrets   hidden information
func (l Language) Core7Rules(r core7.Rules) []RuleText {
	if r.Validate() != nil {
		return nil
	}
	t := &core7RuleTables[l.orEnglish()]
	allTied := t.allTied
	if r.FewerGrays {
		allTied = t.allTiedFewerGrays
	}
	return []RuleText{
		{"hand", "C1 C3", t.hand},
		{"round", "C4 C6", t.round},
		{"cycle", "C2 C5", t.cycle[r.Cycle]},
		{"gray", "C5 C14", t.gray},
		{"discard", "C7 C8 C9", t.discard},
		{"win", "C10 C11", t.win},
		{"tiebreak", "C12 C13 C14", t.tiebreak},
		{"lookback", "C15 C16", t.lookback + " " + allTied},
		{"secrets", "C17 C18 C19", t.secrets},
	}
}
