import { html } from 'lit';
import { Poll } from '../core/poll.js';
import { go, link } from '../core/route.js';
import { Page, submitted } from '../widgets/element.js';
import { loaded } from '../widgets/states.js';
import { card } from '../widgets/table.js';
import { leaseTable, loadLeases } from './leases.js';
import { loadLocks, lockTable } from './locks.js';

/** Parameters: the `id` of one lease, or the name of one `lock`; the first rows of `locks` and `leases`. */
class LeasesPage extends Page {
  /** @type {Poll<import('./locks.js').Locks>} */
  #locks = new Poll(this, (signal) => loadLocks(this.params, this.#locks.value?.authors, signal), 3000);
  #leases = new Poll(this, (signal) => loadLeases(this.params, signal), 3000);

  /** @param {Map<string, any>} changed */
  willUpdate(changed) {
    if (!this.hasUpdated || !changed.has('params') || link('', changed.get('params')) === link('', this.params)) return;
    this.#leases.value = undefined;
    this.#locks.value = undefined;
    this.#leases.refresh();
    this.#locks.refresh();
  }

  render() {
    const { id, lock } = this.params;
    const filter = html`<form class="buttons" role="search" @submit=${submitted((fields) => go('leases', { id: fields.id || undefined }))}>
      ${id ? html`<a href=${link('leases')}>Show all</a>` : ''}
      <input type="search" name="id" aria-label="Id of a lease" placeholder="Id of a lease" pattern="[0-9a-fA-F]{1,16}"
        title="Up to 16 hexadecimal digits" .value=${id ?? ''}>
    </form>`;
    return html`
      <header class="title"><h1>Leases and locks</h1></header>
      ${id ? '' : card('locks', 'Locks', loaded(this.#locks, (locks) => lockTable(locks, this.params)), lock ? html`<a href=${link('leases')}>Show all locks</a>` : '')}
      ${card('leases', 'Leases', loaded(this.#leases, (leases) => leaseTable(leases, this.params)), filter)}`;
  }
}

customElements.define('kv-leases', LeasesPage);
