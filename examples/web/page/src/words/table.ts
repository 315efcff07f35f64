// What stands on the table.

import type { core7, president } from "cardverse-rules";

/** Rewrites one of the engine's English sentences so that it calls the named player "you". */
function secondPerson(sentence: string, name: string): string {
  const verb = (word: string) => ({ is: "are", has: "have" })[word] ?? word.replace(/(?<=ss|o)es$|s$/, "");
  const subject = sentence.startsWith(`${name} `) ? `${name}|\\b(?:and|but)` : name; // as in "goes out and drops"
  return sentence.replace(new RegExp(`(?<=(?:${subject})(?: also| still)? )[a-z]+s\\b`, "g"), verb)
    .replaceAll(`${name}'s`, "your").replaceAll(name, "you").replace(/^you/, "You");
}

export const english = {
  secondPerson,
  round: (n: number, of: number) => `Round ${n} of ${of}`,
  cards: (n: number) => (n === 1 ? "1 card" : `${n} cards`),
  points: (n: number) => (n === 1 ? "1 point" : `${n} points`),
  wins: (n: number) => `${n} of 3 wins`,
  roles: { president: "President", "vice-president": "Vice-President", neutral: "Neutral", "vice-ass": "Vice-Ass", ass: "Ass" } as Record<president.Role, string>,
  passed: "passed", out: (place: number) => ["1st", "2nd", "3rd"][place - 1] ?? `${place}th`, thinks: "to play", toDiscard: "to discard", yours: "your turn", chosen: "ready", locked: "locked",
  table: "Table", others: "Players", hand: "Your cards", story: "Match log",
  low: "weak", high: "strong", reversed: "Revolution: low cards beat high ones", order: "Rank order, from weak to strong",
  fresh: "New trick", by: (name: string) => `by ${name === "You" ? "you" : name}`,
  ranks: { V: "jack", D: "queen", R: "king", A: "ace" } as Record<string, string>,
  suits: { c: "clubs", d: "diamonds", h: "hearts", s: "spades" } as Record<string, string>,
  card: (rank: string, suit: string) => `${rank} of ${suit}`,

  lead1: "You lead: play any card, or several of one rank.", leadMore: "Add cards of the same rank, or play.", confirm: (button: string) => `Press ${button} to confirm.`,
  follow: (n: number) => `Play a stronger ${["card", "pair", "triple", "four of a kind"][n - 1]}, or pass.`,
  onlyPass: "You have nothing to play. Press Pass.",
  wait: (name: string) => `${name} is thinking.`, 
  exchange: "Card exchange",
  giveBack: (cards: string, n: number, name: string) => `${name} gave you ${cards}. Choose ${n === 1 ? "a card" : `${n} cards`} to give back.`,
  pass: "Pass", playSet: (cards: string) => `Play ${cards}`, give: (cards: string) => `Give ${cards}`,
  choose: "Choose your seven cards, in any mix of colors.", lock: "Choose a card. Both are revealed together.", discard: "You lost the round: discard one more card.",
  lockCard: (color: string) => `Lock ${color}`, discardCard: (color: string) => `Discard ${color}`, discarding: (color: string) => `discarding ${color}`,
  waitLock: "Your card is locked.", done: "Ready", clear: "Clear", pick: (color: string, n: number) => `Add ${color}, ${n} chosen`, drop: (color: string) => `Remove ${color}`,
  colors: { red: "red", green: "green", blue: "blue", gray: "gray" } as Record<core7.Color, string>,
  beats: (a: string, b: string) => `${a} beats ${b}`, ties: "Gray ties the round.",
  pile: "Rounds so far", tie: "tie", won: (name: string): string => (name === "You" ? "You win" : `${name} wins`), discarded: (color: string) => `discarded: ${color}`, roundShort: "Round",
  wonRound: (name: string): string => (name === "You" ? "You win the round" : `${name} wins the round`),
  wonMatch: (name: string, reason: string): string => `${name === "You" ? "You win" : `${name} wins`} the match ${reason}`,
  decidedBy: { cardsLeft: "by having cards left", finalGray: "by Final Gray", round: (n: number): string => `by winning round ${n}`, fewerGrays: "with fewer grays" },
  allTied: "Seven ties: the match is a draw",
};

export const thai: typeof english = {
  secondPerson: (sentence, name) => sentence.replaceAll(name, "คุณ"),
  round: (n, of) => `รอบที่ ${n} จาก ${of}`,
  cards: (n) => `${n} ใบ`,
  points: (n) => `${n} คะแนน`,
  wins: (n) => `ชนะ ${n} จาก 3`,
  roles: { president: "ประธาน", "vice-president": "รองประธาน", neutral: "คนธรรมดา", "vice-ass": "รองตูด", ass: "ตูด" },
  passed: "ผ่านแล้ว", out: (place) => `อันดับ ${place}`, thinks: "ถึงคิว", toDiscard: "ต้องทิ้งการ์ด", yours: "ถึงคิวคุณ", chosen: "พร้อม", locked: "ล็อกแล้ว",
  table: "โต๊ะ", others: "ผู้เล่น", hand: "ไพ่ของคุณ", story: "บันทึกการเล่น",
  low: "เล็ก", high: "ใหญ่", reversed: "ปฏิวัติ: ไพ่เล็กชนะไพ่ใหญ่", order: "ลำดับไพ่จากเล็กไปใหญ่",
  fresh: "เริ่มตาใหม่", by: (name) => `โดย ${name}`,
  ranks: { V: "แจ็ค", D: "แหม่ม", R: "คิง", A: "เอซ" },
  suits: { c: "ดอกจิก", d: "ข้าวหลามตัด", h: "โพแดง", s: "โพดำ" },
  card: (rank, suit) => `${rank} ${suit}`,

  lead1: "คุณเปิดตา: ลงไพ่ใบใดก็ได้ หรือหลายใบที่อันดับเดียวกัน", leadMore: "เพิ่มไพ่อันดับเดียวกัน หรือลงเลย", confirm: (button) => `กด “${button}” เพื่อยืนยัน`,
  follow: (n) => `ลง${["ไพ่", "คู่", "ตอง", "โฟร์การ์ด"][n - 1]}ที่ใหญ่กว่า หรือผ่าน`,
  onlyPass: "ไม่มีไพ่ที่ลงได้ กด “ผ่าน”",
  wait: (name) => `${name} กำลังคิด`, 
  exchange: "แลกไพ่",
  giveBack: (cards, n, name) => `${name} ให้ ${cards} แก่คุณ เลือกไพ่คืน ${n} ใบ`,
  pass: "ผ่าน", playSet: (cards) => `ลง ${cards}`, give: (cards) => `คืน ${cards}`,
  choose: "เลือกการ์ดของคุณ 7 ใบ ผสมสีได้ตามใจ", lock: "เลือกการ์ด 1 ใบ แล้วเปิดพร้อมกัน", discard: "คุณแพ้รอบนี้: ทิ้งการ์ดเพิ่มอีก 1 ใบ",
  lockCard: (color) => `ล็อก${color}`, discardCard: (color) => `ทิ้ง${color}`, discarding: (color) => `ทิ้ง${color}`,
  waitLock: "ล็อกการ์ดแล้ว", done: "พร้อม", clear: "ล้าง", pick: (color, n) => `${color}: เลือกแล้ว ${n} ใบ เพิ่มอีกหนึ่ง`, drop: (color) => `เอา${color}ออก`,
  colors: { red: "สีแดง", green: "สีเขียว", blue: "สีฟ้า", gray: "สีเทา" },
  beats: (a, b) => `${a}ชนะ${b}`, ties: "ลงสีเทารอบนั้นเสมอ",
  pile: "รอบที่ผ่านมา", tie: "เสมอ", won: (name) => `${name} ชนะ`, discarded: (color) => `ทิ้ง: ${color}`, roundShort: "รอบ",
  wonRound: (name: string): string => `${name} ชนะรอบนี้`,
  wonMatch: (name: string, reason: string): string => `${name} ชนะเกม${reason}`,
  decidedBy: { cardsLeft: "เพราะยังมีการ์ดเหลือ", finalGray: "ด้วยกฎ Final Gray", round: (n: number): string => `เพราะชนะรอบที่ ${n}`, fewerGrays: "เพราะเลือกสีเทาน้อยกว่า" },
  allTied: "เสมอทุกรอบ เกมจึงเสมอ",
};
