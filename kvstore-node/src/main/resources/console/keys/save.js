// Each change of one key goes through this dialog: it shows the difference first, and detects a conflict.
import { html, nothing } from 'lit';
import { Problem, hasCode } from '../core/api.js';
import { may, ofKey } from '../core/session.js';
import { read, write } from '../core/store.js';
import { diff } from '../values/diff-view.js';
import { formatOf, isJson } from '../values/formats.js';
import { merged } from '../values/line-diff.js';
import { isSecret } from '../values/mask.js';
import { STAY, ask } from '../widgets/dialog.js';
import { keyName } from '../widgets/names.js';
import { notice } from '../widgets/states.js';
import { toast } from '../widgets/toast.js';
import { lockNotice } from './lease.js';
/** @import { Bytes } from '../core/bytes.js' */
/** @import { Entry } from '../core/store.js' */

/** The errors of a write whose key is not as it was read. */
const CONFLICTS = ['precondition_failed', 'key_not_found', 'lease_not_found'];

/** @type {Set<Bytes>} the keys with a write whose outcome is unknown; this outlasts a dialog, as the edit does */
const unanswered = new Set();

/**
 * Returns whether the key has the wanted state.
 * @param {Bytes} key @param {Entry | null} base what the user has seen @param {Bytes | undefined} value undefined deletes
 * @param {{ isRevealed?: boolean, warning?: string }} [options] `isRevealed`: whether the user has seen the value of a secret
 */
export function save(key, base, value, { isRevealed, warning } = {}) {
  const [verb, done] = value === undefined ? ['Delete', 'Deleted'] : base ? ['Save', 'Saved'] : ['Create', 'Created'];
  let current = base;
  /** @type {Bytes | undefined} */
  let both;
  /** A key that has ended with its lease must not come back without one. */
  let hasEnded = false;
  /** A secret that the user has typed does not reveal one that another client has written. */
  const reveals = () => isRevealed && (current === base || (base !== null && isSecret(key, base.value)));
  const conflict = () => html`
    ${notice('warning', html`<strong>This key was ${current ? `written in revision ${current.mod_revision}` : 'deleted'} in the meantime.</strong>
      ${unanswered.has(key) ? 'An earlier attempt of yours got no answer, and may be a part of this change.' : 'This attempt saved nothing.'}
      ${both === undefined ? 'If you continue, the other change is lost.' : 'The changes are on different lines, so both can stay.'}`)}
    <h3>The other change</h3>${diff(key, base?.value, current?.value, reveals())}
    <h3>What you would change now</h3>`;
  const review = () => html`${current === base ? nothing : conflict()} ${diff(key, current?.value, both ?? value, reveals())}
    ${value === undefined ? lockNotice(key, current?.lease) : nothing}
    ${warning ? notice('warning', warning) : nothing}
    ${current?.lease && value !== undefined ? html`<p class="muted">The key keeps its lease, and ends with it.</p>` : nothing}`;

  /** @param {boolean} isOwn whether a write of this user has done it */
  const finish = (isOwn) => {
    unanswered.delete(key);
    toast(isOwn ? html`${done} ${keyName(key)}.` : html`${keyName(key)} ${value === undefined ? 'is already deleted' : 'already has this value'}.`);
  };

  async function run() {
    const wanted = both ?? value;
    try {
      await write(key, current, wanted);
      return finish(true);
    } catch (error) {
      if (error instanceof Problem && error.isUnknown) unanswered.add(key);
      if (!CONFLICTS.some((code) => hasCode(error, code)) || !may('read', ofKey(key))) throw error;
    }
    const hadLease = Boolean(current?.lease);
    current = await read(key);
    if (current?.value === wanted) return finish(unanswered.has(key));
    hasEnded = hadLease && !current;
    both = base && current && value !== undefined ? combined(base.value, value, current.value) : undefined;
    return STAY;
  }

  return ask({
    title: () => (hasEnded ? html`${keyName(key)} cannot be saved` : html`${verb} ${keyName(key)}?`),
    isWide: true,
    isDangerous: value === undefined,
    body: () => (hasEnded ? notice('warning', html`<strong>This key had a lease, and was deleted in the meantime.</strong> Without its
      lease it would never end, so its client must write it again. Your edit stays in the editor.`) : review()),
    action: () => (hasEnded ? undefined : current === base ? verb : both === undefined ? `${verb} anyway` : 'Save both changes'),
    run,
  });
}

/** Merges only text, and not if that breaks JSON. @param {Bytes} base @param {Bytes} mine @param {Bytes} theirs */
function combined(base, mine, theirs) {
  if ([base, mine, theirs].some((value) => formatOf(value) === 'Binary')) return undefined;
  const both = merged(base, mine, theirs);
  return both !== undefined && isJson(mine) && !isJson(both) ? undefined : both;
}
