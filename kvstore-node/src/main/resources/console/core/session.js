// Who is logged in, and what this user may do. The node checks each request: this only hides what it would reject.
import { Problem, credentials, get, send } from './api.js';
import { field, fromText, prefixEnd } from './bytes.js';
/** @import { Bytes } from './bytes.js' */

/**
 * @typedef {{ access: 'read' | 'write' | 'readwrite' }} PermissionJson also `key`, or `start` and `end`
 * @typedef {{ start: Bytes, end?: Bytes }} KeyRange without an end, it is endless
 * @typedef {object} Me
 * @property {boolean} auth_enabled
 * @property {string} [user]
 * @property {string[]} roles
 * @property {boolean} administrator
 * @property {boolean} cluster_administrator
 * @property {PermissionJson[]} permissions
 */

/** @type {{ me?: Me, hasEnded: boolean, rejection?: string }} `me` is missing while a login is needed */
export const session = { me: undefined, hasEnded: false };

const losses = new EventTarget();

/**
 * Calls a listener when the login ends, the user changes, or the user loses a permission. The listener removes what was
 * loaded before. @param {() => void} listener @param {AbortSignal} [signal]
 */
export const onLossOfAccess = (listener, signal) => losses.addEventListener('loss', listener, { signal });

/** @param {Me | undefined} me */
function become(me) {
  const before = session.me;
  const held = /** @type {const} */ (['read', 'write']).flatMap((access) => granted(access).map((range) => ({ access, range })));
  session.me = me;
  if (!before || JSON.stringify(before) === JSON.stringify(me)) return;
  const keepsAll = me !== undefined && me.user === before.user
    && (me.administrator || !before.administrator) && (me.cluster_administrator || !before.cluster_administrator)
    && held.every(({ access, range }) => may(access, range));
  if (!keepsAll) losses.dispatchEvent(new Event('loss'));
}

/** Asks the node who the user is. This also keeps the token alive. @param {AbortSignal} [signal] */
export async function identify(signal) {
  const used = credentials.header();
  try {
    become(await get('auth/me', {}, signal));
    session.hasEnded = false;
  } catch (error) {
    if (!(error instanceof Problem) || (error.status !== 401 && error.code !== 'permission_denied')) throw error;
    if (credentials.header() !== used) return; // a login has overtaken this request
    session.hasEnded ||= Boolean(session.me?.auth_enabled);
    become(undefined);
    session.rejection = error.status === 401 || used ? undefined : error.message; // the certificate names no user
    credentials.clear();
  }
}

/** @param {string} header */
async function tryLogin(header) {
  await send('GET', 'auth/me', { headers: { Authorization: header } });
  credentials.use(header);
}

/** @param {string} user @param {string} password */
export async function logIn(user, password) {
  try {
    credentials.use(`Bearer ${(await send('POST', 'auth/login', { json: { user, password } })).token}`);
  } catch (error) {
    if (!(error instanceof Problem) || error.status < 503) throw error;
    // A token needs a quorum, but each node can check a password. So the user can still see what is wrong.
    await tryLogin(`Basic ${btoa(fromText(`${user}:${password}`))}`);
  }
}

/** @param {string} token */
export async function useToken(token) {
  if (!/^[!-~]+$/.test(token)) throw new Error('This is not a token: it has spaces or special characters.');
  await tryLogin(`Bearer ${token}`);
}

/** Loads the page again, so that no data of the user stays in memory. */
export function logOut() {
  credentials.clear();
  location.replace(location.pathname);
}

/** @param {Bytes} key @returns {KeyRange} */
export const ofKey = (key) => ({ start: key, end: `${key}\0` });

/** @param {Bytes} prefix @returns {KeyRange} */
export const ofPrefix = (prefix) => ({ start: prefix, end: prefixEnd(prefix) });

/** Returns the keys of a permission or a watcher. No key is empty, so `\0` is the start of all. @param {object} json */
export function rangeOf(json) {
  const key = field(json, 'key');
  const prefix = field(json, 'prefix');
  if (key !== undefined) return ofKey(key);
  if (prefix !== undefined) return ofPrefix(prefix);
  const start = field(json, 'start') ?? '';
  return { start: start === '\0' ? '' : start, end: field(json, 'end') };
}

/** @param {'read' | 'write'} access */
function granted(access) {
  return (session.me?.permissions ?? [])
    .filter((permission) => permission.access.includes(access))
    .map(rangeOf)
    .sort((a, b) => (a.start < b.start ? -1 : 1));
}

/** Whether the user's permissions together cover a range. @param {'read' | 'write'} access @param {KeyRange} range */
export function may(access, { start, end }) {
  let covered = start;
  for (const permitted of granted(access)) {
    if (permitted.start > covered) return false;
    if (permitted.end === undefined || (end !== undefined && permitted.end >= end)) return true;
    if (permitted.end > covered) covered = permitted.end;
  }
  return false;
}

/** Returns the prefixes that the user's permissions name. @param {'read' | 'write'} access */
export function prefixes(access) {
  const whole = granted(access).filter(({ start, end }) => end === prefixEnd(start));
  return [...new Set(whole.map(({ start }) => start))];
}

export const mayWriteSomething = () => granted('write').length > 0;
