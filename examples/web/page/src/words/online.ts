// What the page says about tables on a server.

export const english = {
  people: "Play online", tables: "Open tables", join: "Join", waitPeople: "Waiting for players", free: "Empty seat", sitHere: "Sit here",
  frozenTable: "This table is frozen", comeBackLater: "If you have a seat here, come back later in this browser.",
  invite: "Send this link to your friends", copy: "Copy", copied: "Copied", begin: "Start", bots: "Computer players fill the empty seats.", noTable: "Table not found. It may have expired.",
  listTable: "List my online table so anyone can join", listHelp: "Otherwise, only people with your link can join.",
  listed: "Listed: anyone on this site can join.", unlisted: "Only people with the link can join.",
  limit: (time: string) => `You have ${time} per move. After that, the computer plays for you.`,
  reconnecting: "Connection lost. Reconnecting…", unanswered: "Sent. Waiting for the server…", unsent: "Not sent yet. You can still undo it.",
  absent: "away · computer", away: "The computer is playing for you.", iAmBack: "I'm back", soon: "You take over on your next turn.",
  tooLate: "Too late: the computer already played for you.", standIn: { passed: "The computer passed for you.", played: "The computer played for you." },
  othersAway: (names: string) => `The computer is playing for ${names}.`, hurry: (seconds: number) => (seconds === 1 ? "1 second left" : `${seconds} seconds left`),
  seatOf: (name: string) => `${name}'s seat`, assisted: (name: string) => `${name} + computer`, takesOver: (name: string) => `${name} takes over from the computer.`,
  begun: "The next match has started.", watchNext: "Watch the next match", backToTable: "Back to your table",
  leaveMatch: "Leave the match?", leaveHow: "The computer will play for you until you come back.", leaveNow: "Leave", stay: "Stay",
  seal: (seal: string) => `Deal fingerprint: ${seal}.`, genuine: "Deal verified: these are the hands that were dealt.",
  forged: "Verification failed: these are not the hands that were dealt.",
};

export const thai: typeof english = {
  people: "เล่นออนไลน์", tables: "โต๊ะที่รอผู้เล่น", join: "เข้าร่วม", waitPeople: "กำลังรอผู้เล่น", free: "ว่าง", sitHere: "นั่งที่นี่",
  frozenTable: "โต๊ะนี้หยุดชั่วคราว", comeBackLater: "ถ้าคุณมีที่นั่งที่โต๊ะนี้ ให้กลับมาภายหลังด้วยเบราว์เซอร์นี้",
  invite: "ส่งลิงก์นี้ให้เพื่อน", copy: "คัดลอก", copied: "คัดลอกแล้ว", begin: "เริ่ม", bots: "คอมพิวเตอร์จะเล่นแทนที่นั่งว่าง", noTable: "ไม่พบโต๊ะนี้ อาจหมดอายุแล้ว",
  listTable: "แสดงโต๊ะออนไลน์ของฉันให้ทุกคนเข้าร่วมได้", listHelp: "หากไม่เลือก เฉพาะคนที่มีลิงก์เท่านั้นที่เข้าร่วมได้",
  listed: "โต๊ะสาธารณะ ทุกคนในเว็บนี้เข้าร่วมได้", unlisted: "เฉพาะคนที่มีลิงก์เท่านั้นที่เข้าร่วมได้",
  limit: (time) => `มีเวลา ${time} ต่อการตัดสินใจหนึ่งครั้ง จากนั้นคอมพิวเตอร์จะเล่นแทน`,
  reconnecting: "การเชื่อมต่อขาดหาย กำลังลองใหม่…", unanswered: "ส่งแล้ว กำลังรอเซิร์ฟเวอร์", unsent: "ยังไม่ได้ส่ง ยังยกเลิกได้",
  absent: "ไม่อยู่ · คอมพิวเตอร์", away: "คอมพิวเตอร์กำลังเล่นแทนคุณ", iAmBack: "กลับมาแล้ว", soon: "คุณจะได้เล่นเองเมื่อถึงคิวครั้งถัดไป",
  tooLate: "ไม่ทันเวลา คอมพิวเตอร์เล่นแทนคุณแล้ว", standIn: { passed: "คอมพิวเตอร์ผ่านแทนคุณแล้ว", played: "คอมพิวเตอร์เล่นแทนคุณแล้ว" },
  othersAway: (names) => `คอมพิวเตอร์กำลังเล่นแทน ${names}`, hurry: (seconds) => `เหลือ ${seconds} วินาที`,
  seatOf: (name) => `ที่นั่งของ ${name}`, assisted: (name) => `${name} + คอมพิวเตอร์`, takesOver: (name) => `${name} รับช่วงเล่นต่อจากคอมพิวเตอร์`,
  begun: "เกมถัดไปเริ่มแล้ว", watchNext: "ดูเกมถัดไป", backToTable: "กลับไปที่โต๊ะของคุณ",
  leaveMatch: "ออกจากเกมนี้ไหม", leaveHow: "คอมพิวเตอร์จะเล่นแทนจนกว่าคุณจะกลับมา", leaveNow: "ออก", stay: "อยู่ต่อ",
  seal: (seal) => `รหัสตรวจสอบการแจกไพ่: ${seal}`, genuine: "ตรวจสอบแล้ว ไพ่ไม่ถูกเปลี่ยนหลังแจก",
  forged: "ตรวจสอบไม่ผ่าน ไพ่ชุดนี้ไม่ใช่ไพ่ที่แจก",
};
