// The program as text inside the page: five characters for four bytes, where Base64 would take a third more.

/** The first of 85 consecutive characters, which include neither `"` nor `&`. `<` is written as `~`. */
const ZERO = 40;
const LESS_THAN = 60;
const TILDE = 126;

/**
 * Pads the bytes with zeros to a multiple of four.
 * @param {Uint8Array} bytes
 */
export function toText(bytes) {
  const padded = new Uint8Array(Math.ceil(bytes.length / 4) * 4);
  padded.set(bytes);
  const words = new DataView(padded.buffer);
  const text = new Uint8Array((padded.length / 4) * 5);
  for (let at = 0; at * 4 < padded.length; at++) {
    for (let digit = 4, value = words.getUint32(at * 4); digit >= 0; digit--, value = Math.floor(value / 85)) {
      const code = ZERO + (value % 85);
      text[at * 5 + digit] = code === LESS_THAN ? TILDE : code;
    }
  }
  return new TextDecoder().decode(text);
}

/** @param {string} text */
export function fromText(text) {
  const words = new DataView(new ArrayBuffer((text.length / 5) * 4));
  for (let at = 0; at * 5 < text.length; at++) {
    let value = 0;
    for (let digit = 0; digit < 5; digit++) {
      const code = text.charCodeAt(at * 5 + digit);
      value = value * 85 + (code === TILDE ? LESS_THAN : code) - ZERO;
    }
    words.setUint32(at * 4, value);
  }
  return new Uint8Array(words.buffer);
}
