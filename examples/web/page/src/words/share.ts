// What the page says about links.

export const english = {
  share: "Share", copyLink: "Copy this link", linkNewer: "This link needs a newer version of the game. Reload the page while you are online.",
  linkBroken: "This link is incomplete. Ask for it again, and copy all of it.",
};

export const thai: typeof english = {
  share: "แชร์", copyLink: "คัดลอกลิงก์นี้", linkNewer: "ลิงก์นี้ต้องใช้เกมเวอร์ชันใหม่กว่า โหลดหน้านี้ใหม่ขณะต่ออินเทอร์เน็ต",
  linkBroken: "ลิงก์นี้ไม่ครบ ขอลิงก์ใหม่แล้วคัดลอกให้หมด",
};
