import { html, nothing } from 'lit';
import { count, size } from '../core/format.js';
import { Poll } from '../core/poll.js';
import { go, link } from '../core/route.js';
import { may, ofKey } from '../core/session.js';
import { read } from '../core/store.js';
import { isBinaryObject } from '../values/decoded.js';
import '../values/value-view.js';
import { Page } from '../widgets/element.js';
import { keyName } from '../widgets/names.js';
import { empty, loaded } from '../widgets/states.js';
import { tabs } from '../widgets/table.js';
import { drafts } from './draft.js';
import './editor.js';
import './history.js';
import { lockNotice } from './lease.js';
import { save } from './save.js';
/** @import { Entry } from '../core/store.js' */

/** One key: its value, the editor, or its history. The key does not change. */
class Detail extends Page {
  /** @type {Poll<Entry | null>} */
  #poll = new Poll(this, async (signal) => (may('read', ofKey(this.#key)) ? read(this.#key, { known: this.#poll.value, signal }) : null), 1000);

  get #key() {
    return this.params.key ?? '';
  }

  /** @param {string} [tab] */
  #link(tab) {
    return link('keys', { ...this.params, tab });
  }

  render() {
    const key = this.#key;
    const entry = this.#poll.value;
    const mayWrite = may('write', ofKey(key));
    // Only the API server can encode and validate a change of such an object.
    const mayEdit = (mayWrite && !(entry && isBinaryObject(entry.value))) || drafts.get(key) !== undefined;
    const tab = this.params.tab === 'edit' && !mayEdit ? undefined : this.params.tab;
    return html`
      <a class="back" href=${link('keys', { ...this.params, key: undefined, tab: undefined })}>‹ All keys</a>
      <header>
        <h2>${keyName(key)}</h2>
        <div class="buttons">
          ${mayEdit && entry !== undefined && tab !== 'edit' ? html`<a class="button" href=${this.#link('edit')}>${entry ? 'Edit' : 'Create'}</a>` : nothing}
          ${mayWrite && entry ? html`<button class="danger" @click=${() => save(key, entry, undefined)}>Delete…</button>` : nothing}
        </div>
      </header>
      ${entry ? facts(entry) : nothing} ${lockNotice(key, entry?.lease)}
      ${tabs(tab === 'history' ? tab : 'value', [['value', 'Value', this.#link()], ['history', 'History', this.#link('history')]])}
      ${loaded(this.#poll, (current) => this.#content(tab, current))}`;
  }

  /** @param {string | undefined} tab @param {Entry | null} entry */
  #content(tab, entry) {
    const key = this.#key;
    if (tab === 'edit') return html`<kv-editor .key=${key} .entry=${entry} @done=${() => go('keys', { ...this.params, tab: undefined })}></kv-editor>`;
    if (!may('read', ofKey(key))) return empty('You may not read this key', 'The page Access shows what you may do.');
    if (tab === 'history') return html`<kv-history .key=${key} .newest=${entry?.mod_revision}></kv-history>`;
    if (entry) return html`<kv-value .key=${key} .value=${entry.value}></kv-value>`;
    return empty('This key does not exist', html`If it was deleted, <a href=${this.#link('history')}>its history</a> may still have the value.`);
  }
}

/** @param {Entry} entry */
function facts({ value, version, mod_revision, create_revision, lease }) {
  return html`<dl class="facts">
    <div><dt>Size</dt><dd>${size(value.length)}</dd></div>
    <div><dt>Version</dt><dd>${count(version)}</dd></div>
    <div><dt>Written in revision</dt><dd>${mod_revision}</dd></div>
    <div><dt>Created in</dt><dd>${create_revision}</dd></div>
    ${lease ? html`<div><dt>Lease</dt><dd><a class="key" href=${link('leases', { id: lease })}>${lease}</a></dd></div>` : nothing}
  </dl>`;
}

customElements.define('kv-key', Detail);
