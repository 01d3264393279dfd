import { html, nothing } from 'lit';
import { count, plural, size } from '../core/format.js';
import { Poll } from '../core/poll.js';
import { go } from '../core/route.js';
import { Element } from '../widgets/element.js';
import { icon } from '../widgets/icons.js';
import { keyName } from '../widgets/names.js';
import { empty, loaded } from '../widgets/states.js';
import { Viewport } from '../widgets/viewport.js';
import { Folders } from './folders.js';
/** @import { Bytes } from '../core/bytes.js' */
/** @import { Row } from './folders.js' */

/** The keys below a prefix. Arrows move and open folders; Enter selects. The prefix does not change. */
class Tree extends Element {
  static properties = { root: {}, key: {}, folder: {}, active: { state: true } };

  #folders = new Folders('');
  #viewport = new Viewport(this);
  #isLoading = false;
  #mustReveal = false;
  #poll = new Poll(this, (signal) => this.#load(signal), 2000);

  constructor() {
    super();
    /** @type {Bytes} */
    this.root = '';
    /** @type {Bytes | undefined} the selected key */
    this.key = undefined;
    /** @type {Bytes | undefined} the selected folder */
    this.folder = undefined;
    /** The id of the row that the keyboard is on. */
    this.active = '';
  }

  connectedCallback() {
    this.#folders = new Folders(this.root);
    this.#folders.openAbove(this.folder ?? '');
    super.connectedCallback();
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('key') && this.key !== undefined) {
      this.#folders.openAbove(this.key);
      this.active = `k${this.key}`;
      this.#mustReveal = true;
    }
  }

  updated() {
    const rows = this.#folders.rows;
    const index = this.#mustReveal ? rows.findIndex(({ id }) => id === this.active) : -1;
    if (index >= 0) {
      this.#mustReveal = false;
      this.#viewport.reveal(index);
    }
    if (!this.#isLoading && !this.#poll.error && this.#viewport.visible(rows).some(({ entry }) => !entry)) this.#poll.refresh();
  }

  /** Loads the pages that are missing on the screen. If there are none, it loads those on the screen again. @param {AbortSignal} signal */
  async #load(signal) {
    const shown = [...new Set([this.#folders.firstPage, ...this.#viewport.visible(this.#folders.rows).map(({ page }) => page)])];
    const missing = shown.filter(({ entries }) => !entries);
    this.#isLoading = missing.length > 0;
    try {
      await Promise.all((missing.length ? missing : shown).map((page) => this.#folders.load(page, signal)));
    } finally {
      if (!signal.aborted) this.#isLoading = false;
    }
    return this.#folders;
  }

  /** @param {Row} row */
  #select({ id, entry }) {
    if (!entry) return;
    this.active = id;
    if (entry.isFolder) this.#toggle(entry.path);
    go('keys', { prefix: this.root || undefined, [entry.isFolder ? 'folder' : 'key']: entry.path });
  }

  /** @param {Bytes} path */
  #toggle(path) {
    if (this.#folders.isOpen(path)) this.#folders.close(path);
    else this.#folders.open(path);
    this.requestUpdate();
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const rows = this.#folders.rows;
    const index = rows.findIndex(({ id }) => id === this.active);
    const row = index < 0 ? undefined : rows[index];
    const folder = row?.entry?.isFolder ? row.entry.path : undefined;
    const isOpen = folder !== undefined && this.#folders.isOpen(folder);
    /** @param {number} wanted */
    const move = (wanted) => {
      const target = Math.max(0, Math.min(rows.length - 1, wanted));
      if (rows[target]?.entry) this.active = rows[target].id;
      this.#viewport.reveal(target);
    };
    const parent = () => rows.findIndex(({ id }) => id === `f${row?.page.prefix}`);
    /** @type {Record<string, (() => unknown) | undefined>} */
    const actions = {
      ArrowDown: () => move(index + 1),
      ArrowUp: () => move(index - 1),
      PageDown: () => move(index + 15),
      PageUp: () => move(index - 15),
      Home: () => move(0),
      End: () => move(rows.length - 1),
      ArrowRight: () => folder !== undefined && (isOpen ? move(index + 1) : this.#toggle(folder)),
      ArrowLeft: () => (isOpen ? this.#toggle(folder) : parent() >= 0 && move(parent())),
      Enter: () => row && this.#select(row),
    };
    const action = event.altKey ? undefined : actions[event.key];
    if (action) event.preventDefault();
    action?.();
  }

  render() {
    return loaded(this.#poll, ({ rows, count: total = 0 }) => {
      if (rows.length === 0) return empty('No keys', this.root ? 'No key that you may read has this prefix.' : 'Keys appear here as soon as they are written.');
      return html`<div class="viewport" role="tree" aria-label="Keys" tabindex="0" aria-activedescendant="active-row" @keydown=${this.#onKey}>
          ${this.#viewport.render(rows, ({ id }) => id, (row) => this.#row(row))}
        </div>
        <footer class="muted">${plural(total, 'key')}</footer>`;
    });
  }

  /** @param {Row} row */
  #row(row) {
    const { id, depth, page, entry } = row;
    const indent = `padding-left: ${8 + 16 * Math.min(depth, 12)}px`;
    if (!entry) return html`<div class="row muted" role="treeitem" aria-level=${depth + 1} .style=${indent}>Loading…</div>`;
    const { path, isFolder, amount } = entry;
    const label = path.slice(page.prefix.lastIndexOf('/') + 1);
    return html`<div class="row" role="treeitem" id=${id === this.active ? 'active-row' : nothing} .style=${indent}
        aria-level=${depth + 1} aria-selected=${path === (isFolder ? this.folder : this.key)}
        aria-expanded=${isFolder ? this.#folders.isOpen(path) : nothing} @click=${() => this.#select(row)}>
      ${icon('chevron')}${icon(isFolder ? 'folder' : 'file')}
      <span class="cut">${label ? keyName(label) : html`<em class="muted">the key of the folder</em>`}</span>
      <span class="amount">${isFolder ? count(amount) : size(amount)}</span>
    </div>`;
  }
}

customElements.define('kv-tree', Tree);
