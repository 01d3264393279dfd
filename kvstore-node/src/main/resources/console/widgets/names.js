// Shows what clients have chosen: keys, and the names of users, roles and locks. Lit inserts them as text.
import { html } from 'lit';
import { fromText, prefixEnd } from '../core/bytes.js';
import { pieces } from '../core/escapes.js';
import { time } from '../core/format.js';
import { link } from '../core/route.js';
/** @import { Bytes } from '../core/bytes.js' */
/** @import { KeyRange } from '../core/session.js' */

/** @param {Bytes} bytes @param {boolean} [hasLines] */
export function visible(bytes, hasLines) {
  return pieces(bytes, hasLines).map(({ text, isEscape }) => (isEscape ? html`<span class="escape">${text}</span>` : text));
}

/** A key or a prefix. Its direction cannot affect the text around it. @param {Bytes} bytes */
export const keyName = (bytes) => html`<bdi class="key" dir="ltr">${visible(bytes)}</bdi>`;

/** A part of a value, on one line. @param {Bytes} bytes */
export const excerpt = (bytes) => keyName(bytes.replace(/[ \t\r\n]+/g, ' ').replace(/^ | $/g, ''));

/** @param {string} text */
export const name = (text) => html`<bdi>${visible(fromText(text))}</bdi>`;

/** @typedef {{ user?: string, lease_expired?: boolean }} Author */

/** Says who made a change, after a space; nothing if that is unknown. @param {Author} [author] */
export const madeBy = ({ user, lease_expired } = {}) => (user ? html` by <strong>${name(user)}</strong>` : lease_expired ? ' by the expiry of a lease' : '');

/** Says who made a change and when, after a space. @param {import('../core/versions.js').Origin} origin */
export const madeIn = (origin) => html`${madeBy(origin)} in revision ${origin.revision}${origin.time ? `, at ${time(origin.time)}` : ''}`;

/** @param {Bytes} key */
export const keyLink = (key) => html`<a href=${link('keys', { key })}>${keyName(key)}</a>`;

/** @param {KeyRange} range */
export function rangeName({ start, end }) {
  if (end === `${start}\0`) return html`key ${keyName(start)}`;
  if (start === '' && end === undefined) return 'all keys';
  if (end === prefixEnd(start)) return html`prefix ${keyName(start)}`;
  return html`keys from ${keyName(start)} ${end === undefined ? 'on' : html`to before ${keyName(end)}`}`;
}

/** Links to a prefix and the folders above it. @param {string} page @param {Bytes} prefix */
export function breadcrumbs(page, prefix) {
  const parts = [...prefix.matchAll(/[^/]*\/|[^/]+/g)];
  return html`<nav class="breadcrumbs" aria-label="Prefix">
    <a href=${link(page)}>All keys</a>
    ${parts.map((part) => html`${' › '}<a href=${link(page, { prefix: prefix.slice(0, part.index) + part[0] })}>${keyName(part[0])}</a>`)}
  </nav>`;
}
