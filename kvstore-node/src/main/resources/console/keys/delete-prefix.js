// Deletes the keys of a prefix in one revision, and only if the dialog has counted each of them.
import { html, nothing } from 'lit';
import { get, hasCode, send } from '../core/api.js';
import { lacksUndoHistory } from '../core/cluster.js';
import { fromTyped, typed } from '../core/escapes.js';
import { plural } from '../core/format.js';
import { link } from '../core/route.js';
import { STAY, ask } from '../widgets/dialog.js';
import { keyName } from '../widgets/names.js';
import { failure, notice } from '../widgets/states.js';
import { toast } from '../widgets/toast.js';
/** @import { Bytes } from '../core/bytes.js' */

const ALSO_NEWER = 'Also delete keys that were created after this count';

const undoLimit = () => (lacksUndoHistory()
  ? 'This node keeps no undo history, so you can undo this only until the next compaction'
  : 'You can undo this as long as the history has it, by default for up to seven days');

/** Counts the keys, and the leases among the first ones. @param {Bytes} prefix */
async function survey(prefix) {
  /** @type {{ count: number, revision: string }} */
  const { count, revision } = await get('kv', { prefix, count_only: true });
  /** @type {{ items: { lease?: string }[] }} */
  const { items } = await get('kv', { prefix, revision, keys_only: true, limit: 1000 });
  return { count, revision, listed: items.length, leased: items.filter(({ lease }) => lease).length };
}

/** @param {Bytes} prefix */
export async function deletePrefix(prefix) {
  try {
    await confirmDeletion(prefix, await survey(prefix));
  } catch (error) {
    toast(failure(error));
  }
}

/** @param {Bytes} prefix @param {Awaited<ReturnType<typeof survey>>} shown */
function confirmDeletion(prefix, shown) {
  /** Why the last attempt has deleted nothing. */
  let refusal = '';
  return ask({
    title: () => `Delete ${plural(shown.count, 'key')}?`,
    body: () => html`${refusal ? notice('warning', refusal) : nothing}
      <p>This deletes every key that starts with ${keyName(prefix)}. </p>
      ${notice('warning', html`${undoLimit()},
        and later only from an archive or a snapshot. <strong>An undo does not bring back keys with a lease</strong>: ${shown.leased} of ${shown.listed < shown.count ? 'the first ' : ''}${plural(shown.listed, 'key')} here.`)}
      <label><span>Type <code>${typed(prefix)}</code> to confirm</span><input name="prefix" class="key" autocomplete="off" spellcheck="false"></label>
      ${refusal ? html`<label class="check"><input type="checkbox" name="newer"> ${ALSO_NEWER}</label>` : nothing}`,
    action: ({ newer }) => `Delete ${plural(shown.count, 'key')}${newer ? ' and all newer ones' : ''}`,
    isDangerous: true,
    isComplete: (fields) => fromTyped(fields.prefix ?? '') === prefix,
    run: async ({ newer }) => {
      try {
        const query = { prefix, if_none_created_after: newer ? undefined : shown.revision };
        return report(prefix, await send('DELETE', 'kv', { query }), shown);
      } catch (error) {
        if (!hasCode(error, 'precondition_failed') && !hasCode(error, 'too_many_keys')) throw error;
        shown = await survey(prefix);
        refusal = hasCode(error, 'too_many_keys')
          ? `This attempt deleted nothing, because the node cannot check so many keys for new ones. To go on, choose "${ALSO_NEWER}".`
          : `This attempt deleted nothing, because keys were created in the meantime. The prefix has ${plural(shown.count, 'key')}.`;
        return STAY;
      }
    },
  });
}

/** @param {Bytes} prefix @param {{ deleted: number, revision: string }} answer @param {{ count: number, revision: string }} shown */
function report(prefix, { deleted, revision }, shown) {
  if (deleted > 0) return toast(html`Deleted ${plural(deleted, 'key')}. <a href=${link('changes', { view: 'revert', prefix, undo: revision })}>Undo…</a>`);
  // Another client was faster, or an attempt whose answer was lost.
  const undo = link('changes', { view: 'revert', prefix, to: shown.revision, only_deleted: true });
  return toast(html`The keys are already deleted. ${shown.count ? html`<a href=${undo}>Undo…</a>` : nothing}`);
}
