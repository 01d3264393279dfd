// An edit that is not saved, and the way between the bytes of a value and the text of its field.
import { fromText, toText } from '../core/bytes.js';
import { fromTyped, typed } from '../core/escapes.js';
import { session } from '../core/session.js';
import { lineDiff } from '../values/line-diff.js';
/** @import { Bytes } from '../core/bytes.js' */
/** @import { Entry } from '../core/store.js' */

/**
 * @typedef {object} Draft
 * @property {Entry | null} base the version that the user began with
 * @property {string} text without a byte order mark, and with line feeds, because a text field has no other line endings
 * @property {boolean} isBinary only then is `\xNN` a byte
 * @property {boolean} [needsFile] whether the value is too large for a text field, and so has no text
 */

/** A browser needs very long to lay out more escapes than these in a text field. */
export const MAX_BINARY_BYTES = 64 * 1024;

const BOM = '\xef\xbb\xbf';
const LINE_ENDING = /\r\n|\r|\n/g;

/** Control characters, except for those that text files have: white space and the start of a color. */
const NOT_IN_TEXT = /[^\P{Cc}\s\x85]/u;

/** @param {Bytes} value */
const withoutBom = (value) => (value.startsWith(BOM) ? value.slice(BOM.length) : value);

/** @param {Entry | null} base @returns {Draft} */
export function draftOf(base) {
  const value = base?.value ?? '';
  const text = toText(withoutBom(value));
  if (text !== undefined && !NOT_IN_TEXT.test(text.replaceAll('\x1b[', ''))) return { base, isBinary: false, text: text.replace(LINE_ENDING, '\n') };
  const needsFile = value.length > MAX_BINARY_BYTES;
  return { base, isBinary: true, needsFile, text: needsFile ? '' : typed(value, true) };
}

/** @param {Draft} draft @returns {Bytes} */
export function valueOf({ base, text, isBinary }) {
  if (isBinary) return fromTyped(text);
  const old = base?.value ?? '';
  return (old.startsWith(BOM) ? BOM : '') + withEndingsOf(withoutBom(old), fromText(text).split('\n'));
}

/** Joins lines. Each keeps its ending, and a new one gets that of the line that it replaces or follows. @param {Bytes} old @param {Bytes[]} lines */
function withEndingsOf(old, lines) {
  const endings = old.match(LINE_ENDING) ?? ['\n'];
  if (new Set(endings).size === 1) return lines.join(endings[0]);
  /** @type {string[]} */
  const parts = [];
  let passed = 0;
  let replaced = 0;
  for (const { sign, text } of lineDiff(old.split(LINE_ENDING), lines).lines) {
    if (sign !== '+') passed++;
    if (sign === '-') continue;
    replaced = sign === '+' ? Math.min(replaced + 1, passed) : passed;
    parts.push(text, endings[Math.max(0, Math.min(replaced, endings.length) - 1)]);
  }
  return parts.slice(0, -1).join('');
}

/** @type {Map<string, Draft>} by user and key */
const kept = new Map();

/** The second is that of an edit from before the cluster required a login. @param {Bytes} key */
const idsOf = (key) => [session.me?.user, undefined].map((user) => JSON.stringify([user, key]));

/** The user's drafts outlast a visit to another page, a login, and the loss of a role. */
export const drafts = {
  /** @param {Bytes} key */
  get: (key) => idsOf(key).map((id) => kept.get(id)).find(Boolean),
  /** @param {Bytes} key @param {Draft} draft */
  set: (key, draft) => kept.set(idsOf(key)[0], draft),
  /** @param {Bytes} key */
  delete: (key) => idsOf(key).forEach((id) => kept.delete(id)),
};

addEventListener('beforeunload', (event) => kept.size > 0 && event.preventDefault());
