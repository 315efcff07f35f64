// Tips about the client itself. Tips that state a rule come from the engine.

export const english = {
  understood: "Got it",
  guide: {
    lead: "Play your weak cards first. To play several of one rank, select each of them.",
    exchange: "The blue cards are new. Give back what you need least.",
    given: "You gave up your best in the exchange. What you got back is marked in blue.",
  },
};

export const thai: typeof english = {
  understood: "เข้าใจแล้ว",
  guide: {
    lead: "ลงไพ่เล็กก่อน ถ้าจะลงอันดับเดียวกันหลายใบ ให้เลือกทีละใบ",
    exchange: "ไพ่สีฟ้าคือไพ่ที่เพิ่งได้มา เลือกคืนใบที่ไม่ต้องการ",
    given: "คุณยกไพ่ที่ดีที่สุดให้ไปตอนแลกไพ่ และได้ไพ่สีฟ้ามาแทน",
  },
};
