import { html, nothing } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { size, time } from '../core/format.js';
import { Poll } from '../core/poll.js';
import { may, ofKey } from '../core/session.js';
import { kindOf, versionAt, versionsOf } from '../core/versions.js';
import { STYLES, endOfHistory, versionDiff } from '../values/version.js';
import { Element } from '../widgets/element.js';
import { madeBy } from '../widgets/names.js';
import { empty, loaded } from '../widgets/states.js';
import { restore } from './restore.js';
/** @import { Bytes } from '../core/bytes.js' */
/** @import { Version } from '../core/versions.js' */

const PAGE_VERSIONS = 10;

/** The versions of a key, newest first, each with what it changed. */
class History extends Element {
  static properties = { key: {}, newest: {} };

  /** @type {string | undefined} where the page begins */
  #cursor;

  // A new version makes it load again, so the pause only limits how long an erased or expired one stays.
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
    const page = await versionsOf(this.key, this.#cursor, PAGE_VERSIONS, signal);
    return { ...page, before: page.cursor ? await versionAt(this.key, page.cursor, signal) : undefined };
  }

  /** @param {string} [cursor] */
  #turnTo(cursor) {
    this.#cursor = cursor;
    this.#poll.refresh();
  }

  render() {
    return loaded(this.#poll, ({ versions, oldest, before, cursor }) => html`
      ${versions.length ? nothing : empty('No versions', oldest > 1 ? `None is known since revision ${oldest}. ${endOfHistory()}` : 'The key never existed.')}
      <ol class="versions">${repeat(versions, (version) => version.mod_revision, (version, i) => this.#version(version, versions[i + 1] ?? before))}</ol>
      <div class="buttons">
        ${this.#cursor ? html`<button @click=${() => this.#turnTo()}>Newest</button>` : nothing}
        ${cursor ? html`<button @click=${() => this.#turnTo(cursor)}>Older</button>` : nothing}
      </div>`);
  }

  /** @param {Version} version @param {Version | undefined} previous */
  #version(version, previous) {
    const { mod_revision, time: written, value, lease } = version;
    const kind = kindOf(version);
    const mayRestore = value !== undefined && mod_revision !== this.newest && may('write', ofKey(this.key));
    return html`<li>
      <div class="toolbar">
        <span><span class="badge ${STYLES[kind]}">${kind}</span> <strong>Revision ${mod_revision}</strong>${madeBy(version)}
          <span class="muted">${[written && time(written), value !== undefined && size(value.length), lease && 'with a lease'].filter(Boolean).join(' · ')}</span></span>
        ${mayRestore ? html`<button class="plain" @click=${() => restore(this.key, Math.max(Number(mod_revision), this.#poll.value?.oldest ?? 0))}>Restore…</button>` : nothing}
      </div>
      ${versionDiff(this.key, version, previous)}
    </li>`;
  }
}

customElements.define('kv-history', History);
