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
import './period.js';
import './reach.js';
import './revert.js';

/** The fields in which spaces at the ends mean nothing. */
const TRIMMED = ['to', 'undo', 'since', 'until', 'author', 'only_deleted'];

/** @param {Record<string, string | undefined>} fields */
const paramsOf = (fields) => ({
  prefix: fromTyped(fields.prefix ?? ''),
  ...Object.fromEntries(TRIMMED.map((name) => [name, fromTyped(fields[name]?.trim() ?? '') || undefined])),
});

/**
 * Parameters: `prefix`, and the `view`, which is `deleted`, `period` or `revert`. A period has the points `since` and `until`, and a
 * revert has the point `to` or the revisions to `undo`. Both have `author` and `only_deleted`.
 */
class ChangesPage extends Page {
  /** Counts submissions, so that the same preview can be made again. */
  #attempt = 0;

  /** @type {Record<string, string> | undefined} the fields of the form, if the user has changed them since the URL changed */
  #entered;

  /** @param {Map<string, any>} changed */
  willUpdate(changed) {
    if (changed.has('params') && link('', changed.get('params')) !== link('', this.params)) this.#entered = undefined;
  }

  /** @param {{ currentTarget: HTMLFormElement, target: HTMLInputElement }} event */
  #onInput({ currentTarget, target }) {
    this.#entered = fieldsOf(currentTarget);
    // These two exclude each other.
    if (target.name === 'to') this.#entered.undo = '';
    if (target.name === 'undo') this.#entered.to = '';
    this.requestUpdate();
  }

  render() {
    const { view = 'all', prefix = prefixes('read')[0] ?? '', to, undo, only_deleted } = this.params;
    /** @type {Record<string, string>} */
    const ofUrl = {
      ...Object.fromEntries(TRIMMED.map((name) => [name, typed(this.params[name] ?? '')])),
      prefix: typed(prefix),
      only_deleted: only_deleted ? 'true' : '',
    };
    const form = this.#entered ?? ofUrl;
    const isWithdrawn = view === 'revert' && Boolean(to || undo) && link('', paramsOf(form)) !== link('', paramsOf(ofUrl));
    /** @type {[string, string][]} */
    const views = [['all', 'All changes'], ['deleted', 'Deleted keys'], ['period', 'Period'], ['revert', mayWriteSomething() ? 'Revert' : 'Compare']];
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
          ${filtersOf(view, form)}
          <button>${view === 'revert' ? 'Preview' : 'Show'}</button>
        </form>
        ${isWithdrawn ? empty('The form has changed', 'Choose Preview to see what a revert would do with it.')
          : keyed(link('', { ...this.params, prefix, attempt: this.#attempt }), this.#content(view, prefix))}
      </section>`;
  }

  /** @param {string} view @param {string} prefix */
  #content(view, prefix) {
    if (!may('read', ofPrefix(prefix))) {
      const choices = prefixes('read').map((each) => html` <a href=${link('changes', { view, prefix: each })}>${keyName(each)}</a>`);
      return empty('You may not read all keys with this prefix', choices.length ? html`Choose${choices}` : 'None of your roles may read a prefix.');
    }
    const { to, undo, since, until, author, only_deleted } = this.params;
    if (view === 'period') {
      return html`<kv-period .path=${prefix} .since=${since && pointOf(since)} .until=${until && pointOf(until)} .author=${author}
        .onlyDeleted=${Boolean(only_deleted)}></kv-period>`;
    }
    if (view !== 'revert') return html`<kv-feed .path=${prefix} .onlyDeleted=${view === 'deleted'}></kv-feed>`;
    if (to || undo) {
      const revisions = undo ? undo.split('..').map((each) => pointOf(each.trim())).join('..') : undefined;
      return html`<kv-revert .path=${prefix} .point=${to && pointOf(to)} .undo=${revisions} .author=${author}
        .onlyDeleted=${Boolean(only_deleted)}></kv-revert>`;
    }
    return empty('Go back to an earlier state', html`Enter <code>-2m</code>, a revision, or a time such as
      <code>${time(Date.now() - (Date.now() % 60_000))}</code>. You see every difference before anything is written.
      <kv-reach .path=${prefix}></kv-reach>`);
  }
}

/** The fields of a view beside the prefix. @param {string} view @param {Record<string, string | undefined>} form */
function filtersOf(view, form) {
  /** @param {string} label @param {string} name @param {string} placeholder */
  const input = (label, name, placeholder, isRequired = false) => html`<label>${label}
    <input name=${name} spellcheck="false" placeholder=${placeholder} ?required=${isRequired} .value=${form[name] ?? ''}></label>`;
  /** @param {string} label */
  const selection = (label) => html`${input('Author', 'author', 'anybody')}
    <label class="check"><input type="checkbox" name="only_deleted" value="true" .checked=${Boolean(form.only_deleted)}> ${label}</label>`;
  if (view === 'period') {
    return html`${input('Since', 'since', '-12h, a revision, or a time')} ${input('Until', 'until', 'now')} ${selection('List only deletions')}`;
  }
  if (view !== 'revert') return nothing;
  return html`${input('Back to', 'to', '-5m, a revision, or a time', !form.undo)} ${input('Or undo', 'undo', 'revisions such as 42 or 42..57')}
    ${selection('Only deleted keys')}`;
}

customElements.define('kv-changes', ChangesPage);
