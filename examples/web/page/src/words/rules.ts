// The rules dialog. The rules themselves come from the engine.

export const english = {
  keys: "Keyboard shortcuts",
  keyList: [["← →", "Move between cards, or step through the history"], ["Enter, Space", "Select a card; press again to play it"], ["Esc", "Clear the selection"], ["P", "Pass"], ["U", "Undo"], ["H", "Hint"],
    ["B", "Open or close the history"], ["?", "Rules and shortcuts"]] as readonly (readonly [string, string])[],
  legend: "V, D and R are jack, queen and king.",
  rulesLoading: "The rules will appear when the game has loaded.",
};

export const thai: typeof english = {
  keys: "ปุ่มลัด",
  keyList: [["← →", "เลื่อนเลือกไพ่ หรือดูย้อนหลังทีละจังหวะ"], ["Enter, Space", "เลือกไพ่ กดอีกครั้งเพื่อลง"], ["Esc", "ยกเลิกการเลือก"], ["P", "ผ่าน"], ["U", "เลิกทำ"], ["H", "คำใบ้"],
    ["B", "เปิดหรือปิดการดูย้อนหลัง"], ["?", "กติกาและปุ่มลัด"]],
  legend: "V D R คือ แจ็ค แหม่ม คิง",
  rulesLoading: "กติกาจะแสดงเมื่อโหลดเกมเสร็จ",
};
