// Gives one key an earlier state. The node decides what that means, by the same rules as for a prefix.
import { html, nothing } from 'lit';
import { get, send } from '../core/api.js';
import { field } from '../core/bytes.js';
import { diff } from '../values/diff-view.js';
import { ask } from '../widgets/dialog.js';
import { keyName, madeIn } from '../widgets/names.js';
import { failure, notice } from '../widgets/states.js';
import { toast } from '../widgets/toast.js';
/** @import { Bytes } from '../core/bytes.js' */

/** Executes all parts of a revert. @param {import('../core/api.js').Query} query */
async function revert(query) {
  const { left, skipped, cursor } = await send('POST', 'revert', { query });
  if (left[0]?.reason === 'erased') throw new Error('Nothing was written: the old value was erased after this preview.');
  if (left.length || skipped) throw new Error('Nothing was written: the key has changed since this preview, or is too large.');
  if (cursor) await revert({ cursor });
}

/** Whether a key was written between a revision and the preview. @param {Bytes} key @param {number} undone @param {string} previewed */
async function isSuperseded(key, undone, previewed) {
  const { items: [item] } = await get('diff', { key, undo: undone, to: previewed });
  return !item || item.action === 'keep';
}

/**
 * Offers to give a key the state that it had in a revision.
 * @param {Bytes} key @param {number} to @param {boolean} [isUndo] whether the user means to lose only the next revision
 */
export async function restore(key, to, isUndo = false) {
  try {
    const { items: [item], revision } = await get('diff', { key, from: to });
    if (!item) return toast(html`${keyName(key)} is already as it was then.`);
    if (item.action === 'erased') return toast(notice('warning', html`${keyName(key)} cannot be restored, because its old value is erased.`));
    const losesWrites = isUndo && await isSuperseded(key, to + 1, revision);
    const isLeased = item.action === 'skip';
    const verb = item.action === 'delete' ? 'Delete' : 'Restore';
    await ask({
      title: isLeased ? html`${keyName(key)} cannot be restored` : html`${verb} ${keyName(key)}?`,
      isWide: true,
      isDangerous: losesWrites || item.action === 'delete',
      body: () => html`
        ${isLeased ? notice('warning', html`<strong>This key has or had a lease,</strong> like a lock or the registration of a service.
          Without its lease it would never end, and could block a lock for good. Its client must write it again.`) : nothing}
        ${losesWrites && !isLeased ? notice('warning', html`<strong>This key was written again later.</strong> If you continue, the later changes are lost.`) : nothing}
        <p class="muted">${item.after ? 'Last changed' : 'Deleted'}${madeIn(item.last_change)}.</p>
        ${diff(key, item.after && (field(item.after, 'value') ?? ''), item.before && (field(item.before, 'value') ?? ''))}`,
      action: isLeased ? undefined : () => (losesWrites ? `${verb} anyway` : verb),
      run: async () => {
        await revert({ key, to, plan_revision: revision });
        toast(html`${verb}d ${keyName(key)}.`);
      },
    });
    return undefined;
  } catch (error) {
    return toast(failure(error));
  }
}

/** Offers to undo what a revision did to a key. @param {Bytes} key @param {number} revision */
export const undo = (key, revision) => restore(key, revision - 1, true);
