import { html, nothing } from 'lit';
import { fromArray, fromText } from '../core/bytes.js';
import { pieces } from '../core/escapes.js';
import { size } from '../core/format.js';
import { may, ofKey } from '../core/session.js';
import { MAX_BYTES } from '../core/store.js';
import { formatOf, indented, isJson } from '../values/formats.js';
import { highlighted } from '../values/highlight.js';
import { hider, isSecret, mask } from '../values/mask.js';
import { ask } from '../widgets/dialog.js';
import { Element } from '../widgets/element.js';
import { failure, notice } from '../widgets/states.js';
import { MAX_BINARY_BYTES, draftOf, drafts, valueOf } from './draft.js';
import { save } from './save.js';
/** @import { Bytes } from '../core/bytes.js' */
/** @import { Entry } from '../core/store.js' */

/** The colors are made again at each key. */
const MAX_COLORED_CHARACTERS = 16 * 1024;

/** Edits the value of a key. Sends `done` when it was saved or discarded. */
class Editor extends Element {
  static properties = { key: {}, entry: { attribute: false }, isRevealed: { state: true }, error: { state: true } };

  #draft = draftOf(null);
  /** What the text field begins with. Setting it again at each key would be slow for a large value. */
  #firstText = '';
  #hasInvisible = false;
  #wasHidden = false;

  constructor() {
    super();
    /** @type {Bytes} */
    this.key = '';
    /** @type {Entry | null} the newest version */
    this.entry = null;
    this.isRevealed = false;
    /** @type {unknown} */
    this.error = undefined;
  }

  connectedCallback() {
    super.connectedCallback();
    this.#draft = drafts.get(this.key) ?? draftOf(this.entry);
    this.#firstText = this.#draft.text;
    this.#hasInvisible = pieces(fromText(this.#firstText), true).some(({ isEscape }) => isEscape);
    this.#wasHidden = this.#hasSecret;
    this.isRevealed = !this.#wasHidden;
  }

  get #hasSecret() {
    const { base, text } = this.#draft;
    return [base?.value, fromText(text)].some((value) => value && isSecret(this.key, value));
  }

  /** A draft stays when its user loses a permission. */
  get #maySave() {
    return may('write', ofKey(this.key)) && (!this.#draft.base || may('read', ofKey(this.key)));
  }

  /** @param {Map<string, unknown>} changed */
  updated(changed) {
    this.#align();
    if (!changed.has('isRevealed')) return;
    const field = this.querySelector('textarea');
    field?.setSelectionRange(0, 0);
    field?.focus();
  }

  render() {
    if (!this.isRevealed) return mask(() => (this.isRevealed = true));
    const { base, isBinary, needsFile } = this.#draft;
    const isOutdated = this.#maySave && base?.mod_revision !== this.entry?.mod_revision;
    return html`
      ${isOutdated ? notice('warning', 'This key has changed since you began. You will see both changes before you save.') : nothing}
      ${this.#maySave ? nothing : notice('warning', 'None of your roles may change this key, so you cannot save this edit. It stays until you discard it.')}
      ${needsFile ? notice('info', `This value is binary and larger than ${size(MAX_BINARY_BYTES)}, so only a file can replace it. The tab Value has its download.`) : nothing}
      ${isBinary && !needsFile ? notice('info', html`This value is binary, so <code>\\xNN</code> stands for one byte. Write a backslash as <code>\\x5c</code>.`) : nothing}
      ${this.#hasInvisible ? notice('info', 'This text has invisible characters. The review shows them in the lines that you change.') : nothing}
      ${this.#wasHidden ? hider(() => this.#hide()) : nothing}
      ${needsFile ? nothing : html`<div class="editing">
        ${this.#colors()}
        <textarea class="code" aria-label="Value" dir="ltr" spellcheck="false" .value=${this.#firstText}
          @input=${this.#onInput} @keydown=${this.#onKey} @scroll=${this.#align}></textarea>
      </div>`}
      ${failure(this.error)}
      <div class="toolbar">
        <div class="buttons">
          ${needsFile ? nothing : html`<button class="primary" title="Ctrl+Enter" ?disabled=${!this.#maySave} @click=${this.#review}>Review and save…</button>`}
          <button @click=${this.#discard}>Discard</button>
        </div>
        <div class="buttons">
          ${/^\s*[[{]/.test(this.#firstText) ? html`<button class="plain" @click=${this.#indent}>Indent JSON</button>` : nothing}
          <button class="plain" ?disabled=${!this.#maySave} @click=${() => this.querySelector('input')?.click()}>Use a file…</button>
        </div>
        <input type="file" hidden @change=${this.#upload}>
      </div>`;
  }

  #hide() {
    this.#firstText = this.#draft.text; // for the next text field
    this.isRevealed = false;
  }

  /** A text field has only one color, so a colored copy lies behind it. */
  #colors() {
    const { base, text } = this.#draft;
    if (Math.max(text.length, base?.value.length ?? 0) > MAX_COLORED_CHARACTERS) return nothing;
    const value = fromText(`${text}\n`);
    const format = formatOf(base?.value ?? value);
    if ((format !== 'JSON' && format !== 'YAML') || pieces(value, true).some(({ isEscape }) => isEscape)) return nothing;
    return html`<pre class="code" dir="ltr" inert>${highlighted(value, format)}</pre>`;
  }

  #align() {
    this.querySelector('pre')?.scrollTo(0, this.querySelector('textarea')?.scrollTop ?? 0);
  }

  /** @param {{ target: HTMLTextAreaElement }} event */
  #onInput({ target }) {
    this.#draft.text = target.value;
    drafts.set(this.key, this.#draft);
    this.requestUpdate();
  }

  #indent() {
    const target = /** @type {HTMLTextAreaElement} */ (this.querySelector('textarea'));
    this.error = isJson(target.value) ? undefined : 'This is not valid JSON.';
    if (this.error) return;
    target.value = indented(target.value);
    this.#onInput({ target });
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    this.#review();
  }

  #review() {
    const { base } = this.#draft;
    const value = valueOf(this.#draft);
    const breaksJson = base !== null && isJson(base.value) && !isJson(value);
    return this.#maySave && this.#fits(value.length) && this.#save(value, breaksJson ? 'The value was JSON, and no longer is.' : undefined);
  }

  /** @param {{ target: HTMLInputElement }} event */
  async #upload({ target }) {
    const file = target.files?.[0];
    target.value = '';
    if (file && this.#fits(file.size)) await this.#save(fromArray(new Uint8Array(await file.arrayBuffer())));
  }

  /** @param {number} bytes */
  #fits(bytes) {
    const excess = this.key.length + bytes - MAX_BYTES;
    this.error = excess > 0 ? `The key and its value are ${size(excess)} above the limit of ${size(MAX_BYTES)}.` : undefined;
    return this.error === undefined;
  }

  /** @param {Bytes} value @param {string} [warning] */
  async #save(value, warning) {
    if (await save(this.key, this.#draft.base, value, { isRevealed: this.#hasSecret, warning })) this.#finish();
  }

  async #discard() {
    const isUnchanged = this.#draft.text === draftOf(this.#draft.base).text;
    const mayEnd = isUnchanged || await ask({
      title: 'Discard your edit?',
      body: () => html`<p>It is not saved, so you cannot get it back.</p>`,
      action: () => 'Discard',
      isDangerous: true,
    });
    if (mayEnd) this.#finish();
  }

  #finish() {
    drafts.delete(this.key);
    this.dispatchEvent(new Event('done'));
  }
}

customElements.define('kv-editor', Editor);
