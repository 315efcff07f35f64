// What the page says about house rules: each in a few words, and in a sentence.

type Rule = readonly [short: string, sentence: string];

const or = (ranks: readonly string[], word: string) => ranks.join(` ${word} `);

export const english = {
  houseRules: "House rules", ownRules: "Custom", atTable: "At this table",
  revolution: "Four of a kind reverses the order.",
  presets: {
    sheet: ["Standard", "the official rules"],
    japan: ["Japanese", "8 ends the trick · penalty for going out on 2 or 8"],
    america: ["American", "a pass is not final · 2 ends the trick · an equal rank skips the next player"],
  } as Record<"sheet" | "japan" | "america", readonly [name: string, about: string]>,
  skipped: "skipped", penalized: "penalty", open3: "You lead: play the 3♣, alone or with other 3s.",
  followEqual: (n: number): string => (n === 1 ? "Play an equal or stronger card, or pass." : "Play an equal or stronger pair, or pass."),
  /** What holds without house rules. */
  sheet: {
    equal: ["Equal ranks", "An equal rank is not enough."],
    enders: ["Ranks that end the trick", "No rank ends the trick."],
    exchange: ["Card exchange", "The President and the Ass exchange two cards."],
    leader: ["Who leads the next round", "Last place leads the next round."],
  } as Record<"equal" | "enders" | "exchange" | "leader", Rule>,
  house: {
    still: ["no revolution", "Four of a kind does not reverse the order."] as Rule,
    opener: ["3♣ opens", "The player with the 3♣ opens the match with it."] as Rule,
    reenter: ["a pass is not final", "After passing, you can play again once someone else plays."] as Rule,
    answers: ["an equal rank is enough", "An equal rank is enough."] as Rule,
    skips: ["an equal rank skips", "An equal rank is enough, and skips the next player."] as Rule,
    enders: (ranks: readonly string[]): Rule => [`${or(ranks, "or")} ends the trick`, `${ranks[0] === "8" ? "An" : "A"} ${or(ranks, "or")} ends the trick at once.`],
    penalty: (ranks: readonly string[], reversed: readonly string[]): Rule =>
      [`penalty for going out on ${or(ranks, "or")}`, `Going out on ${or(ranks, "or")}${reversed.length > 0 ? ` (${or(reversed, "or")} in a revolution)` : ""} drops you to the worst place left.`],
    one: ["one-card exchange", "Only the President and the Ass exchange cards, one each."] as Rule,
    none: ["no exchange", "No cards are exchanged."] as Rule,
    president: ["the President leads", "The President leads the next round."] as Rule,
    seat0: ["the first seat leads", "The first seat leads every round after the first."] as Rule,
    fewergrays: ["fewer grays breaks a draw", "A match that would be a draw goes to the player who chose fewer grays."] as Rule,
  },
};

export const thai: typeof english = {
  houseRules: "กติกาเสริม", ownRules: "กำหนดเอง", atTable: "โต๊ะนี้",
  revolution: "ปฏิวัติ: ลงโฟร์การ์ดแล้วลำดับไพ่กลับด้าน",
  presets: {
    sheet: ["มาตรฐาน", "ตามกติกาทางการ"],
    japan: ["แบบญี่ปุ่น", "ลง 8 จบตา · หมดมือด้วย 2 หรือ 8 ถูกลงโทษ"],
    america: ["แบบอเมริกัน", "ผ่านแล้วกลับมาลงได้ · ลง 2 จบตา · ลงเท่ากันข้ามคนถัดไป"],
  },
  skipped: "ถูกข้าม", penalized: "ถูกลงโทษ", open3: "คุณเปิดเกมด้วย 3♣ ใบเดียวหรือพร้อมไพ่ 3 ใบอื่น",
  followEqual: (n) => (n === 1 ? "ลงไพ่ที่เท่ากันหรือใหญ่กว่า หรือผ่าน" : "ลงไพ่คู่ที่เท่ากันหรือใหญ่กว่า หรือผ่าน"),
  sheet: {
    equal: ["อันดับเท่ากัน", "อันดับเท่ากันลงไม่ได้"],
    enders: ["อันดับที่จบตา", "ไม่มีอันดับที่จบตา"],
    exchange: ["การแลกไพ่", "ตูดให้ประธานสองใบ และได้คืนสองใบ"],
    leader: ["ใครเปิดรอบถัดไป", "ผู้ได้อันดับสุดท้ายเปิดรอบถัดไป"],
  },
  house: {
    still: ["ไม่มีปฏิวัติ", "ลงโฟร์การ์ดแล้วลำดับไพ่ไม่กลับด้าน"],
    opener: ["3♣ เปิดเกม", "ผู้ถือ 3♣ เปิดเกม และลงไพ่ใบนั้น"],
    reenter: ["ผ่านแล้วกลับมาลงได้", "ผู้ที่ผ่านแล้วกลับมาลงได้เมื่อมีไพ่ชุดใหม่ลงมา"],
    answers: ["อันดับเท่ากันลงได้", "อันดับเท่ากันลงได้"],
    skips: ["ลงเท่ากันข้ามคนถัดไป", "อันดับเท่ากันลงได้ และข้ามผู้เล่นคนถัดไป"],
    enders: (ranks) => [`ลง ${or(ranks, "หรือ")} จบตา`, `ลง ${or(ranks, "หรือ")} จบตาทันที`],
    penalty: (ranks, reversed) => [`หมดมือด้วย ${or(ranks, "หรือ")} ถูกลงโทษ`, `ใครหมดมือด้วย ${or(ranks, "หรือ")}${reversed.length > 0 ? ` (ช่วงปฏิวัติคือ ${or(reversed, "หรือ")})` : ""} จะตกไปอันดับท้ายสุดที่ยังว่าง`],
    one: ["แลกไพ่ใบเดียว", "เฉพาะประธานกับตูดแลกไพ่กัน คนละใบ"],
    none: ["ไม่แลกไพ่", "ไม่มีการแลกไพ่"],
    president: ["ประธานเปิดรอบ", "ประธานเปิดรอบถัดไป"],
    seat0: ["ที่นั่งแรกเปิดรอบ", "ตั้งแต่รอบที่ 2 ที่นั่งแรกเปิดทุกรอบ"],
    fewergrays: ["ถ้า Match เสมอ เทาน้อยกว่าชนะ", "ถ้า Match จะจบด้วยผลเสมอ ฝ่ายที่เลือกการ์ดสีเทาน้อยกว่าชนะ"],
  },
};
