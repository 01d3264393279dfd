import { html, nothing } from 'lit';
import { fromText, toArray, toText } from '../core/bytes.js';
import { typed } from '../core/escapes.js';
import { size } from '../core/format.js';
import { Element } from '../widgets/element.js';
import { name } from '../widgets/names.js';
import { empty, failure, loading } from '../widgets/states.js';
import { toast } from '../widgets/toast.js';
import { Decoded } from './decoded.js';
import { formatOf, hasCrlf, hexDump, readable } from './formats.js';
import { highlighted } from './highlight.js';
import { hider, isSecret, mask } from './mask.js';
/** @import { Bytes } from '../core/bytes.js' */
/** @import { Item } from './decoded.js' */

/** So much is shown at first, and each step doubles it. */
const FIRST_BYTES = 32 * 1024;

/** More than this is shown without colors, which need an element for each token. */
const MAX_COLORED_BYTES = 128 * 1024;

/** @param {Item} item */
function title({ kind, namespace, name: own = '', api_version = '' }) {
  return kind ? html`<p class="object"><span class="badge accent">${name(kind)}</span>
    <strong>${name(namespace ? `${namespace}/${own}` : own)}</strong> <span class="muted">${name(api_version)}</span></p>` : nothing;
}

/** A value: formatted, as it is stored, or hexadecimal. */
class ValueView extends Element {
  static properties = { key: {}, value: {}, mode: { state: true }, limit: { state: true }, isRevealed: { state: true } };

  #decoded = new Decoded(this);

  constructor() {
    super();
    /** @type {Bytes} */
    this.key = '';
    /** @type {Bytes} */
    this.value = '';
    this.mode = '';
    this.limit = FIRST_BYTES;
    this.isRevealed = false;
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('value') || changed.has('isRevealed')) this.#decoded.load([this.value], this.isRevealed);
  }

  render() {
    if (this.value === '') return empty('The value is empty');
    if (!this.#decoded.items) return loading();
    const [item = {}] = this.#decoded.items;
    const isHidden = !this.isRevealed && isSecret(this.key, this.value, item);
    return html`${title(item)} ${failure(this.#decoded.error)}
      ${isHidden || item.hidden ? mask(() => (this.isRevealed = true)) : nothing}
      ${this.isRevealed ? hider(() => (this.isRevealed = false)) : nothing}
      ${isHidden ? nothing : this.#content(item)}`;
  }

  /** @param {Item} item */
  #content({ yaml, hidden }) {
    const format = formatOf(this.value);
    const stored = { Text: ['Text', 'Hex'], YAML: ['YAML', 'Hex'], JSON: ['JSON', 'Text', 'Hex'], Binary: ['Hex', 'Text'] }[format];
    const modes = yaml ? ['YAML', ...(hidden ? [] : stored.filter((each) => each !== 'YAML'))] : stored;
    const mode = modes.includes(this.mode) ? this.mode : modes[0];
    const decoded = mode === 'YAML' ? yaml : undefined;
    const shownAs = decoded ? 'YAML' : mode === format ? format : 'Text';
    const isCrlf = !decoded && mode !== 'Hex' && hasCrlf(this.value);
    const whole = decoded ? fromText(decoded) : readable(isCrlf ? this.value.replaceAll('\r', '') : this.value, shownAs);
    let end = this.limit;
    while (mode !== 'Hex' && end < this.limit + 3 && /[\x80-\xbf]/.test(whole.charAt(end))) end++;
    const part = whole.slice(0, end);
    const content = mode === 'Hex' ? hexDump(part) : highlighted(part, part.length > MAX_COLORED_BYTES ? 'Text' : shownAs);
    return html`<div class="toolbar">
        <div class="segments" role="group" aria-label="Format">
          ${modes.map((each) => html`<button aria-pressed=${each === mode} @click=${() => (this.mode = each)}>${each}</button>`)}
        </div>
        <div class="buttons">
          ${isCrlf ? html`<span class="badge" title="The line endings">CRLF</span>` : nothing}
          ${format === 'Binary' && !decoded ? nothing : html`<button class="plain" @click=${() => this.#copy(decoded)}>Copy</button>`}
          ${hidden ? nothing : html`<button class="plain" @click=${this.#download}>Download</button>`}
        </div>
      </div>
      <pre class="code ${mode === 'Hex' ? 'hex' : ''}" dir="ltr" tabindex="0" aria-label="Value">${content}</pre>
      ${whole.length > end ? html`<button @click=${() => (this.limit *= 2)}>Show more (${size(whole.length - end)} left)</button>` : nothing}`;
  }

  /** A page that came over plain HTTP has no `navigator.clipboard`. @param {string} [decoded] */
  #copy(decoded) {
    /** @param {ClipboardEvent} event */
    const fill = (event) => {
      event.clipboardData?.setData('text/plain', decoded ?? toText(this.value) ?? '');
      event.preventDefault();
    };
    document.addEventListener('copy', fill);
    toast(document.execCommand('copy') ? 'Copied the value.' : 'The browser did not allow the copy.');
    document.removeEventListener('copy', fill);
  }

  #download() {
    const anchor = document.createElement('a');
    anchor.href = URL.createObjectURL(new Blob([toArray(this.value)], { type: 'application/octet-stream' }));
    anchor.download = typed(this.key.slice(this.key.lastIndexOf('/') + 1)) || 'value';
    anchor.click();
    URL.revokeObjectURL(anchor.href);
  }
}

customElements.define('kv-value', ValueView);
