import { html, nothing } from 'lit';
import { fromText } from '../core/bytes.js';
import { plural } from '../core/format.js';
import { Element } from '../widgets/element.js';
import { visible } from '../widgets/names.js';
import { failure, loading, notice } from '../widgets/states.js';
import { Decoded, isBinaryObject } from './decoded.js';
import { formatOf, hexDump, readable } from './formats.js';
import { lineDiff } from './line-diff.js';
import { hider, isSecret, mask } from './mask.js';
/** @import { Bytes } from '../core/bytes.js' */
/** @import { Item } from './decoded.js' */
/** @import { Line } from './line-diff.js' */

const CONTEXT_LINES = 3;
const LINES_PER_STEP = 400;

/** A longer line is cut into pieces, so that a change at its end can be seen. It is not cut within a character. */
const PIECE = /[^]{1,500}[\x80-\xbf]{0,3}/g;

/** Returns both values as text. If their layouts hide the difference, it uses the stored bytes. @param {(Bytes | undefined)[]} values */
function comparable(values) {
  const formats = new Set(values.flatMap((value) => (value ? [formatOf(value)] : [])));
  const format = formats.size === 1 ? [...formats][0] : 'Text';
  const texts = values.map((value) => value && (isBinaryObject(value) ? hexDump(value) : readable(value, format)));
  return texts[0] === texts[1] ? values : texts;
}

/** @param {Bytes | undefined} text */
const linesOf = (text) => text?.split('\n').flatMap((line) => line.match(PIECE) ?? ['']) ?? [];

/** Replaces each run of lines that are far from a change by its length. @param {Line[]} lines */
function folded(lines) {
  /** @type {(Line | number)[]} */
  const rows = [];
  lines.forEach((line, i) => {
    const last = rows.at(-1);
    if (lines.slice(Math.max(0, i - CONTEXT_LINES), i + CONTEXT_LINES + 1).some(({ sign }) => sign !== ' ')) rows.push(line);
    else if (typeof last === 'number') rows[rows.length - 1] = last + 1;
    else rows.push(1);
  });
  return rows;
}

/** The difference between two values of a key. A value is undefined where the key does not exist. */
class DiffView extends Element {
  static properties = { key: {}, old: {}, new: {}, isRevealed: { type: Boolean }, limit: { state: true } };

  /** @type {(Line | number)[]} */
  #rows = [];
  #decoded = new Decoded(this);
  /** @type {Item[] | undefined} those of the rows */
  #compared;
  /** Whether the rows are from the YAML of Kubernetes objects. */
  #isYaml = false;
  #isCoarse = false;

  constructor() {
    super();
    /** @type {Bytes} */
    this.key = '';
    /** @type {Bytes | undefined} */
    this.old = undefined;
    /** @type {Bytes | undefined} */
    this.new = undefined;
    this.isRevealed = false;
    this.limit = LINES_PER_STEP;
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    const values = [this.old, this.new];
    if (['old', 'new', 'isRevealed'].some((name) => changed.has(name))) {
      this.#decoded.load(values.filter((value) => value !== undefined), this.isRevealed);
    }
    const { items } = this.#decoded;
    if (!items || items === this.#compared) return;
    this.#compared = items;
    const yaml = values.map((value, i) => value && fromText(items.at(-i)?.yaml?.slice(0, -1) ?? ''));
    this.#isYaml = items.length > 0 && items.every((item) => item.yaml) && yaml[0] !== yaml[1];
    const [a, b] = (this.#isYaml ? yaml : comparable(values)).map(linesOf);
    const { lines, isCoarse } = lineDiff(a, b);
    this.#rows = folded(lines);
    this.#isCoarse = isCoarse;
  }

  render() {
    const { items, error } = this.#decoded;
    if (!items) return loading();
    const withholds = items.some((item) => item.hidden);
    const values = [this.old, this.new].filter((value) => value !== undefined);
    const isHidden = !this.isRevealed
      && ((withholds && !this.#isYaml) || values.some((value, i) => isSecret(this.key, value, this.#isYaml ? items[i] : undefined)));
    return html`${failure(error)} ${isHidden || withholds ? mask(() => (this.isRevealed = true)) : nothing}
      ${this.isRevealed ? hider(() => (this.isRevealed = false)) : nothing}
      ${isHidden ? nothing : this.#lines()}`;
  }

  #lines() {
    if (this.old === this.new) return html`<p class="muted">The value is the same.</p>`;
    const rest = this.#rows.length - this.limit;
    return html`${this.#isCoarse ? notice('info', 'Too many lines differ to compare them one by one, so all lines from the first to the last difference are shown as replaced.') : nothing}
    <div class="code diff" tabindex="0" role="group" aria-label="Difference">
      ${this.#rows.slice(0, this.limit).map((row) => {
        if (typeof row === 'number') return html`<div class="fold">${plural(row, 'unchanged line')}</div>`;
        if (row.sign === ' ') return html`<div>${visible(row.text, true)}</div>`;
        return row.sign === '+' ? html`<ins>${visible(row.text, true)}</ins>` : html`<del>${visible(row.text, true)}</del>`;
      })}
    </div>
    ${rest > 0 ? html`<button type="button" @click=${() => (this.limit += LINES_PER_STEP)}>Show more (${plural(rest, 'line')} left)</button>` : nothing}`;
  }
}

customElements.define('kv-diff', DiffView);

/** @param {Bytes} key @param {Bytes | undefined} before @param {Bytes | undefined} after @param {boolean} [isRevealed] */
export const diff = (key, before, after, isRevealed = false) =>
  html`<kv-diff .key=${key} .old=${before} .new=${after} .isRevealed=${isRevealed}></kv-diff>`;
