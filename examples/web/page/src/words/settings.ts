// What the page says about its settings.

export const english = {
  tap: "Tapping a card", taps: { pick: "Selects it", play: "Plays it" },
  rankLetters: "Jack, queen, king", rankNames: { auto: "Automatic", JQK: "J Q K", VDR: "V D R" },
  signs: "Turn alerts", signKinds: { none: "Off", movement: "Animation", vibration: "Animation + vibration", sound: "All, with sound" },
  signsQuiet: "Your device is set to reduce motion, so turn alerts are off.",
};

export const thai: typeof english = {
  tap: "แตะไพ่หนึ่งครั้ง", taps: { pick: "เลือกไพ่", play: "ลงไพ่" },
  rankLetters: "แจ็ค แหม่ม คิง", rankNames: { auto: "ตามภาษา", JQK: "J Q K", VDR: "V D R" },
  signs: "เตือนเมื่อถึงคิว", signKinds: { none: "ปิด", movement: "ขยับ", vibration: "ขยับและสั่น", sound: "ขยับ สั่น และมีเสียง" },
  signsQuiet: "อุปกรณ์ของคุณตั้งค่าให้ลดการเคลื่อนไหว จึงปิดการเตือนไว้",
};
