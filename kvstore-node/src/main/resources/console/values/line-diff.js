import { diffArrays } from 'diff/lib/diff/array.js';

/** @typedef {{ sign: ' ' | '-' | '+', text: string }} Line */

/** The time of a comparison grows with the square of the lines that were removed or added. The page waits for it. */
const LIMITS = { maxEditLength: 2000, timeout: 5000 };

/** @param {Line['sign']} sign @param {string[]} texts @returns {Line[]} */
const marked = (sign, texts) => texts.map((text) => ({ sign, text }));

/**
 * Returns the lines of both texts, marked as kept, removed or added. Beyond the limits, the result `isCoarse`: all lines
 * from the first to the last difference count as replaced.
 * @param {string[]} a @param {string[]} b
 */
export function lineDiff(a, b) {
  const shorter = Math.min(a.length, b.length);
  let head = 0;
  let tail = 0;
  while (head < shorter && a[head] === b[head]) head++;
  while (head + tail < shorter && a[a.length - 1 - tail] === b[b.length - 1 - tail]) tail++;
  const [before, after] = [a, b].map((lines) => lines.slice(head, lines.length - tail));
  const known = new Set(before);
  const sharesLines = after.some((line) => known.has(line));
  const runs = sharesLines ? diffArrays(before, after, LIMITS) : undefined;
  const middle = runs?.flatMap(({ added, removed, value }) => marked(added ? '+' : removed ? '-' : ' ', value))
    ?? [...marked('-', before), ...marked('+', after)];
  return { lines: [...marked(' ', a.slice(0, head)), ...middle, ...marked(' ', a.slice(a.length - tail))], isCoarse: sharesLines && !runs };
}

/** Returns what replaces which lines of the base. @param {string[]} base @param {string} text */
function edits(base, text) {
  /** @type {{ from: number, to: number, lines: string[] }[]} */
  const all = [];
  let at = 0;
  for (const line of lineDiff(base, text.split('\n')).lines) {
    if (line.sign !== ' ' && all.at(-1)?.to !== at) all.push({ from: at, to: at, lines: [] });
    if (line.sign === '+') all[all.length - 1].lines.push(line.text);
    else at++;
    if (line.sign === '-') all[all.length - 1].to = at;
  }
  return all;
}

/**
 * Returns a text with the changes of both, or undefined if they overlap or their order is unclear.
 * @param {string} original @param {string} mine @param {string} theirs
 */
export function merged(original, mine, theirs) {
  const base = original.split('\n');
  const all = [...edits(base, mine), ...edits(base, theirs)].sort((a, b) => a.from - b.from);
  const parts = [];
  for (const [i, edit] of all.entries()) {
    const last = all[i - 1];
    if (JSON.stringify(last) === JSON.stringify(edit)) continue;
    if (last && (edit.from < last.to || edit.from === last.from || (edit.to === last.to))) return undefined;
    parts.push(base.slice(last?.to ?? 0, edit.from), edit.lines);
  }
  return [...parts, base.slice(all.at(-1)?.to ?? 0)].flat().join('\n');
}
