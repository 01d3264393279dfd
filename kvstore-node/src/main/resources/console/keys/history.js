import { html, nothing } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { get } from '../core/api.js';
import { field } from '../core/bytes.js';
import { consistency } from '../core/cluster.js';
import { size, time } from '../core/format.js';
import { Poll } from '../core/poll.js';
import { may, ofKey } from '../core/session.js';
import { diff } from '../values/diff-view.js';
import { Element } from '../widgets/element.js';
import { madeBy } from '../widgets/names.js';
import { empty, loaded } from '../widgets/states.js';
import { restore } from './restore.js';
/** @import { Bytes } from '../core/bytes.js' */

const PAGE_VERSIONS = 10;

/** @typedef {{ mod_revision: string, version?: string, time?: string, lease?: string, value?: Bytes, user?: string, lease_expired?: boolean }} Version without a value if deleted */

/** The versions of a key, newest first, each with what it changed. */
class History extends Element {
  static properties = { key: {}, newest: {} };

  /** @type {string | undefined} where the page begins */
  #cursor;

  // A new version makes it load again, so the pause only limits how long a compacted one stays.
  #poll = new Poll(this, (signal) => this.#load(signal), 30_000);

  constructor() {
    super();
    /** @type {Bytes} */
    this.key = '';
    /** @type {string | undefined} the revision of the current version */
    this.newest = undefined;
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (this.hasUpdated && changed.has('newest')) this.#poll.refresh();
  }

  /** @param {AbortSignal} signal */
  async #load(signal) {
    const query = { key_base64: btoa(this.key), consistency: consistency() };
    const page = await get('history', { ...query, limit: PAGE_VERSIONS, cursor: this.#cursor }, signal);
    const before = page.cursor && await get('history', { ...query, limit: 1, cursor: page.cursor }, signal);
    /** @param {Version & { deleted?: boolean }} json @returns {Version} */
    const versionOf = (json) => ({ ...json, value: json.deleted ? undefined : (field(json, 'value') ?? '') });
    /** @type {Version[]} */
    const versions = page.items.map(versionOf);
    return { versions, oldest: Number(page.compact_revision), before: before?.items.map(versionOf)[0], cursor: page.cursor };
  }

  /** @param {string} [cursor] */
  #turnTo(cursor) {
    this.#cursor = cursor;
    this.#poll.refresh();
  }

  render() {
    return loaded(this.#poll, ({ versions, before, cursor }) => html`
      ${versions.length ? nothing : empty('No versions', 'The key never existed, or its history was compacted.')}
      <ol class="versions">${repeat(versions, (version) => version.mod_revision, (version, i) => this.#version(version, versions[i + 1] ?? before))}</ol>
      <div class="buttons">
        ${this.#cursor ? html`<button @click=${() => this.#turnTo()}>Newest</button>` : nothing}
        ${cursor ? html`<button @click=${() => this.#turnTo(cursor)}>Older</button>` : nothing}
      </div>`);
  }

  /** @param {Version} version @param {Version | undefined} previous */
  #version({ mod_revision, version, time: written, value, lease, ...author }, previous) {
    const [change, style] = value === undefined ? ['deleted', 'critical'] : version === '1' ? ['created', 'ok'] : ['changed', 'accent'];
    const mayRestore = value !== undefined && mod_revision !== this.newest && may('write', ofKey(this.key));
    return html`<li>
      <div class="toolbar">
        <span><span class="badge ${style}">${change}</span> <strong>Revision ${mod_revision}</strong>${madeBy(author)}
          <span class="muted">${[written && time(written), value !== undefined && size(value.length), lease && 'with a lease'].filter(Boolean).join(' · ')}</span></span>
        ${mayRestore ? html`<button class="plain" @click=${() => restore(this.key, Math.max(Number(mod_revision), this.#poll.value?.oldest ?? 0))}>Restore…</button>` : nothing}
      </div>
      ${previous || change === 'created' ? nothing : html`<p class="muted">The versions before this one were compacted.</p>`}
      ${previous || value !== undefined ? diff(this.key, previous?.value, value) : nothing}
    </li>`;
  }
}

customElements.define('kv-history', History);
