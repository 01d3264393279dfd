import { html, nothing } from 'lit';
import { link } from '../core/route.js';
import { may, ofPrefix } from '../core/session.js';
import { SizesPoll, sizeTable, sizeTiles } from '../usage/sizes.js';
import { Element } from '../widgets/element.js';
import { keyName } from '../widgets/names.js';
import { loaded } from '../widgets/states.js';
import { deletePrefix } from './delete-prefix.js';
/** @import { Bytes } from '../core/bytes.js' */

/** What is below a prefix, and what can be done with all of it. */
class Folder extends Element {
  static properties = { path: {} };

  #poll = new SizesPoll(this, () => this.path);

  constructor() {
    super();
    /** @type {Bytes} */
    this.path = '';
  }

  render() {
    const prefix = this.path;
    const mayRead = may('read', ofPrefix(prefix));
    return html`<header>
        <h2>${keyName(prefix)}</h2>
        <div class="buttons">
          <a class="button" href=${link('keys', { prefix })}>Show only this</a>
          ${mayRead ? html`<a class="button" href=${link('changes', { prefix })}>Changes</a>` : nothing}
          ${mayRead && may('write', ofPrefix(prefix)) ? html`<button class="danger" @click=${() => deletePrefix(prefix)}>Delete prefix…</button>` : nothing}
        </div>
      </header>
      ${loaded(this.#poll, (sizes) => html`<dl class="tiles">${sizeTiles(sizes)}</dl>${sizeTable(sizes, 'keys')}`)}`;
  }
}

customElements.define('kv-folder', Folder);
