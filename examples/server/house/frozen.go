package house

import (
	"errors"

	"github.com/cardverse/rules/examples/narrate"
)

// This file is about tables whose log does not follow from the rules of this version: see [table.Table.Frozen].

// ErrFrozen is returned to whoever wants to change something at a frozen table.
var ErrFrozen = errors.New("table is frozen: its log cannot be replayed under this server's rules")

// frozenText is what people read at a frozen table.
var frozenText = map[narrate.Language]string{
	narrate.English: "This table is frozen because the match was played under rules that this server does not support. It will resume automatically once the server supports them.",
	narrate.Thai:    "โต๊ะนี้หยุดไว้ก่อน เพราะสิ่งที่เล่นไปแล้วไม่ตรงกับกติกาที่เซิร์ฟเวอร์นี้รู้จัก เมื่อเซิร์ฟเวอร์รู้จักกติกานั้นแล้ว โต๊ะจะเล่นต่อเอง",
}

// Frozen returns how many tables are frozen.
func (h *House) Frozen() int { return int(h.frozen.Load()) }

// freeze counts a table that is frozen now, or with -1 one that is gone.
func (h *House) freeze(n int) {
	h.frozen.Add(int64(n))
	frozen.Add(float64(n))
}
