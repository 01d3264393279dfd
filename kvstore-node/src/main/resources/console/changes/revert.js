import { html, nothing } from 'lit';
import { get, hasCode, send } from '../core/api.js';
import { field, toText } from '../core/bytes.js';
import { ago, count, plural, sentence, time } from '../core/format.js';
import { link } from '../core/route.js';
import { may, ofPrefix } from '../core/session.js';
import { entryOf } from '../core/store.js';
import { diff } from '../values/diff-view.js';
import { ask } from '../widgets/dialog.js';
import { Element } from '../widgets/element.js';
import { keyLink, keyName, madeBy, madeIn } from '../widgets/names.js';
import { empty, failure, notice } from '../widgets/states.js';
import { toast } from '../widgets/toast.js';
/** @import { Bytes } from '../core/bytes.js' */
/** @import { Entry } from '../core/store.js' */
/** @import { Origin } from '../core/versions.js' */

/** All differences are counted, but only so many are kept to be shown. */
const MAX_SHOWN = 200;
const MAX_SHOWN_BYTES = 32 << 20;

/** The ends of the errors for a point that no archive or snapshot has either. */
const BEFORE_ALL_WRITES = /(nothing was compacted|the store was empty before)$/;

/** The actions that the node chooses. */
const STEPS = {
  restore: { verb: 'restore', style: 'ok' },
  reset: { verb: 'change back', style: 'accent' },
  delete: { verb: 'delete', style: 'critical' },
  skip: { verb: 'skip: lease', style: '' },
  keep: { verb: 'keep', style: '' },
  erased: { verb: 'skip: erased', style: '' },
};

/** @typedef {{ key: Bytes, step: keyof typeof STEPS, before?: Entry, after?: Entry, lastChange: Origin, isOpen?: boolean }} Difference */

/**
 * @typedef {object} Result
 * @property {number} reverted
 * @property {number} leftCount the keys that were skipped for a lease, written again later, erased, or too large
 * @property {Bytes[]} left the first of them
 * @property {string} [cursor]
 * @property {boolean} isDone
 */

/** @param {Result} result */
const headlineOf = ({ reverted, leftCount }) =>
  (leftCount ? `Reverted only ${count(reverted)} of ${plural(reverted + leftCount, 'key')}` : `Reverted ${plural(reverted, 'key')}`);

/** Compares a prefix with an earlier point, and writes the old values again. */
class Revert extends Element {
  static properties = { path: {}, point: {}, undo: {}, author: {}, onlyDeleted: { type: Boolean } };

  #left = new AbortController();
  /** @type {Difference[]} */
  #shown = [];
  #shownBytes = 0;
  #counts = { restore: 0, reset: 0, delete: 0, skip: 0, keep: 0, erased: 0 };
  /** @type {{ to: string, plan_revision: string } | undefined} set when the comparison is complete */
  #plan;
  #isAtomic = false;
  #isApplying = false;
  /** @type {Partial<Origin>} of the revision to go back to, or of the first one to undo */
  #origin = {};
  /** @type {Result | undefined} */
  #result;
  /** @type {unknown} */
  #error;

  constructor() {
    super();
    /** @type {Bytes} */
    this.path = '';
    this.point = '';
    /** @type {string | undefined} a revision or a range to undo, instead of the point */
    this.undo = undefined;
    /** @type {Bytes | undefined} the only user whose changes count */
    this.author = undefined;
    this.onlyDeleted = false;
  }

  connectedCallback() {
    super.connectedCallback();
    this.#compare().catch((error) => (this.#error = error)).finally(() => this.requestUpdate());
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#left.abort();
    if (this.#isApplying) toast('The revert continues. Keep this tab open until it has ended.', { stays: true });
  }

  get #scope() {
    return { prefix: this.path, undo: this.undo, author: this.author, only_deleted: this.onlyDeleted || undefined };
  }

  /** The start of a command for these keys. People paste it into a shell, so it names only what needs no quotes. */
  get #revert() {
    const prefix = /^([\w/][\w/.:-]*)?$/.test(this.path) ? this.path || "''" : 'PREFIX';
    return `paxoskv revert --prefix ${prefix}`;
  }

  /** The same revert from an archive. */
  get #command() {
    /** @param {string} text @param {string} placeholder */
    const plain = (text, placeholder) => (/^[\w.:+@-]+$/.test(text) ? text : placeholder);
    const what = this.undo ? `--undo ${plain(this.undo, 'REVISIONS')}` : `--${this.author ? 'since' : 'to'} ${plain(this.point, 'POINT')}`;
    const who = this.author ? ` --author ${plain(this.author, 'USER')}` : '';
    return `${this.#revert} ${what}${who}${this.onlyDeleted ? ' --only-deleted' : ''} --archive LOCATION`;
  }

  async #compare() {
    let page = await get('diff', { ...this.#scope, from: this.undo ? undefined : this.point }, this.#left.signal);
    const plan = { to: page.from_revision, plan_revision: page.revision };
    this.#origin = await get('revision', { at: this.undo?.split('..')[0] ?? plan.to }, this.#left.signal).catch(() => ({}));
    for (;;) {
      for (const item of page.items) this.#add(item);
      this.requestUpdate();
      if (!page.cursor) break;
      page = await get('diff', { cursor: page.cursor }, this.#left.signal);
    }
    this.#isAtomic = page.atomic === true;
    this.#plan = plan;
  }

  /** @param {{ action: keyof typeof STEPS, before?: Entry, after?: Entry, last_change: Origin }} json */
  #add(json) {
    const step = json.action;
    this.#counts[step]++;
    if (this.#shown.length >= MAX_SHOWN || this.#shownBytes > MAX_SHOWN_BYTES) return;
    const [before, after] = [json.before, json.after].map((entry) => entry && entryOf(entry));
    this.#shownBytes += (before?.value.length ?? 0) + (after?.value.length ?? 0);
    this.#shown.push({ key: field(json, 'key') ?? '', step, before, after, lastChange: json.last_change });
  }

  get #writes() {
    return this.#counts.restore + this.#counts.reset + this.#counts.delete;
  }

  get #summary() {
    const { restore: deleted, reset: changed, delete: created, skip: leased, keep, erased } = this.#counts;
    return [
      deleted && `restores ${plural(deleted, 'deleted key')}`,
      changed && `changes ${plural(changed, 'value')} back`,
      created && `deletes ${plural(created, 'newer key')}`,
      leased && `skips ${plural(leased, 'key')} with a lease`,
      keep && `keeps ${plural(keep, 'later write')}`,
      erased && `skips ${plural(erased, 'key')} whose old value is erased`,
    ].filter(Boolean).join(', ');
  }

  /** Names what the plan undoes. */
  get #subject() {
    const [first, last = first] = (this.undo ?? this.#plan?.to ?? '').split('..');
    const isRange = first !== last;
    const revisions = html`<strong>${isRange ? `revisions ${first} to ${last}` : `revision ${first}`}</strong>`;
    const { time: written } = this.#origin;
    const when = written ? `(${isRange ? 'from ' : ''}${time(written)}, ${ago(written)})` : '';
    if (this.author) return html`Undoing the changes${madeBy({ user: toText(this.author) })} ${this.undo ? 'in' : 'after'} ${revisions} ${when}`;
    return html`${this.undo ? 'Undoing' : 'Going back to'} ${revisions}${this.undo && !isRange ? madeBy(this.#origin) : ''} ${when}`;
  }

  /** Says why the plan has no keys. */
  get #whyNothing() {
    if (this.undo || this.author) return `None of the selected ${this.onlyDeleted ? 'deletions' : 'changes'} makes a difference now.`;
    return this.onlyDeleted ? 'No deleted key is still missing.' : `These keys are as they were in revision ${this.#plan?.to}.`;
  }

  get #progress() {
    return `The revert is not complete: ${count(this.#result?.reverted ?? 0)} of ${plural(this.#writes, 'key')} so far.`;
  }

  #confirm() {
    return ask({
      title: `Revert ${plural(this.#writes, 'key')}?`,
      body: () => html`<p>This ${this.#summary}${this.path ? html` below ${keyName(this.path)}` : ' in the whole store'}.</p>
        <p class="muted">The old values are written as new revisions, so you can revert this too. A key that has changed since
          the preview stays as it is.</p>
        ${this.#isAtomic ? html`<p class="muted">The revert fits one transaction.</p>`
          : notice('warning', html`<strong>This revert is not atomic.</strong> It takes several transactions, so clients can see a part of it.`)}`,
      action: () => (this.#result ? 'Continue' : 'Revert'),
      isDangerous: this.#counts.delete > 0,
      run: () => this.#run(),
    });
  }

  /** Goes on if the user opens another page, and then reports its end there. */
  async #run() {
    this.#isApplying = true;
    try {
      const result = await this.#apply();
      if (!this.isConnected) toast(`The revert has ended. ${headlineOf(result)}.`, { stays: true });
    } catch (error) {
      // The dialog may be all that is left to say so, for example at the end of a login.
      if (error instanceof Error && this.#result?.reverted) error.message = `${this.#progress} ${sentence(error.message)}`;
      throw error;
    } finally {
      this.#isApplying = false;
    }
  }

  /** Each request is safe to repeat, so after an error this continues where it was. */
  async #apply() {
    const leased = this.#shown.filter(({ step }) => step === 'skip').map(({ key }) => key); // the node only counts these
    const result = (this.#result ??= { reverted: 0, leftCount: 0, left: leased, isDone: false });
    while (!result.isDone) {
      const query = result.cursor ? { cursor: result.cursor } : { ...this.#scope, plan_revision: this.#plan?.plan_revision, to: this.undo ? undefined : this.#plan?.to };
      /** @type {{ reverted: number, skipped: number, left: object[], cursor?: string }} */
      const answer = await send('POST', 'revert', { query });
      result.reverted += answer.reverted;
      result.leftCount += answer.left.length + answer.skipped;
      result.left = [...result.left, ...answer.left.map((json) => field(json, 'key') ?? '')].slice(0, MAX_SHOWN);
      result.cursor = answer.cursor;
      result.isDone = !answer.cursor;
      this.requestUpdate();
    }
    return result;
  }

  render() {
    if (hasCode(this.#error, 'compacted')) {
      const { message } = /** @type {Error} */ (this.#error);
      if (BEFORE_ALL_WRITES.test(message)) return notice('warning', `${sentence(message)} Choose a later time, or a revision.`);
      return notice('warning', html`${sentence(message)} If you have an archive, run <code>${this.#command}</code>.
        To go back to a snapshot, run <code>${this.#revert}${this.onlyDeleted ? ' --only-deleted' : ''} --snapshot FILE</code>.`);
    }
    if (this.#error) return failure(this.#error);
    if (this.#result?.isDone) return this.#outcome(this.#result);
    const total = this.#writes + this.#counts.skip + this.#counts.keep + this.#counts.erased;
    if (this.#plan && total === 0) return empty('Nothing to revert', this.#whyNothing);
    const mayApply = this.#plan && this.#writes > 0 && may('write', ofPrefix(this.path));
    return html`
      ${this.#result ? notice('warning', this.#progress) : nothing}
      <div class="toolbar plan">
        <span role="status">${this.#plan ? html`${this.#subject} ${this.#summary}.` : `Comparing… ${plural(total, 'difference')} so far`}</span>
        ${mayApply ? html`<button class="primary" @click=${this.#confirm}>Revert ${plural(this.#writes, 'key')}…</button>` : nothing}
      </div>
      <div class="viewport">
        ${this.#shown.map((difference) => this.#difference(difference))}
        ${total > this.#shown.length ? html`<p class="muted">And ${count(total - this.#shown.length)} more. <code>paxoskv diff</code> lists all.</p>` : nothing}
      </div>`;
  }

  /** @param {Difference} difference */
  #difference(difference) {
    const { key, step, before, after, lastChange, isOpen } = difference;
    const opened = () => {
      difference.isOpen = true;
      this.requestUpdate();
    };
    const values = () => (step === 'erased' ? html`<p class="muted">The old value is erased, so this key stays as it is.</p>` : diff(key, after?.value, before?.value));
    return html`<details @toggle=${opened}>
      <summary><span class="badge ${STEPS[step].style}">${STEPS[step].verb}</span> ${keyName(key)}
        <span class="muted origin">${after ? 'Last changed' : 'Deleted'}${madeIn(lastChange)}</span></summary>
      ${isOpen ? values() : nothing}
    </details>`;
  }

  /** @param {Result} result */
  #outcome(result) {
    const { leftCount, left } = result;
    return html`
      ${leftCount ? notice('warning', html`<strong>Not reverted: ${plural(leftCount, 'key')},</strong> with a lease,
        written again later, too large, or with an erased old value. <ul>${left.map((key) => html`<li>${keyLink(key)}</li>`)}</ul>
        ${leftCount > left.length ? `And ${count(leftCount - left.length)} more.` : nothing}`) : nothing}
      ${empty(headlineOf(result), html`<a href=${link('keys', { prefix: this.path })}>See the keys</a>, or
        <a href=${link('changes', { view: 'revert', prefix: this.path, to: this.#plan?.plan_revision })}>go back to the state before this revert</a>.`)}`;
  }
}

customElements.define('kv-revert', Revert);
