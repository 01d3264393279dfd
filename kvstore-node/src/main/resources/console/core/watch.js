// Follows changes. EventSource cannot send a token, so this reads the stream with fetch.
import { Problem, get, hasCode, open } from './api.js';
/** @import { Bytes } from './bytes.js' */

/** A node sends something every 15 seconds. */
const SILENCE_MILLIS = 40_000;
const RETRY_MILLIS = 1000;
const MAX_EVENT_CHARACTERS = 64 << 20;

/**
 * @typedef {{ type: 'put' | 'delete', version?: string, lease?: string }} ChangeJson also `key` and `value`
 * @typedef {{ revision: string, time?: string, changes: ChangeJson[] }} RevisionJson
 * @typedef {object} Listener
 * @property {(revision: RevisionJson) => void} onRevision
 * @property {(error?: unknown) => void} onState without an error when it is connected
 * @property {() => void} onGap changes were left out, because they were compacted or too large
 */

/**
 * Calls the listener until the signal aborts. After an error, it continues behind the last event.
 * A hidden tab has no connection, because over plain HTTP all tabs share six.
 * @param {Bytes} prefix @param {number} first the first revision @param {Listener} listener @param {AbortSignal} signal
 */
export async function watch(prefix, first, listener, signal) {
  /** @type {number | undefined} */
  let next = first;
  while (!signal.aborted) {
    if (document.hidden) await new Promise((resolve) => document.addEventListener('visibilitychange', resolve, { once: true, signal }));
    try {
      for await (const { id, type, data } of events({ prefix, from_revision: next }, listener, signal)) {
        const json = type === 'progress' || !data ? undefined : JSON.parse(data);
        if (type === 'problem') throw new Problem(json.code, json.detail, json.status);
        if (json) listener.onRevision(json);
        if (id) next = Number(id) + 1;
      }
    } catch (error) {
      if (signal.aborted) return;
      if (document.hidden) continue;
      if (hasCode(error, 'compacted') || hasCode(error, 'event_too_large')) {
        next = hasCode(error, 'compacted') ? await oldestAfter(next, signal) : undefined;
        listener.onGap();
        continue;
      }
      listener.onState(error instanceof Problem ? error : new Problem('unreachable', 'The node does not answer.'));
    }
    await new Promise((resolve) => setTimeout(resolve, RETRY_MILLIS));
  }
}

/** Returns the revisions that a watch can begin with; 1 without an answer. @param {AbortSignal} signal */
export async function revisions(signal) {
  const now = await get('revision', { at: '-0s', consistency: 'stale' }, signal).catch(() => ({}));
  return { oldest: Number(now.compact_revision ?? 0) + 1, newest: Number(now.revision ?? 1) };
}

/**
 * Returns where the history begins now, or undefined to continue with the next change.
 * @param {number | undefined} compacted @param {AbortSignal} signal @returns {Promise<number | undefined>}
 */
async function oldestAfter(compacted, signal) {
  const { oldest } = await revisions(signal);
  return compacted !== undefined && oldest > compacted ? oldest : undefined;
}

/** @param {import('./api.js').Query} query @param {Listener} listener @param {AbortSignal} signal */
async function* events(query, listener, signal) {
  const connection = new AbortController();
  document.addEventListener('visibilitychange', () => document.hidden && connection.abort(), { signal: connection.signal });
  let silence = setTimeout(() => connection.abort(), SILENCE_MILLIS);
  try {
    const headers = { Accept: 'text/event-stream' };
    const response = await open('GET', 'watch', { query, headers, signal: AbortSignal.any([signal, connection.signal]) });
    const reader = /** @type {ReadableStream} */ (response.body).pipeThrough(new TextDecoderStream()).getReader();
    listener.onState();
    let line = '';
    /** @type {Record<string, string | undefined>} */
    let fields = {};
    for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
      clearTimeout(silence);
      silence = setTimeout(() => connection.abort(), SILENCE_MILLIS);
      const parts = chunk.value.split('\n');
      for (const end of parts.slice(0, -1)) {
        line += end;
        const colon = line.indexOf(':');
        if (colon > 0) fields[line.slice(0, colon)] = line.slice(colon + 1).trimStart();
        if (line === '') {
          yield { id: fields.id, type: fields.event, data: fields.data };
          fields = {};
        }
        line = '';
      }
      line += parts.at(-1);
      if (line.length > MAX_EVENT_CHARACTERS) throw new Problem('event_too_large', 'A revision is too large to show.');
    }
  } finally {
    clearTimeout(silence);
    connection.abort();
  }
}
