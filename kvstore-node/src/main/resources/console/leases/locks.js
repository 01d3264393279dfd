import { html, nothing } from 'lit';
import { fitsPath, get, hasCode, segment } from '../core/api.js';
import { field, fromText, toText } from '../core/bytes.js';
import { count, plural } from '../core/format.js';
import { link } from '../core/route.js';
import { session } from '../core/session.js';
import { isSecret } from '../values/mask.js';
import { keyName, name } from '../widgets/names.js';
import { empty } from '../widgets/states.js';
import { pageOf, pager, table } from '../widgets/table.js';
import { countdown } from './countdown.js';
/** @import { Params } from '../core/route.js' */

const MAX_LOCKS = 1000;

/** The contenders of each lock in the list of all locks, and those of a single lock. */
const FIRST_CONTENDERS = 6;
const MAX_CONTENDERS = 1000;

/**
 * @typedef {{ lease?: string, revision: string, ttl?: string, remaining?: string }} Contender also `key` and `value`
 * @typedef {{ name: string, count: number, queue: Contender[], at: number }} Lock
 * @typedef {{ lock: Lock, contender: Contender, place: number }} Row
 * @typedef {Map<string, string | undefined>} Authors the users who have made revisions
 * @typedef {{ rows: Row[], total: number, unnamed: number, more: boolean, authors: Authors }} Locks `total` is for the pager
 */

/** @param {string} lockName @param {number} limit @param {AbortSignal} signal @returns {Promise<Row[]>} */
async function loadQueue(lockName, limit, signal) {
  /** @type {Lock} */
  const lock = { ...await get(`locks/${segment(lockName)}/queue`, { limit }, signal), name: lockName, at: performance.now() };
  return lock.queue.map((contender, place) => ({ lock, contender, place }));
}

/** @param {Params} params @param {AbortSignal} signal */
async function loadRows({ lock, locks: first }, signal) {
  if (lock) {
    const queue = await loadQueue(toText(lock) ?? lock, MAX_CONTENDERS, signal);
    return { rows: pageOf(queue, first), total: queue.length, unnamed: 0, more: queue.length < (queue[0]?.lock.count ?? 0) };
  }
  /** @type {{ locks: { name?: string }[], more: boolean }} */
  const { locks: all, more } = await get('locks', { limit: MAX_LOCKS }, signal);
  // The route of a queue has the name in its path, which a browser can only do for these.
  const names = all.flatMap((each) => (each.name && fitsPath(each.name) ? [each.name] : []));
  const queues = await Promise.all(pageOf(names, first).map((each) => loadQueue(each, FIRST_CONTENDERS, signal)));
  return { rows: queues.flat(), total: names.length, unnamed: all.length - names.length, more };
}

/** @param {string} revision @param {AbortSignal} signal @returns {Promise<string | undefined>} */
async function authorOf(revision, signal) {
  try {
    return (await get('revision', { at: revision }, signal)).user;
  } catch (error) {
    if (hasCode(error, 'compacted')) return undefined;
    throw error;
  }
}

/** @param {Params} params @param {Authors | undefined} known @param {AbortSignal} signal @returns {Promise<Locks>} */
export async function loadLocks(params, known, signal) {
  const loaded = await loadRows(params, signal);
  /** @type {Authors} */
  const authors = new Map();
  // A lookup that fails must not hide the locks. The next load repeats it.
  await Promise.allSettled((session.me?.auth_enabled ? loaded.rows : []).map(async ({ contender: { revision } }) => {
    authors.set(revision, known?.has(revision) ? known.get(revision) : await authorOf(revision, signal));
  }));
  return { ...loaded, authors };
}

/** The value of a contender names its client, and the author of its key is its user. @param {Contender} contender @param {string} [user] */
function who(contender, user) {
  const key = field(contender, 'key') ?? '';
  const value = field(contender, 'value');
  const client = value && (isSecret(key, value) ? 'a hidden value' : keyName(value));
  const label = user ? html`<strong>${name(user)}</strong> ${client}` : client || 'unknown';
  return html`<a href=${link('keys', { key })}>${label}</a>`;
}

/** @param {Lock} lock @param {boolean} isAlone whether the table has only this lock */
function title(lock, isAlone) {
  const waiting = `${count(lock.count - 1)} waiting`;
  const hint = lock.count > lock.queue.length && !isAlone
    ? html`<a href=${link('leases', { lock: fromText(lock.name) })}>${waiting}, show all</a>` : html`<span class="muted">${waiting}</span>`;
  return html`<strong>${name(lock.name)}</strong> ${lock.count > 1 ? html`<div>${hint}</div>` : nothing}`;
}

/** @param {Locks} loaded @param {Params} params */
export function lockTable({ rows, total, unnamed, more, authors }, params) {
  const omitted = unnamed ? html`<p class="muted">Not listed: ${plural(unnamed, 'lock')} whose name a browser cannot send. The page Keys shows all keys.</p>` : nothing;
  if (total === 0 && params.lock) return empty('This lock is free');
  if (total === 0) return unnamed ? omitted : empty('No locks are held', html`Locks and elections appear here with their owners and waiters. Try <code>paxoskv lock</code>.`);
  return html`${table(rows, [
    ['Lock', (row) => (row.place === 0 || row === rows[0] ? title(row.lock, Boolean(params.lock)) : nothing)],
    ['Place', ({ place }) => (place ? html`<span class="badge">waiter ${place}</span>` : html`<span class="badge accent">owner</span>`)],
    ['Who', ({ contender }) => who(contender, authors.get(contender.revision)), 'wide'],
    ['Lease', ({ contender: { lease } }) => (lease ? html`<a class="key" href=${link('leases', { id: lease })}>${lease}</a>` : 'none')],
    ['Time left', ({ lock, contender }) => (contender.remaining ? countdown(contender, lock.at) : '–')],
    ['Since revision', ({ contender }) => contender.revision, 'number'],
  ])}${pager('leases', params, 'locks', total)}${omitted}
    ${more ? html`<p class="muted">Only the first ${plural(total + unnamed, params.lock ? 'contender' : 'lock')} are listed.</p>` : nothing}`;
}
