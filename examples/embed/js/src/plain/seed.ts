// The random numbers of a deal, as package internal/seed and Go's math/rand/v2 derive them from a seed.

const CHANCE = -2;

/** Returns the key of a seed as eight words: two 128-bit FNV-1a hashes of its UTF-8, in big-endian byte order. */
function keyOf(seed: string): number[] {
  const key = new DataView(new ArrayBuffer(32));
  for (const [half, prefix] of ["a", "b"].entries()) {
    let hash = 0x6c62272e07bb014262b821756295c58dn;
    for (const byte of encodeURIComponent(prefix + seed).match(/%..|./g) ?? []) {
      hash ^= BigInt(byte.length > 1 ? `0x${byte.slice(1)}` : byte.charCodeAt(0));
      hash = BigInt.asUintN(128, hash * ((1n << 88n) + 0x13bn));
    }
    for (let word = 0; word < 4; word++) key.setUint32(16 * half + 4 * word, Number((hash >> BigInt(96 - 32 * word)) & 0xffffffffn));
  }
  return Array.from({ length: 8 }, (_, word) => key.getUint32(4 * word, true));
}

/** Returns a ChaCha8 block as Go's generator has it, which adds only the key to the permuted words. */
function block(key: number[], counter: number): number[] {
  const x = [0x61707865, 0x3320646e, 0x79622d32, 0x6b206574, ...key, counter, 0, 0, 0];
  const mix = (a: number, b: number, c: number, shift: number) => {
    x[a] = ((x[a] ?? 0) + (x[b] ?? 0)) | 0;
    const value = (x[c] ?? 0) ^ (x[a] ?? 0);
    x[c] = (value << shift) | (value >>> (32 - shift));
  };
  for (let round = 0; round < 8; round++) {
    const diagonal = round % 2;
    for (let a = 0; a < 4; a++) {
      const [b, c, d] = [4 + ((a + diagonal) % 4), 8 + ((a + 2 * diagonal) % 4), 12 + ((a + 3 * diagonal) % 4)];
      mix(a, b, d, 16);
      mix(c, d, b, 12);
      mix(a, b, d, 8);
      mix(c, d, b, 7);
    }
  }
  return x.map((word, i) => (word + (key[i - 4] ?? 0)) >>> 0);
}

/** Returns IntN for the deal of a round. A deal draws too few numbers for the generator to change its key. */
export function dealer(seed: string, round: number): (n: number) => number {
  const key = keyOf(seed).map((word, i) => word ^ ([CHANCE, -1, round][i] ?? 0));
  let words: number[] = [];
  let counter = 0;
  const next = () => {
    if (words.length === 0) {
      const blocks = [0, 1, 2, 3].map(() => block(key, counter++));
      words = Array.from({ length: 64 }, (_, i) => blocks[i % 4]?.[i >> 2] ?? 0);
    }
    const [low = 0, high = 0] = words.splice(0, 2);
    return (BigInt(high) << 32n) | BigInt(low);
  };
  return (n) => {
    const size = BigInt(n);
    if ((n & (n - 1)) === 0) return Number(next() & (size - 1n));
    for (;;) {
      const product = next() * size;
      if (BigInt.asUintN(64, product) >= (1n << 64n) % size) return Number(product >> 64n);
    }
  };
}
