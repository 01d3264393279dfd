// Requests to the REST API of the node that served the page.
import { percentEncoded } from './bytes.js';
/** @import { Bytes } from './bytes.js' */

const BASE = new URL('../api/v1/', document.baseURI).href;
const TOKEN = 'paxoskv.token';

/** Longer than a node tries to complete a request. It ends requests to a node that hangs. */
const TIMEOUT_MILLIS = 30_000;

/** @typedef {Record<string, Bytes | number | boolean | undefined>} Query */

/**
 * @typedef {object} Options
 * @property {Query} [query]
 * @property {object} [json] the body
 * @property {Uint8Array<ArrayBuffer>} [body]
 * @property {Record<string, string>} [headers]
 * @property {AbortSignal} [signal]
 */

/** A request that failed. The code is that of the API, `unreachable`, or `not_routed`. */
export class Problem extends Error {
  /** @param {string} code @param {string} detail @param {number} [status] @param {boolean} [isUnknown] */
  constructor(code, detail, status = 0, isUnknown = false) {
    super(detail);
    this.code = code;
    this.status = status;
    /** Whether a change may have taken effect. */
    this.isUnknown = isUnknown;
  }
}

/** @param {string} method */
const noAnswer = (method) => new Problem('unreachable', 'The node does not answer.', 0, method !== 'GET');

/** @param {unknown} error @param {string} code */
export function hasCode(error, code) {
  return error instanceof Problem && error.code === code;
}

/** @type {string | undefined} */
let basic;

/** The login. A token stays in this tab, and ends with it. A password is never stored. */
export const credentials = {
  /** The value of the header `Authorization`, if any. */
  header() {
    const token = sessionStorage.getItem(TOKEN);
    return token ? `Bearer ${token}` : basic;
  },
  /** @param {string} header */
  use(header) {
    if (header.startsWith('Bearer ')) sessionStorage.setItem(TOKEN, header.slice('Bearer '.length));
    else basic = header;
  },
  clear() {
    sessionStorage.removeItem(TOKEN);
    basic = undefined;
  },
};

/** @param {Query} query */
export function queryString(query) {
  const parts = Object.entries(query)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name}=${percentEncoded(String(value))}`);
  return parts.length ? `?${parts.join('&')}` : '';
}

/**
 * Sends a request without a time limit, and returns when its answer begins.
 * @param {string} method @param {string} path below /api/v1/ @param {Options} options
 */
export async function open(method, path, { query = {}, json, body, headers, signal }) {
  // With X-Requested-With, a 401 does not offer Basic, for which the browser would open a dialog.
  const all = new Headers({ 'Accept': 'application/json', 'X-Requested-With': 'fetch', 'X-KV-Erased': 'mark', ...headers });
  const authorization = credentials.header();
  if (authorization && !all.has('Authorization')) all.set('Authorization', authorization);
  if (json) all.set('Content-Type', 'application/json');
  const init = { method, headers: all, body: json ? JSON.stringify(json) : body, signal };
  const response = await fetch(BASE + path + queryString(query), { ...init, cache: 'no-store' }).catch(() => {
    throw noAnswer(method);
  });
  if (response.ok || response.status === 304) return response;
  const problem = await response.json().catch(() => ({}));
  const detail = problem.detail ?? `The answer to /api/v1/${path} was ${response.status} ${response.statusText}.`;
  const isUnknown = problem.outcome ? problem.outcome === 'unknown' : method !== 'GET';
  throw new Problem(problem.code ?? (response.status < 500 ? 'not_routed' : 'unreachable'), detail, response.status, isUnknown);
}

/**
 * Sends a request, and returns its JSON, if any.
 * @param {string} method @param {string} path @param {Options} [options] @returns {Promise<any>}
 */
export async function send(method, path, options = {}) {
  const limit = AbortSignal.timeout(TIMEOUT_MILLIS);
  const signal = options.signal ? AbortSignal.any([options.signal, limit]) : limit;
  const text = await (await open(method, path, { ...options, signal })).text().catch(() => {
    throw noAnswer(method);
  });
  return text ? JSON.parse(text) : undefined;
}

/** @param {string} path @param {Query} [query] @param {AbortSignal} [signal] */
export function get(path, query, signal) {
  return send('GET', path, { query, signal });
}

/** Browsers resolve `.` and `..` in any spelling, so the request would go to another route. @param {string} name */
export const fitsPath = (name) => name !== '.' && name !== '..';

/** Returns a name as one segment of a path. @param {string} name */
export function segment(name) {
  if (!fitsPath(name)) throw new Error(`A browser cannot use the name "${name}". Use etcdctl.`);
  return encodeURIComponent(name);
}
