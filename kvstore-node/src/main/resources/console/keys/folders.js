// The keys as a tree. A folder is loaded in pages, and only pages that the user sees are loaded, or loaded again.
import { get } from '../core/api.js';
import { field, prefixEnd } from '../core/bytes.js';
import { consistency } from '../core/cluster.js';
/** @import { Bytes } from '../core/bytes.js' */

const PAGE_ENTRIES = 500;

/**
 * @typedef {{ path: Bytes, isFolder: boolean, amount: number }} Entry `amount` is keys for a folder, and bytes for a key
 * @typedef {{ prefix: Bytes, start: Bytes, entries?: Entry[] }} Page a part of a folder, up to the start of the next part
 * @typedef {{ id: string, depth: number, page: Page, entry?: Entry }} Row without an entry, it stands for its page
 */

export class Folders {
  /** @type {Map<Bytes, Page[]>} the open folders */
  #open = new Map();
  #root;

  /** @type {Row[]} */
  rows = [];

  /** @type {number | undefined} the number of keys below the root */
  count;

  /** @param {Bytes} root */
  constructor(root) {
    this.#root = root;
    this.open(root);
  }

  /** @param {Bytes} prefix */
  isOpen(prefix) {
    return this.#open.has(prefix);
  }

  /** @param {Bytes} prefix */
  open(prefix) {
    if (this.isOpen(prefix)) return;
    this.#open.set(prefix, [{ prefix, start: prefix }]);
    this.#flatten();
  }

  /** @param {Bytes} prefix */
  close(prefix) {
    this.#open.delete(prefix);
    this.#flatten();
  }

  /** Opens the folders that contain a key. @param {Bytes} key */
  openAbove(key) {
    if (!key.startsWith(this.#root)) return;
    for (let at = key.indexOf('/', this.#root.length); at >= 0; at = key.indexOf('/', at + 1)) this.open(key.slice(0, at + 1));
  }

  /** Loads a page. If its range has more entries, the rest becomes a new page. @param {Page} page @param {AbortSignal} signal */
  async load(page, signal) {
    const { prefix, start } = page;
    const limit = Math.min(4 * PAGE_ENTRIES, (page.entries?.length ?? 0) + PAGE_ENTRIES);
    const query = { prefix, delimiter: '/', start: start === prefix ? undefined : start, limit, consistency: consistency() };
    /** @type {{ count: number, folders?: { count: number }[], items?: { size: number }[], cursor?: string }} */
    const answer = await get('kv', query, signal);
    const pages = this.#open.get(prefix);
    if (!pages?.includes(page)) return;
    const found = [
      ...(answer.folders ?? []).map((json) => ({ path: field(json, 'prefix') ?? '', isFolder: true, amount: json.count })),
      ...(answer.items ?? []).map((json) => ({ path: field(json, 'key') ?? '', isFolder: false, amount: json.size })),
    ].sort((a, b) => (a.path < b.path ? -1 : 1));
    const index = pages.indexOf(page);
    const end = pages.at(index + 1)?.start;
    page.entries = found.filter(({ path }) => end === undefined || path < end);
    const last = found.at(-1);
    const next = last && (last.isFolder ? prefixEnd(last.path) : `${last.path}\0`);
    if (answer.cursor && next && (end === undefined || next < end)) pages.splice(index + 1, 0, { prefix, start: next });
    if (prefix === this.#root) this.count = answer.count;
    // An empty page has no row, so it would never be loaded again. Its neighbor takes over its range.
    if (page.entries.length === 0 && pages.length > 1) {
      pages.splice(index, 1);
      pages[0].start = prefix;
    }
    this.#flatten();
  }

  /** The first page of the root, which must be loaded again even if it is empty. */
  get firstPage() {
    return /** @type {Page[]} */ (this.#open.get(this.#root))[0];
  }

  #flatten() {
    this.rows = [];
    this.#add(this.#root, 0);
  }

  /** @param {Bytes} prefix @param {number} depth */
  #add(prefix, depth) {
    for (const page of this.#open.get(prefix) ?? []) {
      if (!page.entries) this.rows.push({ id: `p${depth}:${page.start}`, depth, page });
      for (const entry of page.entries ?? []) {
        this.rows.push({ id: (entry.isFolder ? 'f' : 'k') + entry.path, depth, page, entry });
        if (entry.isFolder) this.#add(entry.path, depth + 1);
      }
    }
  }
}
