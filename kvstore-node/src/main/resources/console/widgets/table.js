import { html, nothing } from 'lit';
import { count } from '../core/format.js';
import { link } from '../core/route.js';
/** @import { Params } from '../core/route.js' */

export const PAGE_ROWS = 25;

/**
 * @template T
 * @typedef {[title: string, cell: (row: T) => unknown, style?: 'number' | 'wide' | 'actions']} Column
 */

/** @template T @param {T[]} rows @param {Column<T>[]} columns */
export function table(rows, columns) {
  return html`<div class="scrolls"><table>
    <thead><tr>${columns.map(([title, , style]) => html`<th scope="col" class=${style ?? ''}>${title}</th>`)}</tr></thead>
    <tbody>${rows.map((row) => html`<tr>${columns.map(([, cell, style]) => html`<td class=${style ?? ''}>${cell(row)}</td>`)}</tr>`)}</tbody>
  </table></div>`;
}

/** @param {number} part @param {number} whole @param {string} [style] */
export function bar(part, whole, style = '') {
  const percent = whole > 0 ? Math.min(100, (100 * part) / whole) : 0;
  return html`<span class="bar ${style}" aria-hidden="true"><span .style=${`width: ${percent}%`}></span></span>`;
}

/** @param {string} id @param {unknown} title @param {unknown} content @param {unknown} [aside] beside the title */
export function card(id, title, content, aside) {
  return html`<section class="card" id=${id}><header><h2>${title}</h2>${aside}</header>${content}</section>`;
}

/** @param {string} label @param {unknown} value @param {unknown} [detail] */
export function tile(label, value, detail) {
  return html`<div class="tile"><dt>${label}</dt><dd><strong>${value}</strong><span>${detail}</span></dd></div>`;
}

/** Links that switch between views. @param {string} current @param {[id: string, title: string, url: string][]} views */
export function tabs(current, views) {
  return html`<nav class="tabs">${views.map(([id, title, url]) => html`<a href=${url} aria-current=${id === current ? 'page' : 'false'}>${title}</a>`)}</nav>`;
}

/** @param {number} total @param {string | undefined} parameter */
const firstRow = (total, parameter) => (Number(parameter) > 0 && Number(parameter) < total ? Math.floor(Number(parameter)) : 0);

/** Returns the rows of one page. @template T @param {T[]} rows @param {string | undefined} first the parameter of `pager` */
export function pageOf(rows, first) {
  const start = firstRow(rows.length, first);
  return rows.slice(start, start + PAGE_ROWS);
}

/** @param {string} page @param {Params} params @param {string} parameter names the first row @param {number} total */
export function pager(page, params, parameter, total) {
  if (total <= PAGE_ROWS) return nothing;
  const first = firstRow(total, params[parameter]);
  const end = Math.min(total, first + PAGE_ROWS);
  return html`<nav class="pager" aria-label="Pages">
    <span class="muted">${count(first + 1)}–${count(end)} of ${count(total)}</span>
    ${first > 0 ? html`<a href=${link(page, { ...params, [parameter]: first - PAGE_ROWS })}>Previous</a>` : nothing}
    ${end < total ? html`<a href=${link(page, { ...params, [parameter]: end })}>Next</a>` : nothing}
  </nav>`;
}
