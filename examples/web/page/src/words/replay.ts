// What the page says about matches that are looked at again.

export const english = {
  first: "First move", back: "Previous", on: "Next", last: "Last move", run: "Watch", stop: "Stop", step: (n: number, of: number) => `Step ${n} of ${of}`,
  looking: "You are viewing earlier moves.", now: "Back to the match", eyes: "View as", outside: "Spectator",
  startPosition: "This record starts from a saved position.",
  stopped: { early: "The match ended early.", canceled: "The match was called off." },
  misspelledTag: (name: string, standard: string) => `The tag ${name} has no effect. The standard tag is spelled ${standard}.`,
  terminated: {
    resigned: (name: string) => `${name} resigned.`, timeout: (name: string) => `${name} ran out of time.`, abandoned: (name: string) => `${name} left the match.`,
  },
  analysis: "Move analysis", analyse: "Analyze", analysed: (n: number, of: number) => `${n} of ${of}`,
  costs: {
    president: "A Master sees only what the player saw, and estimates how many points each move cost in that round.",
    core7: (level: string) => `How much each move cost against a ${level} opponent. A loss counts as −1 and a win as 1.`,
    unknownLevel: "The opponent's level is unknown, so each move's cost assumes a Beginner. A loss counts as −1 and a win as 1.",
    contradicted: "Once the opponent's moves no longer fit that level, the analysis assumes a Beginner.",
  },
  better: (action: string) => `better: ${action}`, same: "best", almostBest: "almost best", mean: (n: string) => `Average loss per move: ${n}`,
};

export const thai: typeof english = {
  first: "ไปต้นเกม", back: "ย้อน", on: "ถัดไป", last: "ไปท้ายเกม", run: "ดูต่อเนื่อง", stop: "หยุด", step: (n, of) => `ขั้นที่ ${n} จาก ${of}`,
  looking: "คุณกำลังดูย้อนหลัง", now: "กลับไปเล่น", eyes: "มุมมองของ", outside: "ผู้ชม",
  startPosition: "บันทึกนี้เริ่มจากกลางเกม",
  stopped: { early: "เกมจบก่อนกำหนด", canceled: "เกมถูกยกเลิก" },
  misspelledTag: (name, standard) => `แท็ก ${name} ไม่มีผล แท็กมาตรฐานสะกดว่า ${standard}`,
  terminated: { resigned: (name) => `${name} ยอมแพ้`, timeout: (name) => `${name} หมดเวลา`, abandoned: (name) => `${name} ออกจากเกม` },
  analysis: "วิเคราะห์การเล่นทีละจังหวะ", analyse: "วิเคราะห์", analysed: (n, of) => `${n} จาก ${of}`,
  costs: {
    president: "ระดับเซียนเห็นไพ่เท่าที่ผู้เล่นเห็น แล้วประเมินว่าแต่ละจังหวะเสียคะแนนของรอบไปเท่าไร",
    core7: (level) => `แต่ละจังหวะเสียไปเท่าไรเมื่อเจอระดับ${level} แพ้นับ −1 ชนะนับ 1`,
    unknownLevel: "ไม่ทราบระดับของคู่แข่ง จึงประเมินแต่ละจังหวะโดยสมมติว่าเป็นมือใหม่ แพ้นับ −1 ชนะนับ 1",
    contradicted: "ตั้งแต่จังหวะที่คู่แข่งเล่นไม่ตรงกับระดับนั้น จะสมมติว่าเป็นมือใหม่",
  },
  better: (action) => `ดีกว่า: ${action}`, same: "ดีที่สุด", almostBest: "เกือบดีที่สุด", mean: (n) => `เสียเฉลี่ย ${n}`,
};
