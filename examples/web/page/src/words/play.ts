// What the page says while a match is played, and at its end.

export const english = {
  undo: "Undo", history: "History", hint: "Hint", hintStop: "Stop", thinking: "Thinking", hintPresident: "Expected points this round",
  hintCore7: (level: string) => `Expected result against ${level} (loss −1, win 1)`,
  next: "Deal the next round", roundOver: (n: number) => `Round ${n} is over`, over: "The match is over",
  standing: "Standings", place: "Place", name: "Player", total: "Points", thisRound: "This round", lastRound: "Last round", allRounds: "Total points", lastOrder: "Places in the last round",
  newMatch: "Play again", look: "Replay and analysis", save: "Save record",
};

export const thai: typeof english = {
  undo: "เลิกทำ", history: "ย้อนดู", hint: "คำใบ้", hintStop: "หยุด", thinking: "กำลังคิด", hintPresident: "คะแนนที่คาดว่าจะได้จากรอบนี้",
  hintCore7: (level) => `ผลที่คาดเมื่อเจอระดับ${level} ตั้งแต่ −1 (แพ้) ถึง 1 (ชนะ)`,
  next: "แจกไพ่รอบถัดไป", roundOver: (n) => `จบรอบที่ ${n}`, over: "จบเกมแล้ว",
  standing: "อันดับ", place: "ที่", name: "ผู้เล่น", total: "คะแนน", thisRound: "รอบนี้", lastRound: "รอบสุดท้าย", allRounds: "คะแนนรวม", lastOrder: "อันดับรอบสุดท้าย",
  newMatch: "เล่นอีกครั้ง", look: "ดูซ้ำและวิเคราะห์", save: "บันทึกเกมเป็นไฟล์",
};
