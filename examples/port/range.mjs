// The range coder of the binary form, as specified in package cards/compact. A choice is an interval [from, to) out of
// a total. All values stay below 2^53, so they are exact, but they are too large for bitwise operators.

const fullWidth = 2 ** 32;
const minWidth = 2 ** 24;

export class RangeEncoder {
  /** @type {number[]} The base-256 digits above low, before carries. */
  #digits = [];
  #low = 0;
  #width = fullWidth;

  /**
   * @param {number} from
   * @param {number} to
   * @param {number} total
   */
  write(from, to, total) {
    const unit = Math.floor(this.#width / total);
    this.#low += unit * from;
    for (this.#width = unit * (to - from); this.#width < minWidth; this.#width *= 256) {
      this.#digits.push(Math.floor(this.#low / minWidth));
      this.#low = (this.#low % minWidth) * 256;
    }
  }

  bytes() {
    const digits = [...this.#digits, Math.ceil(this.#low / minWidth)];
    for (let i = digits.length - 1; i > 0; i--) digits[i - 1] += digits[i] >> 8;
    return Uint8Array.from(digits);
  }
}

export class RangeDecoder {
  #data;
  #next = 0;
  #offset = 0; // the encoded value minus the encoder's low
  #width = fullWidth;

  /** @param {Uint8Array} data */
  constructor(data) {
    this.#data = data;
    while (this.#next < 4) this.#shift();
  }

  /** The number of bytes that the encoder writes for the choices consumed so far. */
  get size() {
    return this.#next - 3;
  }

  /**
   * Returns a value within the next interval. It is less than total unless the data is invalid.
   * @param {number} total
   */
  peek(total) {
    return Math.floor(this.#offset / Math.floor(this.#width / total));
  }

  /**
   * @param {number} from
   * @param {number} to
   * @param {number} total
   */
  consume(from, to, total) {
    const unit = Math.floor(this.#width / total);
    this.#offset -= unit * from;
    for (this.#width = unit * (to - from); this.#width < minWidth; this.#width *= 256) this.#shift();
  }

  #shift() {
    this.#offset = this.#offset * 256 + (this.#data[this.#next++] ?? 0);
  }
}
