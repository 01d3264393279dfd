import { html, nothing } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { fromTyped, typed } from '../core/escapes.js';
import { pointOf, time } from '../core/format.js';
import { go, link } from '../core/route.js';
import { may, mayWriteSomething, ofPrefix, prefixes } from '../core/session.js';
import { Page, fieldsOf, submitted } from '../widgets/element.js';
import { keyName } from '../widgets/names.js';
import { empty } from '../widgets/states.js';
import { tabs } from '../widgets/table.js';
import './feed.js';
import './reach.js';
import './revert.js';

/** @param {Record<string, string>} fields */
const paramsOf = ({ prefix, to, only_deleted }) =>
  ({ prefix: fromTyped(prefix), to: to ? fromTyped(to.trim()) : undefined, only_deleted: only_deleted || undefined });

/** Parameters: `prefix`; the `view`, which is `deleted` or `revert`; for a revert, the point `to` and `only_deleted`, or the revision to `undo`. */
class ChangesPage extends Page {
  /** Counts submissions, so that the same preview can be made again. */
  #attempt = 0;

  /** @type {Record<string, string> | undefined} the fields of the form, if the user has changed them since the URL changed */
  #entered;

  /** @param {Map<string, any>} changed */
  willUpdate(changed) {
    if (changed.has('params') && link('', changed.get('params')) !== link('', this.params)) this.#entered = undefined;
  }

  /** @param {{ currentTarget: HTMLFormElement }} event */
  #onInput({ currentTarget }) {
    this.#entered = fieldsOf(currentTarget);
    this.requestUpdate();
  }

  render() {
    const { view = 'all', prefix = prefixes('read')[0] ?? '', to, undo, only_deleted } = this.params;
    const ofUrl = { prefix: typed(prefix), to: typed(to ?? ''), only_deleted: only_deleted ? 'true' : '' };
    const form = this.#entered ?? ofUrl;
    const isWithdrawn = view === 'revert' && Boolean(to || undo) && link('', paramsOf(form)) !== link('', paramsOf(ofUrl));
    /** @type {[string, string][]} */
    const views = [['all', 'All changes'], ['deleted', 'Deleted keys'], ['revert', mayWriteSomething() ? 'Revert' : 'Compare']];
    /** @param {Record<string, string>} fields */
    const show = (fields) => {
      go('changes', { view, ...paramsOf(fields) });
      this.#attempt++;
      this.requestUpdate();
    };
    return html`
      <header class="title"><h1>Changes</h1></header>
      <section class="card fills">
        ${tabs(view, views.map(([id, title]) => [id, title, link('changes', { view: id, prefix })]))}
        <form class="filters" @submit=${submitted(show)} @input=${this.#onInput}>
          <label>Prefix <input type="search" name="prefix" class="key" placeholder="all keys" spellcheck="false" .value=${form.prefix}></label>
          ${view === 'revert' ? html`<label>Back to <input name="to" required spellcheck="false" placeholder="-5m, a revision, or a time" .value=${form.to}></label>
            <label class="check"><input type="checkbox" name="only_deleted" value="true" .checked=${Boolean(form.only_deleted)}> Only deleted keys</label>` : nothing}
          <button>${view === 'revert' ? 'Preview' : 'Show'}</button>
        </form>
        ${isWithdrawn ? empty('The form has changed', 'Choose Preview to see what a revert would do with it.')
          : keyed(link('', { view, prefix, to, undo, only_deleted, attempt: this.#attempt }), this.#content(view, prefix, to))}
      </section>`;
  }

  /** @param {string} view @param {string} prefix @param {string | undefined} to */
  #content(view, prefix, to) {
    if (!may('read', ofPrefix(prefix))) {
      const choices = prefixes('read').map((each) => html` <a href=${link('changes', { view, prefix: each })}>${keyName(each)}</a>`);
      return empty('You may not read all keys with this prefix', choices.length ? html`Choose${choices}` : 'None of your roles may read a prefix.');
    }
    if (view !== 'revert') return html`<kv-feed .path=${prefix} .onlyDeleted=${view === 'deleted'}></kv-feed>`;
    const { undo, only_deleted } = this.params;
    if (to || undo) return html`<kv-revert .path=${prefix} .point=${to && pointOf(to)} .undo=${undo} .onlyDeleted=${Boolean(only_deleted)}></kv-revert>`;
    return empty('Go back to an earlier state', html`Enter <code>-2m</code>, a revision, or a time such as
      <code>${time(Date.now() - (Date.now() % 60_000))}</code>. You see every difference before anything is written.
      <kv-reach .path=${prefix}></kv-reach>`);
  }
}

customElements.define('kv-changes', ChangesPage);
