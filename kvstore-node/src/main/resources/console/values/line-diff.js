/** @typedef {{ sign: ' ' | '-' | '+', text: string }} Line */

/** Limits time and memory. Beyond it, all lines between the first and the last difference count as replaced. */
const MAX_CELLS = 4_000_000;

/** @param {Line['sign']} sign @param {string[]} texts @returns {Line[]} */
const marked = (sign, texts) => texts.map((text) => ({ sign, text }));

/** Returns the lines of both texts, marked as kept, removed or added. @param {string[]} a @param {string[]} b */
export function lineDiff(a, b) {
  const shorter = Math.min(a.length, b.length);
  let head = 0;
  let tail = 0;
  while (head < shorter && a[head] === b[head]) head++;
  while (head + tail < shorter && a[a.length - 1 - tail] === b[b.length - 1 - tail]) tail++;
  const middle = aligned(a.slice(head, a.length - tail), b.slice(head, b.length - tail));
  return [...marked(' ', a.slice(0, head)), ...middle, ...marked(' ', a.slice(a.length - tail))];
}

/** Returns what replaces which lines of the base. @param {string[]} base @param {string} text */
function edits(base, text) {
  /** @type {{ from: number, to: number, lines: string[] }[]} */
  const all = [];
  let at = 0;
  for (const line of lineDiff(base, text.split('\n'))) {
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

/** Keeps the longest common subsequence. @param {string[]} a @param {string[]} b @returns {Line[]} */
function aligned(a, b) {
  const width = b.length + 1;
  if ((a.length + 1) * width > MAX_CELLS) return [...marked('-', a), ...marked('+', b)];
  const common = new Uint16Array((a.length + 1) * width);
  for (let i = a.length - 1; i >= 0; i--) {
    for (let j = b.length - 1, at = i * width + j; j >= 0; j--, at--) {
      common[at] = a[i] === b[j] ? common[at + width + 1] + 1 : Math.max(common[at + width], common[at + 1]);
    }
  }
  /** @type {Line[]} */
  const lines = [];
  for (let i = 0, j = 0; i < a.length || j < b.length;) {
    if (a[i] === b[j]) {
      lines.push({ sign: ' ', text: a[i++] });
      j++;
    } else if (j === b.length || (i < a.length && common[(i + 1) * width + j] >= common[i * width + j + 1])) {
      lines.push({ sign: '-', text: a[i++] });
    } else {
      lines.push({ sign: '+', text: b[j++] });
    }
  }
  return lines;
}
