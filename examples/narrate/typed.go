package narrate

import (
	"cmp"

	"github.com/cardverse/rules/cards"
)

// General advice on typing a move. English needs none, because the parsers' own messages are more specific.
var (
	core7Advice     = [numLanguages]string{Thai: `ไม่เข้าใจข้อความนี้ ให้พิมพ์ชื่อสี เช่น "แดง" หรือถ้ากำลังเลือกการ์ด ให้ใส่จำนวนไว้หน้าสี เช่น "4 แดง 3 เขียว"`}
	presidentAdvice = [numLanguages]string{Thai: `ไม่เข้าใจข้อความนี้ ให้พิมพ์ไพ่ที่ต้องการ เช่น "5c 5d" หรือ "5 5" หรือพิมพ์ "ผ่าน"`}
)

// Core7Advice returns advice for a player whose text CORE7's ParseMove could not read. In English it is the message of
// that error; in another language it describes how to type a move.
func (l Language) Core7Advice(err *cards.ParseError) string {
	return cmp.Or(core7Advice[l.orEnglish()], err.Msg)
}

// PresidentAdvice is like [Language.Core7Advice], for President.
func (l Language) PresidentAdvice(err *cards.ParseError) string {
	return cmp.Or(presidentAdvice[l.orEnglish()], err.Msg)
}
