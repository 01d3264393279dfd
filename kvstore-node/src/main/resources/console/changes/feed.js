import { html, nothing } from 'lit';
import { field } from '../core/bytes.js';
import { count, plural, time } from '../core/format.js';
import { link } from '../core/route.js';
import { watch } from '../core/watch.js';
import { STYLES } from '../values/version.js';
import { Element } from '../widgets/element.js';
import { excerpt, keyName } from '../widgets/names.js';
import { empty, failure, loading, notice } from '../widgets/states.js';
import { Viewport } from '../widgets/viewport.js';
import { changeOf, inspect, revisionOf } from './change.js';
import { startOf } from './start.js';
/** @import { Bytes } from '../core/bytes.js' */
/** @import { RevisionJson } from '../core/watch.js' */
/** @import { Change } from './change.js' */

const MAX_ROWS = 2000;
const MAX_LEASED = 20_000;
const RENDER_MILLIS = 250;

/** The changes of a prefix as they happen, newest first. The list stands still while it is scrolled or paused. */
class Feed extends Element {
  static properties = { path: {}, onlyDeleted: { type: Boolean }, isPaused: { state: true } };

  #viewport = new Viewport(this);
  #left = new AbortController();
  /** @type {Change[]} oldest first */
  #received = [];
  /** @type {Change[]} newest first */
  #shown = [];
  #total = 0;
  #totalShown = 0;
  /** The feed has all changes from this revision on. */
  #first = 0;
  #oldest = 0;
  #timer = 0;
  #hasGap = false;
  /** @type {Set<Bytes>} the keys that were seen with a lease, which their deletion does not tell */
  #leased = new Set();
  /** @type {{ error?: unknown } | undefined} */
  #connection;

  constructor() {
    super();
    /** @type {Bytes} */
    this.path = '';
    this.onlyDeleted = false;
    this.isPaused = false;
  }

  connectedCallback() {
    super.connectedCallback();
    this.#follow(false);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#left.abort();
  }

  /** @param {boolean} readsAll whether to begin at the last compaction */
  async #follow(readsAll) {
    this.#left.abort();
    this.#left = new AbortController();
    this.#received = [];
    this.#total = 0;
    this.#totalShown = -1;
    this.#hasGap = false;
    const { signal } = this.#left;
    const { oldest, first, searched } = await startOf(this.path, this.onlyDeleted, signal);
    if (signal.aborted) return;
    this.#oldest = oldest;
    this.#first = readsAll ? oldest : searched;
    watch(this.path, readsAll ? oldest : first, {
      onRevision: (json) => this.#add(json),
      onState: (error) => {
        this.#connection = { error };
        this.#renderSoon();
      },
      onGap: () => (this.#hasGap = true),
    }, signal);
  }

  /** @param {RevisionJson} json */
  #add(json) {
    const leased = new Set(json.changes.filter((change) => this.#hasLease(change)));
    const wanted = this.onlyDeleted ? json.changes.filter(({ type }) => type === 'delete') : json.changes;
    if (wanted.length === 0) return;
    const revision = revisionOf(json);
    this.#total += wanted.length;
    this.#received.push(...wanted.slice(-MAX_ROWS).map((change) => ({ ...changeOf(revision, change), isLeased: leased.has(change) })));
    if (this.#received.length > 2 * MAX_ROWS) this.#received = this.#received.slice(-MAX_ROWS);
    this.#renderSoon();
  }

  /** @param {import('../core/watch.js').ChangeJson} change */
  #hasLease(change) {
    const key = field(change, 'key') ?? '';
    const hadLease = this.#leased.delete(key);
    if (change.lease && this.#leased.size < MAX_LEASED) this.#leased.add(key);
    return change.type === 'delete' ? hadLease : Boolean(change.lease);
  }

  #renderSoon() {
    if (this.#timer) return;
    this.#timer = setTimeout(() => {
      this.#timer = 0;
      this.requestUpdate();
    }, RENDER_MILLIS);
  }

  willUpdate() {
    const standsStill = this.#totalShown >= 0 && (this.isPaused || this.#viewport.isScrolled);
    if (standsStill || this.#totalShown === this.#total) return;
    this.#shown = this.#received.slice(-MAX_ROWS).reverse();
    this.#totalShown = this.#total;
  }

  render() {
    if (!this.#connection) return loading();
    const { error } = this.#connection;
    const waiting = this.#total - this.#totalShown;
    const state = error ? 'Reconnecting…' : waiting > 0 ? `${count(waiting)} new` : this.isPaused ? 'Paused' : 'Live';
    return html`
      ${failure(error)}
      ${this.#hasGap ? notice('warning', 'Some changes are missing: they were compacted before they were read, or were too large.') : nothing}
      <div class="change heading" aria-hidden="true"><span>Time</span><span>Revision</span><span>Change</span><span>Key</span><span>Value</span></div>
      <div class="viewport" role="group" aria-label="Changes">
        ${this.#shown.length ? this.#viewport.render(this.#shown, (change) => change, (change) => this.#row(change))
          : empty(`No ${this.onlyDeleted ? 'deletions' : 'changes'} since revision ${this.#first}`, 'New ones appear here as they happen. The tab Period reaches further back.')}
      </div>
      <footer>
        <span><span class="dot ${error ? 'degraded' : this.isPaused ? '' : 'ok'}"></span>${state}</span>
        <span class="muted" id="received">${plural(this.#total, 'change')} since revision ${this.#first}${this.#total > MAX_ROWS ? `; the newest ${count(MAX_ROWS)} are shown` : ''}</span>
        ${this.#first > this.#oldest ? html`<button class="plain" @click=${() => this.#follow(true)}>Read back to the last compaction</button>` : nothing}
        <a href=${link('changes', { view: 'period', prefix: this.path, only_deleted: this.onlyDeleted || undefined })}>Earlier ${this.onlyDeleted ? 'deletions' : 'changes'}</a>
        <button class="plain" @click=${() => (this.isPaused = !this.isPaused)}>${this.isPaused ? 'Resume' : 'Pause'}</button>
      </footer>`;
  }

  /** @param {Change} change */
  #row(change) {
    const { revision, kind, key, preview } = change;
    return html`<button class="change row" @click=${() => inspect(key, revision, this.path)}>
      <span class="muted cut" title=${time(revision.time)}>${time(revision.time)}</span>
      <span class="muted">${revision.number}</span>
      <span><span class="badge ${STYLES[kind]}">${kind}</span></span>
      <span class="cut">${change.isLeased ? html`<span class="badge">lease</span> ` : nothing}${keyName(key)}</span>
      <span class="muted cut">${excerpt(preview)}</span>
    </button>`;
  }
}

customElements.define('kv-feed', Feed);
