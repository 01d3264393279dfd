import { html, render } from 'lit';
import { onLossOfAccess } from '../core/session.js';
import { icon } from './icons.js';

const MILLIS = 10_000;
let timer = 0;

const place = /** @type {HTMLElement} */ (document.getElementById('toasts'));
const hide = () => render(undefined, place);

onLossOfAccess(hide);

/** Shows a short message about a completed action, instead of the previous one. @param {unknown} content */
export function toast(content) {
  render(html`<div class="toast"><span>${content}</span><button class="plain" aria-label="Dismiss" @click=${hide}>${icon('close')}</button></div>`, place);
  clearTimeout(timer);
  timer = setTimeout(hide, MILLIS);
}
