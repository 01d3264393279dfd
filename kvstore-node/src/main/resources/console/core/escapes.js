// Makes every byte visible. Control characters, marks that change the direction of text, bytes that are not UTF-8, unusual
// spaces, and spaces at the ends could otherwise make two keys look alike.
import { fromText, hex, toText } from './bytes.js';
/** @import { Bytes } from './bytes.js' */

/** A run of ASCII, one character of UTF-8, or in the group a byte that is neither. */
const UNIT = /[^\x80-\xff]+|[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|([^])/g;
const HIDDEN = /((?! )[\p{Cc}\p{Cf}\p{Z}]|^ | $)/u;
const HIDDEN_IN_LINES = /((?![\n\t])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}])/u;

/** @typedef {{ text: string, isEscape: boolean }} Piece */

/** @param {Bytes} bytes */
const escaped = (bytes) => bytes.replace(/[^]/g, (byte) => `\\x${hex(byte)}`);

/**
 * Splits bytes into text and escapes such as `\x00`.
 * @param {Bytes} bytes @param {boolean} [hasLines] whether line feeds and tabs are text @returns {Piece[]}
 */
export function pieces(bytes, hasLines = false) {
  /** @type {Piece[]} */
  const all = [];
  /** @param {string} text @param {boolean} isEscape */
  const add = (text, isEscape) => {
    const last = all.at(-1);
    if (last?.isEscape === isEscape) last.text += text;
    else if (text) all.push({ text, isEscape });
  };
  for (const [unit, stray] of toText(bytes) === undefined ? bytes.matchAll(UNIT) : [[bytes]]) {
    const text = stray ? undefined : toText(unit);
    if (text === undefined) add(escaped(unit), true);
    text?.split(hasLines ? HIDDEN_IN_LINES : HIDDEN)
      .forEach((part, i) => (i % 2 ? add(escaped(fromText(part)), true) : add(part, false)));
  }
  return all;
}

/** Returns the bytes as a user types them. `fromTyped` reverses it. @param {Bytes} bytes */
export function typed(bytes, hasLines = false) {
  return pieces(bytes, hasLines)
    .map(({ text, isEscape }) => (isEscape ? text : text.replace(/\\(?=x[0-9a-fA-F]{2})/g, '\\x5c')))
    .join('');
}

/** Reads what a user has typed: `\xNN` is one byte, and all else is text. @param {string} text @returns {Bytes} */
export function fromTyped(text) {
  return fromText(text).replace(/\\x([0-9a-fA-F]{2})/g, (_, digits) => String.fromCharCode(parseInt(digits, 16)));
}
