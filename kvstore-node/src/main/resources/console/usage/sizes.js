// What fills the store: sizes by prefix, and quotas.
import { html } from 'lit';
import { get } from '../core/api.js';
import { field } from '../core/bytes.js';
import { count, size } from '../core/format.js';
import { Poll } from '../core/poll.js';
import { link } from '../core/route.js';
import { keyLink, keyName } from '../widgets/names.js';
import { empty } from '../widgets/states.js';
import { bar, table, tile } from '../widgets/table.js';

/**
 * @typedef {{ keys: string, bytes: string }} Amount
 * @typedef {{ keys: string, bytes: string, max_keys: string, max_bytes: string, in_force: boolean }} Quota
 * @typedef {Amount & { prefixes: Amount[], quotas: Quota[] }} Sizes
 */

/** @extends {Poll<Sizes>} */
export class SizesPoll extends Poll {
  /** @param {import('lit').ReactiveControllerHost} host @param {() => string | undefined} prefix */
  constructor(host, prefix) {
    super(host, (signal) => get('usage/sizes', { prefix: prefix(), limit: 10 }, signal), 10_000);
  }

  /** A node visits each key for the sizes, and should spend at most 2 % of a core on that. @param {number} took */
  pauseAfter(took) {
    return Math.max(super.pauseAfter(took), this.error ? 0 : Math.min(50 * took, 300_000));
  }
}

/** @param {Amount} amount */
const bytesOf = ({ bytes }) => size(bytes);

/** Links a row with a `prefix` to this prefix on a page, and one with a `key` to the key. @param {object} row @param {string} page */
export function placeOf(row, page) {
  const prefix = field(row, 'prefix');
  if (prefix === undefined) return keyLink(field(row, 'key') ?? '');
  return html`<a href=${link(page, { prefix })}>${prefix ? keyName(prefix) : 'all keys'}</a>`;
}

/** @param {Sizes} sizes */
export const sizeTiles = (sizes) => html`${tile('Keys', count(sizes.keys))}${tile('Size', bytesOf(sizes), 'keys and current values')}`;

/** @param {Sizes} sizes @param {string} page */
export function sizeTable({ prefixes, bytes }, page) {
  if (prefixes.length === 0) return empty('No keys', 'There is nothing here that you may read.');
  return table(prefixes, [
    ['Prefix', (row) => placeOf(row, page), 'wide'],
    ['Share', (row) => bar(Number(row.bytes), Number(bytes))],
    ['Keys', (row) => count(row.keys), 'number'],
    ['Size', bytesOf, 'number'],
  ]);
}

/** @param {string} used @param {string} limit @param {(amount: string) => string} format */
function gauge(used, limit, format) {
  if (Number(limit) === 0) return html`${format(used)} <span class="muted">no limit</span>`;
  const style = Number(used) >= 0.9 * Number(limit) ? 'critical' : '';
  return html`<span class="gauge">${bar(Number(used), Number(limit), style)}${format(used)} of ${format(limit)}</span>`;
}

/** @param {Sizes} sizes */
export function quotaTable({ quotas }) {
  if (quotas.length === 0) return empty('No quotas', html`<code>paxoskv quota set</code> limits the keys and bytes of a prefix.`);
  return table(quotas, [
    ['Prefix', (quota) => html`${placeOf(quota, 'usage')} ${quota.in_force ? '' : html`<span class="badge">counting</span>`}`, 'wide'],
    ['Keys', (quota) => gauge(quota.keys, quota.max_keys, count)],
    ['Size', (quota) => gauge(quota.bytes, quota.max_bytes, size)],
  ]);
}
