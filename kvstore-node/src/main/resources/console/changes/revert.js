import { html, nothing } from 'lit';
import { get, send } from '../core/api.js';
import { field } from '../core/bytes.js';
import { count, plural } from '../core/format.js';
import { link } from '../core/route.js';
import { may, ofPrefix } from '../core/session.js';
import { entryOf } from '../core/store.js';
import { diff } from '../values/diff-view.js';
import { ask } from '../widgets/dialog.js';
import { Element } from '../widgets/element.js';
import { keyLink, keyName } from '../widgets/names.js';
import { empty, failure, notice } from '../widgets/states.js';
/** @import { Bytes } from '../core/bytes.js' */
/** @import { Entry } from '../core/store.js' */

/** All differences are counted, but only so many are kept to be shown. */
const MAX_SHOWN = 200;
const MAX_SHOWN_BYTES = 32 << 20;

/** What a revert does about each kind of difference. */
const STEPS = {
  deleted: { verb: 'restore', style: 'ok' },
  changed: { verb: 'change back', style: 'accent' },
  created: { verb: 'delete', style: 'critical' },
  leased: { verb: 'skip', style: '' },
};

/** @typedef {{ key: Bytes, step: keyof typeof STEPS, before?: Entry, after?: Entry, isOpen?: boolean }} Difference */

/** Compares a prefix with an earlier point, and writes the old values again. */
class Revert extends Element {
  static properties = { path: {}, point: {} };

  #left = new AbortController();
  /** @type {Difference[]} */
  #shown = [];
  #shownBytes = 0;
  #counts = { deleted: 0, changed: 0, created: 0, leased: 0 };
  /** @type {{ to: string, plan_revision: string } | undefined} set when the comparison is complete */
  #plan;
  /** @type {{ reverted: number, leftCount: number, left: Bytes[], cursor?: string, isDone: boolean } | undefined} */
  #result;
  /** @type {unknown} */
  #error;

  constructor() {
    super();
    /** @type {Bytes} */
    this.path = '';
    this.point = '';
  }

  connectedCallback() {
    super.connectedCallback();
    this.#compare().catch((error) => (this.#error = error)).finally(() => this.requestUpdate());
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#left.abort();
  }

  async #compare() {
    let page = await get('diff', { prefix: this.path, from: this.point }, this.#left.signal);
    const plan = { to: page.from_revision, plan_revision: page.revision };
    for (;;) {
      for (const item of page.items) this.#add(item);
      this.requestUpdate();
      if (!page.cursor) break;
      page = await get('diff', { cursor: page.cursor }, this.#left.signal);
    }
    this.#plan = plan;
  }

  /** @param {{ change: 'created' | 'changed' | 'deleted', before?: Entry, after?: Entry }} json */
  #add(json) {
    const step = json.before?.lease || json.after?.lease ? 'leased' : json.change;
    this.#counts[step]++;
    if (this.#shown.length >= MAX_SHOWN || this.#shownBytes > MAX_SHOWN_BYTES) return;
    const [before, after] = [json.before, json.after].map((entry) => entry && entryOf(entry));
    this.#shownBytes += (before?.value.length ?? 0) + (after?.value.length ?? 0);
    this.#shown.push({ key: field(json, 'key') ?? '', step, before, after });
  }

  get #writes() {
    return this.#counts.deleted + this.#counts.changed + this.#counts.created;
  }

  get #summary() {
    const { deleted, changed, created, leased } = this.#counts;
    return [
      deleted && `restores ${plural(deleted, 'deleted key')}`,
      changed && `changes ${plural(changed, 'value')} back`,
      created && `deletes ${plural(created, 'newer key')}`,
      leased && `skips ${plural(leased, 'key')} with a lease`,
    ].filter(Boolean).join(', ');
  }

  #confirm() {
    return ask({
      title: `Revert ${plural(this.#writes, 'key')}?`,
      body: () => html`<p>This ${this.#summary}${this.path ? html` below ${keyName(this.path)}` : ' in the whole store'}.</p>
        <p class="muted">The old values are written as new revisions, so you can revert this too. A key that has changed since
          the preview stays as it is. A large revert takes several transactions.</p>`,
      action: () => (this.#result ? 'Continue' : 'Revert'),
      isDangerous: this.#counts.created > 0,
      run: () => this.#apply(),
    });
  }

  /** Each request is safe to repeat, so after an error this continues where it was. */
  async #apply() {
    const result = (this.#result ??= { reverted: 0, leftCount: 0, left: [], isDone: false });
    while (!result.isDone) {
      const query = result.cursor ? { cursor: result.cursor } : { prefix: this.path, ...this.#plan };
      /** @type {{ reverted: number, left: object[], cursor?: string }} */
      const answer = await send('POST', 'revert', { query });
      result.reverted += answer.reverted;
      result.leftCount += answer.left.length;
      result.left = [...result.left, ...answer.left.map((json) => field(json, 'key') ?? '')].slice(0, MAX_SHOWN);
      result.cursor = answer.cursor;
      result.isDone = !answer.cursor;
      this.requestUpdate();
    }
  }

  render() {
    if (this.#error) return failure(this.#error);
    if (this.#result?.isDone) return this.#outcome(this.#result);
    const total = this.#writes + this.#counts.leased;
    if (this.#plan && total === 0) return empty('Nothing to revert', `These keys are as they were in revision ${this.#plan.to}.`);
    const mayApply = this.#plan && this.#writes > 0 && may('write', ofPrefix(this.path));
    return html`
      ${this.#result ? notice('warning', `The revert is not complete: ${count(this.#result.reverted)} of ${plural(this.#writes, 'key')} so far.`) : nothing}
      <div class="toolbar plan">
        <span role="status">${this.#plan ? html`Going back to <strong>revision ${this.#plan.to}</strong> ${this.#summary}.` : `Comparing… ${plural(total, 'difference')} so far`}</span>
        ${mayApply ? html`<button class="primary" @click=${this.#confirm}>Revert ${plural(this.#writes, 'key')}…</button>` : nothing}
      </div>
      <div class="viewport">
        ${this.#shown.map((difference) => this.#difference(difference))}
        ${total > this.#shown.length ? html`<p class="muted">And ${count(total - this.#shown.length)} more. <code>paxoskv diff</code> lists all.</p>` : nothing}
      </div>`;
  }

  /** @param {Difference} difference */
  #difference(difference) {
    const { key, step, before, after, isOpen } = difference;
    const opened = () => {
      difference.isOpen = true;
      this.requestUpdate();
    };
    return html`<details @toggle=${opened}>
      <summary><span class="badge ${STEPS[step].style}">${STEPS[step].verb}</span> ${keyName(key)}</summary>
      ${isOpen ? diff(key, after?.value, before?.value) : nothing}
    </details>`;
  }

  /** @param {{ reverted: number, leftCount: number, left: Bytes[] }} result */
  #outcome({ reverted, leftCount, left }) {
    return html`
      ${leftCount ? notice('warning', html`<strong>${plural(leftCount, 'key')} stayed as they were.</strong> They have changed since the
        preview, or are too large. <ul>${left.map((key) => html`<li>${keyLink(key)}</li>`)}</ul>`) : nothing}
      ${empty(`Reverted ${plural(reverted, 'key')}`, html`<a href=${link('keys', { prefix: this.path })}>See the keys</a>, or
        <a href=${link('changes', { view: 'revert', prefix: this.path, to: this.#plan?.plan_revision })}>undo this revert</a>.`)}`;
  }
}

customElements.define('kv-revert', Revert);
