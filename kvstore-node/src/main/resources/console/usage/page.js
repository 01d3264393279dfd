import { html, nothing } from 'lit';
import { get } from '../core/api.js';
import { short, size } from '../core/format.js';
import { Poll } from '../core/poll.js';
import { go } from '../core/route.js';
import { session } from '../core/session.js';
import { Page } from '../widgets/element.js';
import { breadcrumbs } from '../widgets/names.js';
import { loaded, notice } from '../widgets/states.js';
import { card, tile } from '../widgets/table.js';
import { ORDERS, ROWS, clientOf, flowTable, rateTable, slowTable, watcherTable } from './load.js';
import { SizesPoll, placeOf, quotaTable, sizeTable, sizeTiles } from './sizes.js';
import { spaceCard } from './space.js';

/** Parameters: `prefix`, and the `order`, which is `writes`, `reads` or `bytes`. */
class UsagePage extends Page {
  #sizes = new SizesPoll(this, () => this.params.prefix);
  /** @type {Poll<import('./load.js').Load>} */
  #load = new Poll(this, (signal) => get('usage', { prefix: this.params.prefix, limit: ROWS }, signal), 2000);

  /** @param {Map<string, any>} changed */
  willUpdate(changed) {
    if (!this.hasUpdated || !changed.has('params') || changed.get('params').prefix === this.params.prefix) return;
    for (const poll of [this.#sizes, this.#load]) {
      poll.value = undefined;
      poll.refresh();
    }
  }

  render() {
    const { prefix } = this.params;
    const order = ORDERS.find((each) => each === this.params.order) ?? 'writes';
    const load = this.#load.value;
    const period = load?.sampled ? 'last minute, sampled' : 'last minute';
    return html`
      <header class="title">
        <h1>Usage</h1>
        <div class="segments" role="group" aria-label="Order">
          ${ORDERS.map((each) => html`<button aria-pressed=${each === order} @click=${() => go('usage', { prefix, order: each })}>By ${each}</button>`)}
        </div>
      </header>
      ${prefix ? breadcrumbs('usage', prefix) : nothing}
      ${load?.missing_members.length ? notice('warning', `The requests to ${load.missing_members.join(' and ')} are missing: there was no answer.`) : nothing}
      ${session.me?.administrator ? nothing : notice('info', 'You see the keys that you may read, and only your own clients.')}
      <dl class="tiles">
        ${this.#sizes.value ? sizeTiles(this.#sizes.value) : html`${tile('Keys', '–')}${tile('Size', '–')}`}
        ${tile('Writes per second', load ? short(load.total.writes) : '–', load && `${size(Math.round(load.total.written_bytes))}/s, ${period}`)}
        ${tile('Reads per second', load ? short(load.total.reads) : '–', load && `${size(Math.round(load.total.read_bytes))}/s, ${period}`)}
      </dl>
      ${prefix ? nothing : spaceCard()}
      <div class="columns">
        ${card('sizes', 'Size by prefix', loaded(this.#sizes, (sizes) => sizeTable(sizes, 'usage')))}
        ${card('load', 'Requests by prefix', loaded(this.#load, ({ prefixes }) => rateTable(prefixes, order, 'Prefix', (row) => placeOf(row, 'usage'))))}
        ${card('hot-keys', 'Hot keys', loaded(this.#load, ({ keys }) => rateTable(keys, order, 'Key', (row) => placeOf(row, 'usage'))))}
        ${card('clients', 'Top clients', loaded(this.#load, ({ clients }) => rateTable(clients, order, 'Client', clientOf)))}
        ${card('quotas', 'Quotas', loaded(this.#sizes, quotaTable))}
        ${card('watchers', 'Watchers', loaded(this.#load, watcherTable))}
      </div>
      ${prefix ? nothing : card('flows', 'Waiting and rejected requests', loaded(this.#load, flowTable))}
      ${card('slow', 'Slow requests', loaded(this.#load, slowTable))}`;
  }
}

customElements.define('kv-usage', UsagePage);
