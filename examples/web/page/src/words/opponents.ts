// What the page says about computer players.

import type { Game, Player, border } from "cardverse-rules";

export const english = {
  levels: { person: "You", random: "Random", easy: "Beginner", normal: "Casual", hard: "Skilled", expert: "Master" } as Record<Player, string>,
  /** How they play, in words that are true for the bots of the engine. */
  plays: {
    president: {
      random: "They play at random.", easy: "They always play their weakest cards.", normal: "They keep their strongest cards for the end.",
      hard: "They count cards.", expert: "They think ahead, and estimate how well you play.",
    },
    core7: {
      random: "Plays at random.", easy: "Plays whatever color comes to mind.", normal: "Always brings every color. Remember what you have seen.",
      hard: "Has no pattern for you to exploit.", expert: "Patient, and has no pattern to exploit.",
    },
  } as Record<Game, Record<border.Level, string>>,
};

export const thai: typeof english = {
  levels: { person: "คุณ", random: "สุ่ม", easy: "มือใหม่", normal: "ปกติ", hard: "เก่ง", expert: "เซียน" },
  plays: {
    president: {
      random: "ลงไพ่อะไรก็ได้", easy: "ลงไพ่เล็กที่สุดเสมอ", normal: "เก็บไพ่ใหญ่ไว้ท้ายเกม",
      hard: "นับไพ่ที่ยังไม่ออก", expert: "คิดล่วงหน้า และประเมินฝีมือของคุณ",
    },
    core7: {
      random: "ลงสีอะไรก็ได้", easy: "ลงสีที่นึกขึ้นได้", normal: "มีครบทุกสีเสมอ จำสีที่ออกแล้วไว้",
      hard: "จับทางไม่ได้", expert: "ใจเย็น และจับทางไม่ได้",
    },
  },
};
