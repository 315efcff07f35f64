package main

import "github.com/cardverse/rules/examples/narrate"

// presidentWords holds the format strings for President.
type presidentWords struct {
	words
	rules string // players, rounds

	view          string // viewer, round
	spectatorView string // round
	leads         string // name
	beat          string // cards, name
	owes          string // name, number of cards, partner
	dealing       string
	exchange      string
	order         string // lowest rank, highest rank
	reversed      string // lowest rank, highest rank
	known         string // name, cards
	cards         string // name, number of cards
	passed        string // name, number of cards
	out           string // name, place

	standing string // column headings
	points   string
	player   string
	place    string
	role     string
	level    string

	series string // matches
	first  string // name, number of first places
}

var presidentWordsIn = [...]presidentWords{
	narrate.English: {
		words: words{
			title:     "President, seed %s",
			again:     "Play it again with %s",
			players:   "The players choose at random among the legal actions.",
			bots:      "Bots play. Each sees only what its seat may see:",
			bot:       "  %s (seat %s): %s",
			seat:      "You see what %s (seat %s) sees at each of that player's decisions.",
			spectator: "You see what a spectator sees at the start of each trick; all hands are hidden.",
			match:     "Match %d of %d",
			result:    "Result: %s (%s)",
			recorded: "The record is in %[1]s (see it again with -replay %[1]s).\n" +
				"It contains every hidden card. Keep it on the server; never send it to a player.",
			replay:     "President, replay of %s",
			checked:    "Checked: all %d actions are legal, and every position is valid.",
			restored:   "The record starts from a saved position.",
			comment:    "Comment: %s",
			omitted:    "Comments not shown: %d. They may name hidden cards; -comments shows them.",
			unfinished: "The record stops here; the match is not over.",
		},
		rules: "Players: %d. Rounds: %d.",

		view:          "%s's view, round %d",
		spectatorView: "A spectator's view, round %d",
		leads:         "%s leads",
		beat:          "to beat: %s by %s",
		owes:          "%s returns %d of these to %s",
		dealing:       "hands are being dealt",
		exchange:      "cards are being returned",
		order:         "order %s → %s",
		reversed:      "revolution: order %s → %s",
		known:         "%s holds %s (from the exchange)",
		cards:         "%s %d",
		passed:        "%s %d passed",
		out:           "%s out #%d",

		standing: "standing",
		points:   "total points",
		player:   "player",
		place:    "last-round place",
		role:     "role",
		level:    "bot",

		series: "%d matches. How often each player had the most points, including ties:",
		first:  "  %s %d",
	},
	narrate.Thai: {
		words: words{
			title:     "ประธาน ค่า seed %s",
			again:     "เล่นแบบเดิมอีกครั้งด้วย %s",
			players:   "ผู้เล่นสุ่มเลือกจากการกระทำที่กติกาอนุญาต",
			bots:      "ผู้เล่นเป็นบอต แต่ละตัวรู้เท่าที่ที่นั่งของตนรู้ได้เท่านั้น:",
			bot:       "  %s (ที่นั่ง %s): ระดับ%s",
			seat:      "คุณเห็นเท่าที่ %s (ที่นั่ง %s) เห็นทุกครั้งที่มีทางเลือก",
			spectator: "คุณเห็นเท่าที่ผู้ชมเห็นทุกครั้งที่เปิดตาใหม่ โดยไม่เห็นไพ่ในมือใครเลย",
			match:     "เกมที่ %d จาก %d",
			result:    "ผลการแข่งขัน: %s (%s)",
			recorded: "บันทึกเกมไว้ที่ %[1]s แล้ว (ดูอีกครั้งด้วย -replay %[1]s)\n" +
				"ไฟล์นี้มีไพ่ลับครบทุกใบ จึงเป็นของผู้ดูแลเกมเท่านั้น ให้เก็บไว้ที่เซิร์ฟเวอร์ ห้ามส่งให้ผู้เล่น",
			replay:     "ประธาน ดูย้อนหลังจากบันทึก %s",
			checked:    "ตรวจสอบแล้ว: การกระทำทั้ง %d ครั้งถูกกติกา และสถานะของเกมถูกต้องทุกขั้น",
			restored:   "บันทึกนี้เริ่มจากสถานะเกมที่เก็บไว้",
			comment:    "หมายเหตุ: %s",
			omitted:    "ซ่อนหมายเหตุไว้ %d รายการ เพราะอาจเปิดเผยไพ่ ใช้ -comments เพื่อแสดง",
			unfinished: "บันทึกสิ้นสุดตรงนี้ เกมยังไม่จบ",
		},
		rules: "ผู้เล่น %d คน เล่น %d รอบ",

		view:          "มุมมองของ %s รอบที่ %d",
		spectatorView: "มุมมองของผู้ชม รอบที่ %d",
		leads:         "%s เปิดตา",
		beat:          "ต้องชนะ %s ของ %s",
		owes:          "%s เลือกคืน %d ใบแก่ %s",
		dealing:       "กำลังแจกไพ่",
		exchange:      "กำลังแลกไพ่",
		order:         "ลำดับ %s → %s",
		reversed:      "ปฏิวัติ: ลำดับ %s → %s",
		known:         "%s มี %s (รู้จากการแลกไพ่)",
		cards:         "%s %d ใบ",
		passed:        "%s %d ใบ ผ่าน",
		out:           "%s หมด #%d",

		standing: "อันดับรวม",
		points:   "คะแนนรวม",
		player:   "ผู้เล่น",
		place:    "อันดับรอบล่าสุด",
		role:     "ตำแหน่ง",
		level:    "ระดับบอต",

		series: "เล่นทั้งหมด %d เกม จำนวนครั้งที่แต่ละคนได้คะแนนสูงสุด นับที่เท่ากันด้วย:",
		first:  "  %s %d ครั้ง",
	},
}
