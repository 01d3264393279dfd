// Who loads the cluster: requests by prefix, key and client, slow requests, watchers, and who waits.
import { html } from 'lit';
import { field } from '../core/bytes.js';
import { count, millis, short, size, time } from '../core/format.js';
import { rangeOf } from '../core/session.js';
import { name, rangeName } from '../widgets/names.js';
import { empty } from '../widgets/states.js';
import { bar, table } from '../widgets/table.js';
import { placeOf } from './sizes.js';

/**
 * @typedef {{ reads: number, writes: number, written_bytes: number, read_bytes: number }} Rates per second
 * @typedef {{ user?: string, address?: string, api?: string }} Client
 * @typedef {Client & { class_name?: string, work: string, waiting: string, delayed: string, mean_wait_millis: number, rejected: string }} Flow
 * @typedef {object} Load
 * @property {number} window_seconds
 * @property {boolean} sampled
 * @property {string[]} missing_members
 * @property {Rates} total
 * @property {Rates[]} prefixes
 * @property {Rates[]} keys
 * @property {(Rates & Client)[]} clients
 * @property {(Client & { time: string, member: string, operation: string, millis: number, outcome: string, stages?: string })[]} slow_requests
 * @property {(Client & { count: number })[]} watchers
 * @property {Flow[]} [flows]
 */

export const ROWS = 10;
export const ORDERS = /** @type {const} */ (['writes', 'reads', 'bytes']);

/** @param {Rates} row */
const bytesOf = (row) => row.read_bytes + row.written_bytes;

/** @param {Client} client */
export const clientOf = ({ user, address, api }) =>
  html`${user ? name(user) : 'anonymous'} <span class="muted">${[address, api].filter(Boolean).join(' · ')}</span>`;

/**
 * @template {Rates} T
 * @param {T[]} rows @param {typeof ORDERS[number]} order @param {string} title @param {(row: T) => unknown} label
 */
export function rateTable(rows, order, title, label) {
  if (rows.length === 0) return empty('No requests', 'There were none in the last minute.');
  /** @param {Rates} row */
  const rate = (row) => (order === 'bytes' ? bytesOf(row) : row[order]);
  const top = rows.toSorted((a, b) => rate(b) - rate(a) || bytesOf(b) - bytesOf(a)).slice(0, ROWS);
  return table(top, [
    [title, label, 'wide'],
    ['', (row) => bar(rate(row), rate(top[0]), order)],
    ['Writes/s', (row) => short(row.writes), 'number'],
    ['Reads/s', (row) => short(row.reads), 'number'],
    ['Bytes/s', (row) => size(Math.round(bytesOf(row))), 'number'],
  ]);
}

/** @param {Load} load */
export function slowTable({ slow_requests: requests }) {
  if (requests.length === 0) return empty('No slow requests', 'Requests that take 100 ms or more appear here.');
  return table(requests, [
    ['Time', (request) => time(request.time)],
    ['Took', (request) => html`<span title=${request.stages ?? ''}>${millis(request.millis)}</span>`, 'number'],
    ['Request', (request) => request.operation],
    ['Key', (request) => ((field(request, 'key') ?? field(request, 'prefix')) === undefined ? '–' : placeOf(request, 'keys')), 'wide'],
    ['Client', clientOf],
    ['Member', (request) => name(request.member)],
    ['Outcome', (request) => html`<span class="badge ${request.outcome === 'ok' ? 'ok' : 'warning'}">${request.outcome}</span>`],
  ]);
}

/** @param {Load} load */
export function watcherTable({ watchers }) {
  if (watchers.length === 0) return empty('No watchers', 'No client watches these keys.');
  return table(watchers, [
    ['Keys', (watcher) => rangeName(rangeOf(watcher)), 'wide'],
    ['Client', clientOf],
    ['Watchers', (watcher) => count(watcher.count), 'number'],
  ]);
}

/** @param {Load} load */
export function flowTable({ flows = [] }) {
  if (flows.length === 0) return empty('No client waits', 'Clients and classes that exceed their share or limit appear here.');
  return table(flows, [
    ['Client or class', (flow) => (flow.class_name ? html`${name(flow.class_name)} <span class="muted">class</span>` : clientOf(flow)), 'wide'],
    ['Work', (flow) => flow.work],
    ['Waiting', (flow) => count(flow.waiting), 'number'],
    ['Delayed', (flow) => count(flow.delayed), 'number'],
    ['Mean wait', (flow) => millis(flow.mean_wait_millis), 'number'],
    ['Rejected', (flow) => (flow.rejected === '0' ? '0' : html`<span class="badge warning">${count(flow.rejected)}</span>`), 'number'],
  ]);
}
