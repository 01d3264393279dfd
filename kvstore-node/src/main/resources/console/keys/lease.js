import { html, nothing } from 'lit';
import { link } from '../core/route.js';
import { notice } from '../widgets/states.js';

/**
 * Warns if a key is a place in the queue of a lock or an election. Such a key ends with the id of its lease.
 * @param {import('../core/bytes.js').Bytes} key @param {string | undefined} lease
 */
export function lockNotice(key, lease) {
  if (!lease || !key.endsWith(`/${lease.replace(/^0+/, '')}`)) return nothing;
  return notice('warning', html`<strong>A client holds a lock with this key, or waits for it.</strong> If you delete the key, another
    client can take the lock while this one is still at work. <a href=${link('leases')}>See the locks</a>`);
}
