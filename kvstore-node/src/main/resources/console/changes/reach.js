import { html, nothing } from 'lit';
import { get } from '../core/api.js';
import { loadStatus } from '../core/cluster.js';
import { ago, sentence, time } from '../core/format.js';
import { Element } from '../widgets/element.js';

/** Says how far back undo reaches, and why. It needs only the permission to read its prefix. */
class Reach extends Element {
  static properties = { path: {} };

  /** @type {{ oldest_revision: string | number, oldest_time?: string, reason?: string } | undefined} */
  #reach;

  constructor() {
    super();
    /** @type {import('../core/bytes.js').Bytes} */
    this.path = '';
  }

  connectedCallback() {
    super.connectedCallback();
    this.#load().catch(() => undefined).finally(() => this.requestUpdate()); // a preview would show the error
  }

  async #load() {
    this.#reach = (await loadStatus())?.undo;
    if (this.#reach) return;
    // A proxy may not route the status.
    const { from_revision: oldest } = await get('changes', { prefix: this.path, limit: 1 });
    this.#reach = { oldest_revision: oldest };
    this.#reach.oldest_time = (await get('revision', { at: oldest })).time;
  }

  render() {
    if (!this.#reach) return nothing;
    const { oldest_revision: revision, oldest_time: since, reason } = this.#reach;
    return html`Undo reaches back to revision ${revision}${since ? ` (${time(since)}, ${ago(since)})` : ''}.
      ${reason ? sentence(reason) : html`<code>paxoskv status</code> says what limits it.`}`;
  }
}

customElements.define('kv-reach', Reach);
