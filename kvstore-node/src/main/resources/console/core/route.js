// Each view has a URL: #/PAGE?NAME=BYTES. Browsers do not send this part, so no key ends up in the log of a proxy.
import { queryString } from './api.js';
import { percentDecoded } from './bytes.js';
/** @import { Bytes } from './bytes.js' */
/** @import { Query } from './api.js' */

/** @typedef {Record<string, Bytes | undefined>} Params */

/** @returns {{ page: string, params: Params }} */
export function currentRoute() {
  const [, page = '', query = ''] = /^#\/([^?]*)\??(.*)$/.exec(location.hash) ?? [];
  const pairs = [...query.matchAll(/([^&=]+)=([^&]*)/g)].map(([, name, value]) => [name, percentDecoded(value)]);
  return { page: page || 'cluster', params: Object.fromEntries(pairs) };
}

/** @param {string} page @param {Query} [params] */
export function link(page, params = {}) {
  return `#/${page}${queryString(params)}`;
}

/** @param {string} page @param {Query} [params] */
export function go(page, params) {
  location.hash = link(page, params);
}
