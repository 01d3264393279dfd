import { html, nothing } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { folderOf } from '../core/bytes.js';
import { fromTyped, typed } from '../core/escapes.js';
import { go, link } from '../core/route.js';
import { may, mayWriteSomething, ofKey, ofPrefix, prefixes } from '../core/session.js';
import { ask } from '../widgets/dialog.js';
import { Page, submitted } from '../widgets/element.js';
import { icon } from '../widgets/icons.js';
import { breadcrumbs } from '../widgets/names.js';
import { empty } from '../widgets/states.js';
import './detail.js';
import './folder.js';
import './search.js';
import './tree.js';

/** Parameters: `prefix`, the root of the tree; `q` and `in` for a search; the selected `key` and its `tab`, or a `folder`. */
class KeysPage extends Page {
  /** Counts submissions, so that the same search can be made again. */
  #attempt = 0;

  render() {
    const { prefix = '', q, in: where, key, folder } = this.params;
    return html`
      <header class="title">
        <h1>Keys</h1>
        ${mayWriteSomething() ? html`<button class="primary" @click=${this.#create}>${icon('plus')}New key</button>` : nothing}
      </header>
      <div class="split ${key === undefined ? '' : 'has-key'}">
        <section class="card browser" aria-label="Find a key">
          ${this.#searchForm()} ${prefix ? breadcrumbs('keys', prefix) : nothing}
          ${q ? keyed(link('', { prefix, q, where, attempt: this.#attempt }), html`<kv-search .params=${this.params}></kv-search>`)
            : keyed(prefix, html`<kv-tree .root=${prefix} .key=${key} .folder=${folder}></kv-tree>`)}
        </section>
        <section class="card detail" aria-label="Selection">${this.#selection()}</section>
      </div>`;
  }

  #selection() {
    const { key, prefix, folder = prefix } = this.params;
    if (key) return keyed(key, html`<kv-key .params=${this.params}></kv-key>`);
    if (folder) return keyed(folder, html`<kv-folder .path=${folder}></kv-folder>`);
    return empty('Select a key', html`Arrow keys move in the tree, <kbd>Enter</kbd> selects, and <kbd>/</kbd> searches.`);
  }

  #searchForm() {
    const { prefix, q = '', in: where } = this.params;
    /** @param {Record<string, string>} fields */
    const search = ({ text, mode }) => {
      const before = location.hash;
      if (mode === 'prefix') go('keys', { prefix: fromTyped(text) || undefined });
      else go('keys', { prefix, q: fromTyped(text) || undefined, in: mode === 'both' ? mode : undefined });
      this.#attempt++;
      if (location.hash === before) this.requestUpdate(); // otherwise the shell renders it
    };
    /** @param {Event} event */
    const cleared = ({ target }) => target instanceof HTMLInputElement && !target.value && q && go('keys', { prefix });
    return html`<form class="search" role="search" @submit=${submitted(search)}>
      <input type="search" name="text" aria-label="Search" placeholder="Search" spellcheck="false" .value=${typed(q)} @input=${cleared}>
      <select name="mode" aria-label="Where to search">
        <option value="keys">in keys</option>
        <option value="both" ?selected=${Boolean(where)}>in values too</option>
        <option value="prefix">as a prefix</option>
      </select>
      <button aria-label="Search">${icon('search')}</button>
    </form>`;
  }

  async #create() {
    const { prefix, key, folder } = this.params;
    const here = folder ?? (key === undefined ? prefix : folderOf(key)) ?? '';
    const start = may('write', ofPrefix(here)) ? here : (prefixes('write')[0] ?? '');
    let chosen = '';
    const isChosen = await ask({
      title: 'New key',
      body: () => html`<label>Key <input name="key" class="key" spellcheck="false" autocomplete="off" required .value=${typed(start)}></label>
        <p class="muted">A slash makes a folder. Write any byte as <code>\\xNN</code>.</p>`,
      action: () => 'Continue',
      run: async (fields) => {
        chosen = fromTyped(fields.key);
        if (!may('write', ofKey(chosen))) throw new Error('None of your roles may write this key.');
      },
    });
    if (isChosen) go('keys', { prefix, key: chosen, tab: 'edit' });
  }
}

customElements.define('kv-keys', KeysPage);
