import { html, nothing, render } from 'lit';
import { refreshAll } from '../core/poll.js';
import { fieldsOf, submitted } from './element.js';
import { failure } from './states.js';

/** What `run` returns to keep the dialog open. Its body is rendered again. */
export const STAY = Symbol('stay');

/**
 * @typedef {object} Question
 * @property {unknown} title
 * @property {() => unknown} body may have form fields
 * @property {() => string} [action] the text of the button; without it, the dialog only shows something
 * @property {(fields: Record<string, string>) => Promise<unknown>} [run] the dialog shows its error, and stays open
 * @property {(fields: Record<string, string>) => boolean} [isComplete] whether the fields allow the action
 * @property {boolean} [isDangerous]
 * @property {boolean} [isWide]
 */

/** Opens a modal dialog. Returns whether its action has succeeded. @param {Question} question @returns {Promise<boolean>} */
export function ask({ title, body, action, run, isComplete, isDangerous, isWide }) {
  const dialog = document.createElement('dialog');
  dialog.className = isWide ? 'wide' : '';
  dialog.setAttribute('aria-labelledby', 'dialog-title');
  let isBusy = false;
  let isDone = false;
  /** @type {unknown} */
  let error;

  /** @param {Record<string, string>} fields */
  async function submit(fields) {
    if (isBusy || isComplete?.(fields) === false) return;
    isBusy = true;
    error = undefined;
    show();
    try {
      isDone = (await run?.(fields)) !== STAY;
    } catch (failed) {
      error = failed;
    }
    isBusy = false;
    refreshAll();
    if (isDone) dialog.close();
    else show();
  }

  function show() {
    const form = dialog.querySelector('form');
    const isAllowed = !isBusy && isComplete?.(form ? fieldsOf(form) : {}) !== false;
    render(html`<form @submit=${submitted(submit)} @input=${show}>
      <h2 id="dialog-title">${title}</h2>
      ${body()} ${failure(error)}
      <footer>
        <button type="button" ?disabled=${isBusy} @click=${() => dialog.close()}>${action ? 'Cancel' : 'Close'}</button>
        ${action ? html`<button class=${isDangerous ? 'primary danger' : 'primary'} ?disabled=${!isAllowed}>${action()}</button>` : nothing}
      </footer>
    </form>`, dialog);
  }

  show();
  document.body.append(dialog);
  dialog.showModal();
  dialog.addEventListener('cancel', (event) => isBusy && event.preventDefault());
  const left = () => dialog.close();
  addEventListener('hashchange', left);
  return new Promise((resolve) => {
    dialog.addEventListener('close', () => {
      removeEventListener('hashchange', left);
      dialog.remove();
      resolve(isDone);
    });
  });
}
