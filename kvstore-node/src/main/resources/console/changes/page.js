import { html, nothing } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { cluster } from '../core/cluster.js';
import { fromTyped, typed } from '../core/escapes.js';
import { go, link } from '../core/route.js';
import { may, mayWriteSomething, ofPrefix, prefixes } from '../core/session.js';
import { Page, submitted } from '../widgets/element.js';
import { keyName } from '../widgets/names.js';
import { empty, loading } from '../widgets/states.js';
import { tabs } from '../widgets/table.js';
import './feed.js';
import './revert.js';

/** Parameters: `prefix`; the `view`, which is `deleted` or `revert`; and the point `to` of a revert. */
class ChangesPage extends Page {
  /** Counts submissions, so that the same preview can be made again. */
  #attempt = 0;

  render() {
    const { view = 'all', prefix = prefixes('read')[0] ?? '', to } = this.params;
    /** @type {[string, string][]} */
    const views = [['all', 'All changes'], ['deleted', 'Deleted keys'], ['revert', mayWriteSomething() ? 'Revert' : 'Compare']];
    /** @param {Record<string, string>} fields */
    const show = (fields) => {
      go('changes', { view, prefix: fromTyped(fields.prefix), to: fields.to && fromTyped(fields.to.trim()) });
      this.#attempt++;
      this.requestUpdate();
    };
    return html`
      <header class="title"><h1>Changes</h1></header>
      <section class="card fills">
        ${tabs(view, views.map(([id, title]) => [id, title, link('changes', { view: id, prefix })]))}
        <form class="filters" @submit=${submitted(show)}>
          <label>Prefix <input type="search" name="prefix" class="key" placeholder="all keys" spellcheck="false" .value=${typed(prefix)}></label>
          ${view === 'revert' ? html`<label>Back to <input name="to" required spellcheck="false" placeholder="-5m, a revision, or a time" .value=${typed(to ?? '')}></label>` : nothing}
          <button>${view === 'revert' ? 'Preview' : 'Show'}</button>
        </form>
        ${keyed(link('', { view, prefix, to, attempt: this.#attempt }), this.#content(view, prefix, to))}
      </section>`;
  }

  /** @param {string} view @param {string} prefix @param {string | undefined} to */
  #content(view, prefix, to) {
    if (!may('read', ofPrefix(prefix))) {
      const choices = prefixes('read').map((each) => html` <a href=${link('changes', { view, prefix: each })}>${keyName(each)}</a>`);
      return empty('You may not read all keys with this prefix', choices.length ? html`Choose${choices}` : 'None of your roles may read a prefix.');
    }
    if (!cluster.status) return loading();
    if (view !== 'revert') return html`<kv-feed .path=${prefix} .onlyDeleted=${view === 'deleted'}></kv-feed>`;
    if (to) return html`<kv-revert .path=${prefix} .point=${to}></kv-revert>`;
    return empty('Go back to an earlier state', html`Enter <code>-2m</code>, a revision, or a time such as
      <code>${new Date().toISOString().slice(0, 17)}00Z</code>. You see every difference before anything is written.`);
  }
}

customElements.define('kv-changes', ChangesPage);
