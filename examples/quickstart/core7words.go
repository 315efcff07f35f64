package main

import "github.com/cardverse/rules/examples/narrate"

// core7Words holds the format strings for CORE7.
type core7Words struct {
	words
	view          string // viewer, opponent
	spectatorView string
	row           string // name, Round Wins
	faceUp        string
	equalGrays    string // completes the reason for a draw under FewerGrays
	wins          string // name, Round Wins, name, Round Wins
	series        string // matches, name, won, name, won, drawn
}

var core7WordsIn = [...]core7Words{
	narrate.English: {
		words: words{
			title:     "CORE7, seed %s",
			again:     "Play it again with %s",
			players:   "Two players choose at random among the legal actions.",
			bots:      "Two bots play. Each sees only what its seat may see:",
			bot:       "  %s (seat %s): %s",
			seat:      "You see what %s (seat %s) sees: ? is a hidden card, · a used card.",
			spectator: "You see what a spectator sees: ? is a hidden card, · a used card.",
			match:     "Match %d of %d",
			result:    "Result: %s (%s)",
			recorded: "The record is in %[1]s (see it again with -replay %[1]s).\n" +
				"It contains every hidden card. Keep it on the server; never send it to a player.",
			replay:     "CORE7, replay of %s",
			checked:    "Checked: all %d actions are legal, and every position is valid.",
			restored:   "The record starts from a saved position.",
			comment:    "Comment: %s",
			omitted:    "Comments not shown: %d. They may name hidden cards; -comments shows them.",
			unfinished: "The record stops here; the match is not over.",
		},
		view:          "%[1]s's view: %[2]s's hand is hidden",
		spectatorView: "A spectator's view: both hands are hidden",
		row:           "%s  Round Wins %d",
		faceUp:        "face up: ",
		equalGrays:    "Both players chose the same number of grays.",
		wins:          "Round Wins: %s %d, %s %d.",
		series:        "%d matches: %s won %d, %s won %d, %d drawn.",
	},
	narrate.Thai: {
		words: words{
			title:     "CORE7 ค่า seed %s",
			again:     "เล่นแบบเดิมอีกครั้งด้วย %s",
			players:   "ผู้เล่น 2 คนสุ่มเลือกจากการกระทำที่กติกาอนุญาต",
			bots:      "ผู้เล่นเป็นบอต 2 ตัว แต่ละตัวรู้เท่าที่ที่นั่งของตนรู้ได้เท่านั้น:",
			bot:       "  %s (ที่นั่ง %s): ระดับ%s",
			seat:      "คุณเห็นเท่าที่ %s (ที่นั่ง %s) เห็น: ? คือการ์ดที่ที่นั่งนี้มองไม่เห็น ส่วน · คือการ์ดที่ใช้ไปแล้ว",
			spectator: "คุณเห็นเท่าที่ผู้ชมเห็น: ? คือการ์ดที่ผู้ชมมองไม่เห็น ส่วน · คือการ์ดที่ใช้ไปแล้ว",
			match:     "Match ที่ %d จาก %d",
			result:    "ผลการแข่งขัน: %s (%s)",
			recorded: "บันทึก Match ไว้ที่ %[1]s แล้ว (ดูอีกครั้งด้วย -replay %[1]s)\n" +
				"ไฟล์นี้มีการ์ดลับครบทุกใบ จึงเป็นของผู้ดูแลเกมเท่านั้น ให้เก็บไว้ที่เซิร์ฟเวอร์ ห้ามส่งให้ผู้เล่น",
			replay:     "CORE7 ดูย้อนหลังจากบันทึก %s",
			checked:    "ตรวจสอบแล้ว: การกระทำทั้ง %d ครั้งถูกกติกา และสถานะของเกมถูกต้องทุกขั้น",
			restored:   "บันทึกนี้เริ่มจากสถานะเกมที่เก็บไว้",
			comment:    "หมายเหตุ: %s",
			omitted:    "ซ่อนหมายเหตุไว้ %d รายการ เพราะอาจเปิดเผยไพ่ ใช้ -comments เพื่อแสดง",
			unfinished: "บันทึกสิ้นสุดตรงนี้ Match ยังไม่จบ",
		},
		view:          "มุมมองของ %[1]s: มองไม่เห็นมือของ %[2]s",
		spectatorView: "มุมมองของผู้ชม: มองไม่เห็นมือของทั้งสองฝ่าย",
		row:           "%s  ชนะ %d รอบ",
		faceUp:        "กองใช้แล้ว: ",
		equalGrays:    "ทั้งสองฝ่ายเลือกการ์ดสีเทาเท่ากัน",
		wins:          "จำนวนรอบที่ชนะ: %s %d รอบ %s %d รอบ",
		series:        "เล่นทั้งหมด %d Match: %s ชนะ %d, %s ชนะ %d, เสมอ %d",
	},
}
