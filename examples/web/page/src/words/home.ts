// What the page says around a match: the first page, settings, faults.

import type { Game } from "cardverse-rules";

export const english = {
  title: "Two card games",
  lead: "Play President or CORE7 against computer players. Everything runs in your browser.",
  leadServer: "Play President or CORE7 with friends or against computer players.", guest: (seat: number) => `Player ${seat + 1}`,
  games: { core7: "CORE7", president: "President" } as Record<Game, string>,
  about: {
    core7: "A duel of hidden colors for two. No luck, only nerve.",
    president: "Be the first to get rid of your cards. For 3 to 6 players.",
  } as Record<Game, string>,
  names: ["Player", "Ann", "Ben", "Cleo", "Dao", "Emil"],
  you: "You", yourName: "Your name",

  play: "Play", players: "Players", opponents: "Opponents", opponent: "Opponent", alike: "Same as above", rounds: "Rounds", more: "More options",
  cycle: "What beats what",
  waiting: "Unfinished matches", moreWaiting: (n: number) => `${n} more`, against: (names: string) => `against ${names}`, resume: "Continue", forget: "Delete this match", giveUp: "Resign",
  forgotten: "Match deleted.", gaveUp: "You resigned.", restore: "Undo",
  finishMatch: "Finish this match", resultSaved: "The match is over, and your result is saved.", showResult: "Show the result",
  elsewhere: "open in another tab", here: "Play here", lost: "This match is now open in another tab.",
  open: "Open a match record", openHelp: "Choose a record file, or paste its text.", paste: "Record text", show: "Open",
  rules: "Rules", settings: "Settings", close: "Close", leave: "Leave the table",
  language: "Language", theme: "Theme", themes: { auto: "System", light: "Light", dark: "Dark" }, pace: "Opponent speed",
  paces: { slow: "Slow", normal: "Normal", fast: "Fast", instant: "Instant" },
  loading: (part: number) => `Loading the game: ${part}%`, failed: "The game could not be loaded.", again: "Try again",
  broken: "Something went wrong.", unreadable: "This record could not be opened",
  unsaved: "Your progress could not be saved: this browser’s storage is full or blocked.",
};

export const thai: typeof english = {
  title: "เกมไพ่สองเกม",
  lead: "เล่นประธาน (President) หรือ CORE7 กับคอมพิวเตอร์ ทุกอย่างทำงานในเบราว์เซอร์ของคุณ",
  leadServer: "เล่นประธาน (President) หรือ CORE7 กับเพื่อนหรือกับคอมพิวเตอร์", guest: (seat) => `ผู้เล่น ${seat + 1}`,
  games: { core7: "CORE7", president: "ประธาน" },
  about: {
    core7: "ดวลสีลับสำหรับสองคน ไม่พึ่งดวง วัดกันที่ใจ",
    president: "ลงไพ่ให้หมดมือก่อนใคร คล้ายสลา\u2060ฟ เล่นได้ 3 ถึง 6 คน",
  },
  names: ["คุณ", "แอน", "เบน", "คลีโอ", "ดาว", "เอมิล"],
  you: "คุณ", yourName: "ชื่อของคุณ",

  play: "เล่น", players: "ผู้เล่น", opponents: "คู่แข่ง", opponent: "คู่แข่ง", alike: "ตามด้านบน", rounds: "จำนวนรอบ", more: "ตัวเลือกเพิ่มเติม",
  cycle: "สีไหนชนะสีไหน",
  waiting: "เกมที่เล่นค้างไว้", moreWaiting: (n) => `อีก ${n} เกม`, against: (names) => `กับ ${names}`, resume: "เล่นต่อ", forget: "ลบเกมนี้", giveUp: "ยอมแพ้",
  forgotten: "ลบเกมแล้ว", gaveUp: "คุณยอมแพ้แล้ว", restore: "กู้คืน",
  finishMatch: "จบเกมนี้", resultSaved: "เกมจบแล้ว และบันทึกผลของคุณแล้ว", showResult: "ดูผล",
  elsewhere: "เปิดอยู่ในแท็บอื่น", here: "เล่นที่นี่", lost: "เกมนี้เล่นต่ออยู่ในแท็บอื่น",
  open: "เปิดบันทึกเกม", openHelp: "เลือกไฟล์บันทึก หรือวางข้อความของบันทึก", paste: "ข้อความของบันทึก", show: "แสดง",
  rules: "กติกา", settings: "ตั้งค่า", close: "ปิด", leave: "ออกจากโต๊ะ",
  language: "ภาษา", theme: "ธีม", themes: { auto: "ตามอุปกรณ์", light: "สว่าง", dark: "มืด" }, pace: "ความเร็วของคู่แข่ง",
  paces: { slow: "ช้า", normal: "ปกติ", fast: "เร็ว", instant: "ทันที" },
  loading: (part) => `กำลังโหลดเกม: ${part}%`, failed: "โหลดเกมไม่สำเร็จ", again: "ลองอีกครั้ง",
  broken: "เกิดข้อผิดพลาด", unreadable: "เปิดบันทึกนี้ไม่ได้",
  unsaved: "บันทึกข้อมูลไม่ได้ เพราะพื้นที่จัดเก็บของเบราว์เซอร์เต็มหรือถูกบล็อก",
};
