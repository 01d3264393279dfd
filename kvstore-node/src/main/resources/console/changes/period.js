import { html, nothing } from 'lit';
import { get, hasCode } from '../core/api.js';
import { field, fromText } from '../core/bytes.js';
import { count, time } from '../core/format.js';
import { link } from '../core/route.js';
import { may, ofPrefix, session } from '../core/session.js';
import { STYLES } from '../values/version.js';
import { Element } from '../widgets/element.js';
import { keyName, name } from '../widgets/names.js';
import { empty, failure, loading, notice } from '../widgets/states.js';
import { table } from '../widgets/table.js';
import { inspect } from './change.js';
/** @import { Query } from '../core/api.js' */
/** @import { Bytes } from '../core/bytes.js' */
/** @import { Origin } from '../core/versions.js' */

const PAGE_ROWS = 100;

/** The node lists writes too, so a search for deletions takes larger pages. */
const SEARCHED_ROWS = 1000;

/** @typedef {Origin & { type: 'put' | 'delete' }} Item also `key` */
/** @typedef {{ puts: number, deletes: number, first: Origin, last: Origin }} Tally the changes of one author */

/** @param {Origin} origin */
function authorOf({ user, lease_expired }) {
  if (user) return name(user);
  const hidesUsers = session.me?.auth_enabled && !session.me.administrator;
  return html`<span class="muted">${lease_expired ? 'expiry of a lease' : hidesUsers ? 'others or unknown' : 'unknown'}</span>`;
}

/** @param {Tally} tally */
const revisionsOf = ({ first, last }) => (first.revision === last.revision ? first.revision : `${first.revision}..${last.revision}`);

/** The changes of a prefix in a period, the oldest first, and their sum by author. It reaches as far back as undo does. */
class Period extends Element {
  static properties = { path: {}, since: {}, until: {}, author: {}, onlyDeleted: { type: Boolean } };

  #left = new AbortController();
  /** @type {Query | undefined} names the period by its revisions, because a point such as `-1h` moves */
  #period;
  /** @type {Tally[] | undefined} set when the sum is complete, the busiest author first */
  #tallies;
  /** @type {{ items: Item[], isFirst: boolean, cursor?: string } | undefined} missing while it loads */
  #page;
  /** @type {unknown} */
  #error;

  constructor() {
    super();
    /** @type {Bytes} */
    this.path = '';
    /** @type {string | undefined} */
    this.since = undefined;
    /** @type {string | undefined} */
    this.until = undefined;
    /** @type {Bytes | undefined} */
    this.author = undefined;
    this.onlyDeleted = false;
  }

  connectedCallback() {
    super.connectedCallback();
    this.#show(this.#sum().then(() => this.#list()));
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#left.abort();
  }

  /** @param {Promise<void>} work */
  #show(work) {
    work.catch((error) => (this.#error = error)).finally(() => this.requestUpdate());
  }

  async #sum() {
    const scope = { prefix: this.path, author: this.author };
    let page = await get('changes', { ...scope, from: this.since, to: this.until, by_author: true }, this.#left.signal);
    this.#period = { ...scope, from: page.from_revision, to: page.revision };
    /** @type {Map<string | boolean | undefined, Tally>} */
    const all = new Map();
    for (;;) {
      for (const { puts, deletes, first, last } of /** @type {Tally[]} */ (page.authors)) {
        const author = first.user ?? first.lease_expired;
        const earlier = all.get(author) ?? { puts: 0, deletes: 0, first };
        all.set(author, { puts: earlier.puts + puts, deletes: earlier.deletes + deletes, first: earlier.first, last });
      }
      if (!page.cursor) break;
      page = await get('changes', { cursor: page.cursor, by_author: true }, this.#left.signal);
    }
    this.#tallies = [...all.values()].sort((a, b) => b.puts + b.deletes - a.puts - a.deletes);
  }

  /** @param {string} [start] a cursor */
  async #list(start) {
    this.#page = undefined;
    this.requestUpdate();
    /** @type {Item[]} */
    const items = [];
    let cursor = start;
    let hasMore = this.#tallies?.some(({ deletes }) => deletes > 0 || !this.onlyDeleted);
    while (hasMore && items.length < PAGE_ROWS) {
      const limit = this.onlyDeleted ? SEARCHED_ROWS : PAGE_ROWS - items.length;
      /** @type {{ items: Item[], cursor?: string }} */
      const page = await get('changes', { ...(cursor ? { cursor } : this.#period), limit }, this.#left.signal);
      items.push(...page.items.filter(({ type }) => type === 'delete' || !this.onlyDeleted));
      cursor = page.cursor;
      hasMore = Boolean(cursor);
    }
    this.#page = { items, isFirst: !start, cursor };
  }

  render() {
    if (hasCode(this.#error, 'compacted')) {
      return html`${failure(this.#error)} ${notice('info', 'Leave "Since" empty to begin with the oldest change that the cluster has.')}`;
    }
    if (this.#error) return failure(this.#error);
    if (!this.#tallies) return loading();
    const period = `after revision ${this.#period?.from}, up to revision ${this.#period?.to}`;
    if (this.#tallies.length === 0) return empty('No changes', `None matches the form ${period}.`);
    return html`<div class="viewport">
      <h3>By author <span class="muted">${period}</span></h3>
      <div id="authors">${table(this.#tallies, [
        ['Author', ({ first }) => authorOf(first)],
        ['Writes', ({ puts }) => count(puts), 'number'],
        ['Deletions', ({ deletes }) => count(deletes), 'number'],
        ['First', ({ first }) => time(first.time)],
        ['Last', ({ last }) => time(last.time)],
        ['Revisions', revisionsOf, 'wide'],
        ['', (tally) => this.#undo(tally), 'actions'],
      ])}</div>
      <h3>${this.onlyDeleted ? 'Deletions' : 'Changes'} <span class="muted">the oldest first</span></h3>
      <div id="listed">${this.#rows()}</div>
    </div>`;
  }

  /** @param {Tally} tally */
  #undo(tally) {
    const { user, lease_expired } = tally.first;
    // Without a name, only the range selects the changes, so it must not contain those of another row.
    if (lease_expired || (!user && this.#tallies?.length !== 1)) return nothing;
    const plan = link('changes', { view: 'revert', prefix: this.path, undo: revisionsOf(tally), author: user && fromText(user) });
    return html`<a href=${plan}>${may('write', ofPrefix(this.path)) ? 'Undo…' : 'Compare…'}</a>`;
  }

  #rows() {
    if (!this.#page) return loading();
    const { items, isFirst, cursor } = this.#page;
    /** @param {Item} item */
    const opener = (item) => {
      const key = field(item, 'key') ?? '';
      return html`<button class="plain" @click=${() => inspect(key, { number: Number(item.revision), folder: this.path }, this.path)}>${keyName(key)}</button>`;
    };
    return html`
      ${items.length === 0 ? html`<p class="muted">There are ${isFirst ? 'none' : 'no more'}.</p>` : table(items, [
        ['Time', (item) => time(item.time)],
        ['Revision', (item) => item.revision],
        ['Author', authorOf],
        ['Change', ({ type }) => (type === 'delete' ? html`<span class="badge ${STYLES.deleted}">deleted</span>` : html`<span class="badge ${STYLES.changed}">written</span>`)],
        ['Key', opener, 'wide'],
      ])}
      <div class="buttons">
        ${isFirst ? nothing : html`<button @click=${() => this.#show(this.#list())}>Oldest</button>`}
        ${cursor ? html`<button @click=${() => this.#show(this.#list(cursor))}>Later</button>` : nothing}
      </div>`;
  }
}

customElements.define('kv-period', Period);
