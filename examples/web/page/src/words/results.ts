// What the page says about matches that are over.

export const english = {
  results: {
    title: "Your results", none: "No matches yet.",
    sum: (matches: number, won: number) => `${matches === 1 ? "1 match" : `${matches} matches`}, ${won} won`,
    streak: (now: number, best: number) => `Win streak: ${now}. Longest streak: ${best}.`,
    undone: (n: number) => (n === 1 ? "1 win used Undo and does not count toward a streak." : `${n} wins used Undo and do not count toward a streak.`),
    mixed: "Mixed", points: (points: string) => `${points} points`,
    expected: (points: string) => `expected ${points}`,
    how: "Points are your average per round. Expected is what a computer player one level above your opponents scores in your seat. It applies to matches with the default rules (in President, one round) against only Beginner or only Casual opponents, or three Skilled ones. All other matches use an even share. In CORE7, a win counts as 1 and a loss as −1.",
    last: "Your recent matches, newest on the right",
    save: "Export results", add: "Import results", clear: "Delete all", cleared: "All results deleted.",
    broken: "This file contains no results or is damaged. Nothing has changed.",
    come: "Have you played in a browser before? Export your results there and import them here.",
    next: (level: string) => `Two clear wins in a row! Try the next level: ${level}`,
  },
};

export const thai: typeof english = {
  results: {
    title: "สถิติของคุณ", none: "ยังไม่มีเกมที่เล่นจบ",
    sum: (matches, won) => `${matches} เกม ชนะ ${won}`,
    streak: (now, best) => `ชนะติดกัน ${now} เกม สูงสุด ${best} เกม`,
    undone: (n) => `มี ${n} เกมที่ชนะโดยใช้ปุ่มเลิกทำ จึงไม่นับเป็นการชนะติดกัน`,
    mixed: "ผสม", points: (points) => `${points} คะแนน`,
    expected: (points) => `คาดไว้ ${points}`,
    how: "คะแนนเป็นค่าเฉลี่ยต่อรอบ คะแนนที่คาดไว้คือคะแนนที่คอมพิวเตอร์ซึ่งเก่งกว่าคู่แข่งหนึ่งระดับทำได้เมื่อนั่งที่ของคุณ ใช้กับเกมที่เล่นตามกติกาเริ่มต้น (เกมประธานต้องเล่นรอบเดียว) และคู่แข่งเป็นระดับมือใหม่ทั้งหมด ระดับปกติทั้งหมด หรือระดับเก่งสามคน เกมอื่นใช้ค่ากลาง ใน CORE7 ชนะนับ 1 แพ้นับ −1",
    last: "เกมล่าสุดของคุณ ใหม่สุดอยู่ทางขวา",
    save: "บันทึกเป็นไฟล์", add: "นำเข้าจากไฟล์", clear: "ลบทั้งหมด", cleared: "ลบสถิติทั้งหมดแล้ว",
    broken: "ไฟล์นี้ไม่มีสถิติหรือเสียหาย ข้อมูลเดิมยังอยู่ครบ",
    come: "เคยเล่นในเบราว์เซอร์มาก่อนไหม บันทึกสถิติเป็นไฟล์ที่นั่น แล้วนำเข้าที่นี่",
    next: (level) => `ชนะขาดสองเกมติด! ลองระดับถัดไป: ${level}`,
  },
};
