import { html, nothing } from 'lit';
import { get, hasCode, segment, send } from '../core/api.js';
import { field } from '../core/bytes.js';
import { count, plural } from '../core/format.js';
import { link } from '../core/route.js';
import { may, ofKey, session } from '../core/session.js';
import { STAY, ask } from '../widgets/dialog.js';
import { keyLink } from '../widgets/names.js';
import { empty, notice } from '../widgets/states.js';
import { pageOf, pager, table } from '../widgets/table.js';
import { countdown } from './countdown.js';
/** @import { Bytes } from '../core/bytes.js' */
/** @import { Params } from '../core/route.js' */

const MAX_LEASES = 1000;

/** @typedef {{ id: string, ttl: string, remaining: string, keys: Bytes[], keyCount: number }} Lease `keys` may be only the first */

/** Returns nothing if the lease has ended, or the user may not read its keys. @param {string} id @param {AbortSignal} [signal] */
async function loadLease(id, signal) {
  try {
    const json = await get(`leases/${segment(id)}`, {}, signal);
    const keys = json.keys.map((/** @type {object} */ key) => field(key, 'key'));
    return [/** @type {Lease} */ ({ ...json, keys, keyCount: keys.length })];
  } catch (error) {
    if (hasCode(error, 'lease_not_found') || hasCode(error, 'permission_denied')) return [];
    throw error;
  }
}

/** @param {Params} params @param {AbortSignal} signal */
export async function loadLeases({ id }, signal) {
  if (id) return { leases: await loadLease(id, signal), more: false, at: performance.now() };
  /** @type {{ leases: (Omit<Lease, 'keys' | 'keyCount'> & { keys: number })[], more: boolean }} */
  const { leases, more } = await get('usage/leases', { limit: MAX_LEASES }, signal);
  const all = leases.map((json) => ({ ...json, keys: json.keys ? [field(json, 'key') ?? ''] : [], keyCount: json.keys }));
  return { leases: all, more, at: performance.now() };
}

/** @param {Lease} lease @param {number} limit */
function keyList({ keys, keyCount }, limit) {
  if (keyCount === 0) return html`<span class="muted">none</span>`;
  const shown = keys.slice(0, limit);
  return html`${shown.map((key, i) => html`${i ? html`<br>` : nothing}${keyLink(key)}`)}
    ${keyCount > shown.length ? html`<span class="muted">and ${count(keyCount - shown.length)} more</span>` : nothing}`;
}

/** A revocation has no condition, so this reads the keys once more before it. @param {Lease} lease */
function revoke(lease) {
  let shown = lease;
  return ask({
    title: html`Revoke the lease <span class="key">${lease.id}</span>?`,
    body: () => html`${shown === lease ? nothing : notice('warning', 'The lease was not revoked, because it got other keys in the meantime.')}
      <p>This deletes its ${plural(shown.keyCount, 'key')}, and releases its locks. Its client may still be at work.</p>
      ${shown.keyCount ? html`<div>${keyList(shown, 10)}</div>` : nothing}`,
    action: () => (shown === lease ? 'Revoke' : 'Revoke with all its keys'),
    isDangerous: true,
    run: async () => {
      const [current] = shown === lease ? await loadLease(lease.id) : [];
      const seen = new Set(lease.keys);
      const unlisted = lease.keyCount - seen.size;
      if (!current || current.keys.filter((key) => !seen.has(key)).length <= unlisted) return send('DELETE', `leases/${lease.id}`);
      shown = current;
      return STAY;
    },
  });
}

/** @param {{ leases: Lease[], more: boolean, at: number }} loaded @param {Params} params */
export function leaseTable({ leases, more, at }, params) {
  if (params.id && leases.length === 0) return empty('No such lease', 'It has ended, or it has keys that you may not read.');
  if (leases.length === 0) return empty('No leases', 'A lease deletes its keys when its client stops renewing it.');
  /** @param {Lease} lease */
  const mayRevoke = ({ keys, keyCount }) => session.me?.administrator || (keys.length === keyCount && keys.every((key) => may('write', ofKey(key))));
  return html`${table(pageOf(leases, params.leases), [
    ['Lease', ({ id }) => html`<a class="key" href=${link('leases', { id })}>${id}</a>`],
    ['Time left', (lease) => countdown(lease, at)],
    ['Keys', (lease) => keyList(lease, 1000), 'wide'],
    ['', (lease) => (mayRevoke(lease) ? html`<button class="plain danger" @click=${() => revoke(lease)}>Revoke…</button>` : nothing), 'actions'],
  ])}${pager('leases', params, 'leases', leases.length)}
    ${more ? html`<p class="muted">There are more leases. Open one from its key, or enter its id.</p>` : nothing}`;
}
