import { html, render } from 'lit';
import { onLossOfAccess } from '../core/session.js';
import { icon } from './icons.js';

const MILLIS = 10_000;
let timer = 0;

const place = /** @type {HTMLElement} */ (document.getElementById('toasts'));
const hide = () => render(undefined, place);

onLossOfAccess(hide);

/**
 * Shows a short message about an action, instead of the previous one.
 * @param {unknown} content @param {{ stays?: boolean }} [options] it stays until it is dismissed if the user may be away
 */
export function toast(content, { stays } = {}) {
  render(html`<div class="toast"><span>${content}</span><button class="plain" aria-label="Dismiss" @click=${hide}>${icon('close')}</button></div>`, place);
  clearTimeout(timer);
  if (!stays) timer = setTimeout(hide, MILLIS);
}
