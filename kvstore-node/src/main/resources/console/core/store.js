// Reads and writes single keys. A key is never in the path, where a browser would resolve `..`.
import { get, hasCode, send } from './api.js';
import { field, toArray } from './bytes.js';
import { consistency } from './cluster.js';
/** @import { Bytes } from './bytes.js' */

/** @typedef {{ value: Bytes, mod_revision: string, create_revision: string, version: string, lease?: string }} Entry */

/** For a key and its value together, in any cluster. A node checks its own limit. */
export const MAX_BYTES = 10 * 1024 * 1024;

/** @param {Omit<Entry, 'value'>} json @returns {Entry} */
export function entryOf(json) {
  const { mod_revision, create_revision, version, lease } = json;
  return { value: field(json, 'value') ?? '', mod_revision, create_revision, version, lease };
}

/**
 * Returns null if the key does not exist.
 * @param {Bytes} key
 * @param {{ revision?: number, known?: Entry | null, signal?: AbortSignal }} [options] a known entry is not sent again
 * @returns {Promise<Entry | null>}
 */
export async function read(key, { revision, known, signal } = {}) {
  const query = { key_base64: btoa(key), revision, consistency: consistency() };
  try {
    if (known) {
      const headers = { 'If-None-Match': `"${known.mod_revision}"` };
      const changed = await send('GET', 'kv', { query, headers, signal });
      return changed ? entryOf(changed) : known;
    }
    return entryOf(await get('kv', query, signal));
  } catch (error) {
    if (hasCode(error, 'key_not_found')) return null;
    throw error;
  }
}

/**
 * Writes or deletes a key, if it is still as it was read. Fails with `precondition_failed` otherwise. The key keeps its lease.
 * @param {Bytes} key @param {Entry | null} base @param {Bytes | undefined} value undefined deletes
 */
export function write(key, base, value) {
  /** @type {Record<string, string>} */
  const headers = base ? { 'If-Match': `"${base.mod_revision}"` } : { 'If-None-Match': '*' };
  const query = { key_base64: btoa(key) };
  return value === undefined
    ? send('DELETE', 'kv', { query, headers })
    : send('PUT', 'kv', { query: { ...query, lease: base?.lease }, headers, body: toArray(value) });
}
