// What the page says at the end of a match.

export const english = {
  youWon: "You won!", drawn: "It's a draw", othersWon: (names: string, n: number) => (n === 1 ? `${names} won` : `${names} tie for first place`),
  sharedWin: (names: string) => `You tie for first place with ${names}`,
  gained: (all: number) => `You scored ${all} points in total`, gainedOnce: (points: number) => (points === 1 ? "You scored 1 point" : `You scored ${points} points`),
  equalGrays: "Both players chose the same number of grays.",
  lookAgain: "Review",
  turnSought: "Analyzing your moves…", turnNone: "You made no big mistakes.",
  turnFound: (done: string, better: string) => `Your biggest mistake: ${done}. A better move: ${better}.`, seeTurn: "Show me",
};

export const thai: typeof english = {
  youWon: "คุณชนะ!", drawn: "เสมอกัน", othersWon: (names, n) => (n === 1 ? `${names} ชนะ` : `${names} ครองที่หนึ่งร่วมกัน`),
  sharedWin: (names) => `คุณครองที่หนึ่งร่วมกับ ${names}`,
  gained: (all) => `คุณได้รวม ${all} คะแนน`, gainedOnce: (points) => `คุณได้ ${points} คะแนน`,
  equalGrays: "ทั้งสองฝ่ายเลือกการ์ดสีเทาเท่ากัน",
  lookAgain: "ดูย้อนหลัง",
  turnSought: "กำลังวิเคราะห์การเล่นของคุณ…", turnNone: "เกมนี้คุณแทบไม่พลาดเลย",
  turnFound: (done, better) => `จังหวะที่พลาดที่สุด: ${done} น่าจะเลือก ${better}`, seeTurn: "ดูจังหวะนี้",
};
