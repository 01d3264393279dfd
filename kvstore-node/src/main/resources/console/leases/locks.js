import { html, nothing } from 'lit';
import { get, segment } from '../core/api.js';
import { field } from '../core/bytes.js';
import { count, plural } from '../core/format.js';
import { link } from '../core/route.js';
import { isSecret } from '../values/mask.js';
import { keyName, name } from '../widgets/names.js';
import { empty } from '../widgets/states.js';
import { pageOf, pager, table } from '../widgets/table.js';
import { countdown } from './countdown.js';
/** @import { Params } from '../core/route.js' */

const MAX_LOCKS = 1000;
const MAX_CONTENDERS = 6;

/**
 * @typedef {{ lease?: string, revision: string, ttl?: string, remaining?: string }} Contender also `key` and `value`
 * @typedef {{ name: string, count: number, queue: Contender[], at: number }} Lock
 */

/** @param {Params} params @param {AbortSignal} signal */
export async function loadLocks(params, signal) {
  /** @type {{ locks: { name?: string }[], more: boolean }} */
  const { locks: all, more } = await get('locks', { limit: MAX_LOCKS }, signal);
  // The route of a queue has the name in its path, which a browser can only do for these.
  const names = all.flatMap((lock) => (lock.name && !/^\.\.?$/.test(lock.name) ? [lock.name] : []));
  /** @type {Lock[]} */
  const locks = await Promise.all(pageOf(names, params.locks).map(async (each) => {
    const json = await get(`locks/${segment(each)}/queue`, { limit: MAX_CONTENDERS }, signal);
    return { ...json, name: each, at: performance.now() };
  }));
  return { total: names.length, unnamed: all.length - names.length, more, locks };
}

/** The value of a contender names its client. @param {Contender} contender */
function who(contender) {
  const key = field(contender, 'key') ?? '';
  const value = field(contender, 'value');
  return html`<a href=${link('keys', { key })}>${keyName(value && !isSecret(key, value) ? value : key)}</a>`;
}

/** @param {{ total: number, unnamed: number, more: boolean, locks: Lock[] }} loaded @param {Params} params */
export function lockTable({ total, unnamed, more, locks }, params) {
  const omitted = unnamed ? html`<p class="muted">Not listed: ${plural(unnamed, 'lock')} whose name a browser cannot send. The page Keys shows all keys.</p>` : nothing;
  if (total === 0) return unnamed ? omitted : empty('No locks are held', html`Locks and elections appear here with their owners and waiters. Try <code>paxoskv lock</code>.`);
  const rows = locks.flatMap((lock) => lock.queue.map((contender, place) => ({ lock, contender, place })));
  return html`${table(rows, [
    ['Lock', ({ lock, place }) => (place ? nothing : html`<strong>${name(lock.name)}</strong>
      ${lock.count > 1 ? html`<span class="muted">${count(lock.count - 1)} waiting</span>` : nothing}`)],
    ['Place', ({ place }) => (place ? html`<span class="badge">waiter ${place}</span>` : html`<span class="badge accent">owner</span>`)],
    ['Who', ({ contender }) => who(contender), 'wide'],
    ['Lease', ({ contender: { lease } }) => (lease ? html`<a class="key" href=${link('leases', { id: lease })}>${lease}</a>` : 'none')],
    ['Time left', ({ lock, contender }) => (contender.remaining ? countdown(contender, lock.at) : '–')],
    ['Since revision', ({ contender }) => contender.revision, 'number'],
  ])}${pager('leases', params, 'locks', total)}${omitted}${more ? html`<p class="muted">Only the first ${count(MAX_LOCKS)} locks are listed.</p>` : nothing}`;
}
