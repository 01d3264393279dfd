import { html, nothing } from 'lit';
import { get } from '../core/api.js';
import { ago, time } from '../core/format.js';
import { Element } from '../widgets/element.js';

/** Says how far back undo reaches, and how to extend that. It needs only the permission to read its prefix. */
class Reach extends Element {
  static properties = { path: {} };

  #oldest = '';

  constructor() {
    super();
    /** @type {import('../core/bytes.js').Bytes} */
    this.path = '';
  }

  connectedCallback() {
    super.connectedCallback();
    this.#load().catch(() => undefined).finally(() => this.requestUpdate()); // the advice holds without the point
  }

  async #load() {
    const page = await get('history', { key_base64: btoa(`${this.path}\0`), limit: 1 });
    const revision = Math.max(1, Number(page.compact_revision));
    this.#oldest = `revision ${revision}`;
    const dated = await get('revision', { at: revision });
    if (dated.time) this.#oldest += ` (${time(dated.time)}, ${ago(dated.time)})`;
  }

  render() {
    return html`${this.#oldest ? `Undo reaches back to ${this.#oldest}.` : nothing} To keep more history, raise
      <code>compaction.retention</code> and <code>compaction.max-revisions</code> on all members, or start <code>paxoskv archive run</code>.`;
  }
}

customElements.define('kv-reach', Reach);
