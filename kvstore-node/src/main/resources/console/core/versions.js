// The versions of a key, as far back as undo reaches. A plain read of an old revision ends at the last compaction.
import { get } from './api.js';
import { field } from './bytes.js';
import { consistency } from './cluster.js';
/** @import { Bytes } from './bytes.js' */

/**
 * When and by whom a revision was made, as far as the node knows that and the user may.
 * @typedef {{ revision: string, time?: string, user?: string, lease_expired?: boolean }} Origin
 */

/**
 * @typedef {object} Details
 * @property {string} mod_revision
 * @property {string} [version]
 * @property {string} [lease]
 * @property {boolean} [deleted]
 * @property {boolean} [erased]
 * @property {Bytes} [value] missing if the key was deleted, or the value is erased
 *
 * @typedef {Details & Omit<Origin, 'revision'>} Version
 */

/**
 * Returns a page of versions, the newest first. All changes after the revision `oldest` are known.
 * @param {Bytes} key @param {string | number | undefined} from the newest revision @param {number} limit @param {AbortSignal} [signal]
 * @returns {Promise<{ versions: Version[], oldest: number, cursor?: string }>}
 */
export async function versionsOf(key, from, limit, signal) {
  const page = await get('history', { key_base64: btoa(key), cursor: from, limit, consistency: consistency() }, signal);
  /** @param {Version} json @returns {Version} */
  const versionOf = (json) => ({ ...json, value: json.deleted || json.erased ? undefined : (field(json, 'value') ?? '') });
  return { versions: page.items.map(versionOf), oldest: Number(page.oldest_revision), cursor: page.cursor };
}

/**
 * Returns the last version up to a revision, if the history has one.
 * @param {Bytes} key @param {string | number} revision @param {AbortSignal} [signal]
 */
export const versionAt = async (key, revision, signal) => (await versionsOf(key, revision, 1, signal)).versions.at(0);

/** @param {Version} version */
export const kindOf = ({ deleted, version }) => (deleted ? 'deleted' : version === '1' ? 'created' : 'changed');
