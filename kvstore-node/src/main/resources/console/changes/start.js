// Finds the revision with which the feed of a prefix begins. A watch sends values too, so it should read no more than it shows.
import { get } from '../core/api.js';
import { consistency } from '../core/cluster.js';
import { revisions } from '../core/watch.js';
/** @import { Bytes } from '../core/bytes.js' */

const ENOUGH_CHANGES = 100;

/** These count revisions. Each step back is twice as long as the last, up to the longest. */
const FIRST_STEP = 1000;
const LONGEST_STEP = 20_000;
const MAX_SEARCHED = 200_000;

/**
 * Counts the changes in some revisions, without reading their values.
 * @param {Bytes} prefix @param {boolean} onlyDeleted @param {number} first @param {number} last @param {AbortSignal} signal
 */
async function countChanges(prefix, onlyDeleted, first, last, signal) {
  let total = 0;
  /** @type {import('../core/api.js').Query | undefined} */
  let query = { prefix, from: Math.max(1, first - 1), to: last };
  while (query) {
    /** @type {{ authors: { puts: number, deletes: number }[], cursor?: string }} */
    const { authors, cursor } = await get('changes', { ...query, by_author: true }, signal);
    total += authors.reduce((sum, { puts, deletes }) => sum + deletes + (onlyDeleted ? 0 : puts), 0);
    query = cursor ? { cursor } : undefined;
  }
  return total;
}

/**
 * Goes back until it has passed enough changes of the prefix, however many other keys were written since.
 * A watch can begin with `oldest`. The revisions from `searched` on have no such change before `first`.
 * @param {Bytes} prefix @param {boolean} onlyDeleted @param {AbortSignal} signal
 */
export async function startOf(prefix, onlyDeleted, signal) {
  const { oldest, newest } = await revisions(signal);
  const limit = Math.max(oldest, newest - MAX_SEARCHED);
  let first = Math.max(oldest, newest - FIRST_STEP);
  let searched = newest + 1;
  let found = 0;
  // Counting needs a quorum, and a watch does not.
  for (let step = FIRST_STEP; first > oldest && searched > limit && found < ENOUGH_CHANGES && !consistency(); step = Math.min(2 * step, LONGEST_STEP)) {
    const from = Math.max(limit, searched - 1 - step);
    const changes = await countChanges(prefix, onlyDeleted, from, searched - 1, signal).catch(() => undefined);
    if (changes === undefined) break; // the watch reports the cause
    searched = from;
    found += changes;
    if (changes > 0) first = from;
  }
  return { oldest, first, searched: Math.min(searched, first) };
}
