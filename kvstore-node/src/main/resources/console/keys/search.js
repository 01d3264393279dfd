import { html, nothing } from 'lit';
import { get } from '../core/api.js';
import { field, fromText } from '../core/bytes.js';
import { consistency } from '../core/cluster.js';
import { count, plural } from '../core/format.js';
import { link } from '../core/route.js';
import { read } from '../core/store.js';
import { isSecret } from '../values/mask.js';
import { Page } from '../widgets/element.js';
import { excerpt, keyName } from '../widgets/names.js';
import { empty, failure } from '../widgets/states.js';
/** @import { Bytes } from '../core/bytes.js' */

const RESULTS_PER_STEP = 100;

/** What an excerpt has instead of bytes that are not UTF-8. */
const REPLACEMENT = fromText('\ufffd');

/** @typedef {{ key: Bytes, place?: unknown }} Result `place` is for a match in the value */

/**
 * Only the whole value tells whether its excerpt may be shown. A step of the search covers at most some MiB, and so do these reads.
 * @param {{ size: number }} match @param {number} revision @param {AbortSignal} signal @returns {Promise<Result>}
 */
async function resultOf(match, revision, signal) {
  const key = field(match, 'key') ?? '';
  const part = field(match, 'excerpt');
  if (part === undefined) return { key };
  const isWhole = part.length === match.size && !part.includes(REPLACEMENT);
  const value = isWhole ? part : (await read(key, { revision, signal }).catch(() => null))?.value;
  if (value === undefined) return { key, place: 'in the value' };
  return { key, place: isSecret(key, value) ? 'in a secret' : excerpt(part) };
}

/** The keys that match the parameter `q`. The node scans in bounded steps, and this asks for one after the other. */
class Search extends Page {
  /** @type {Result[]} */
  #results = [];
  #examined = 0;
  #isSearching = false;
  #left = new AbortController();
  /** @type {string | undefined} */
  #cursor;
  /** @type {unknown} */
  #error;

  connectedCallback() {
    super.connectedCallback();
    this.#search();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#left.abort();
  }

  async #search() {
    const { q, prefix, in: where } = this.params;
    const wanted = this.#results.length + RESULTS_PER_STEP;
    this.#isSearching = true;
    this.#error = undefined;
    try {
      do {
        this.requestUpdate();
        const query = { q, prefix, in: where, ignore_case: true, limit: RESULTS_PER_STEP, cursor: this.#cursor, consistency: consistency() };
        /** @type {{ revision: string, examined: number, items: { size: number }[], cursor?: string }} */
        const page = await get('search', query, this.#left.signal);
        this.#results.push(...await Promise.all(page.items.map((match) => resultOf(match, Number(page.revision), this.#left.signal))));
        this.#examined += Number(page.examined);
        this.#cursor = page.cursor;
      } while (this.#cursor && this.#results.length < wanted);
    } catch (error) {
      this.#error = error;
    }
    this.#isSearching = false;
    this.requestUpdate();
  }

  render() {
    const isComplete = !this.#isSearching && !this.#cursor && !this.#error;
    const { prefix, in: where } = this.params;
    const hint = `No key ${where ? 'or value ' : ''}${prefix ? 'below this prefix ' : ''}contains this text.${where ? '' : ' You can search in the values too.'}`;
    return html`${prefix ? html`<p class="muted" id="scope">This searches only below ${keyName(prefix)}.
        <a href=${link('keys', { ...this.params, prefix: undefined })}>Search all keys</a></p>` : nothing}
      <div class="viewport results">
        ${this.#results.map(({ key, place }) => html`<a href=${link('keys', { ...this.params, key, tab: undefined })} aria-current=${key === this.params.key}>
          ${keyName(key)} ${place ? html`<span class="muted">${place}</span>` : nothing}
        </a>`)}
        ${isComplete && this.#results.length === 0 ? empty('Nothing found', hint) : failure(this.#error)}
      </div>
      <footer class="muted" role="status">
        ${this.#isSearching ? 'Searching…' : ''} ${count(this.#results.length)} found in ${plural(this.#examined, 'key')}
        ${isComplete || this.#isSearching ? nothing : html`<button class="plain" @click=${this.#search}>Continue</button>`}
      </footer>`;
  }
}

customElements.define('kv-search', Search);
