import { html, nothing, render } from 'lit';
import { refreshAll } from '../core/poll.js';
import { onLossOfAccess, session } from '../core/session.js';
import { fieldsOf, submitted } from './element.js';
import { failure } from './states.js';
import { toast } from './toast.js';

/** What `run` returns to keep the dialog open. It is rendered again. */
export const STAY = Symbol('stay');

/**
 * @typedef {object} Question
 * @property {unknown} title or a function that returns it
 * @property {(fields: Record<string, string>) => unknown} body may have form fields
 * @property {(fields: Record<string, string>) => string | undefined} [action] the text of the button; without it, the dialog only shows something
 * @property {(fields: Record<string, string>) => Promise<unknown>} [run] the dialog shows its error, and stays open
 * @property {(fields: Record<string, string>) => boolean} [isComplete] whether the fields allow the action
 * @property {boolean} [isDangerous]
 * @property {boolean} [isWide]
 */

/**
 * Opens a modal dialog, which closes if the user loses any access. Returns whether its action has succeeded.
 * @param {Question} question @returns {Promise<boolean>}
 */
export async function ask({ title, body, action, run, isComplete, isDangerous, isWide }) {
  if (!session.me) return false; // the login has ended while the question was prepared
  const dialog = document.createElement('dialog');
  dialog.className = isWide ? 'wide' : '';
  dialog.setAttribute('aria-labelledby', 'dialog-title');
  let isBusy = false;
  let isDone = false;
  /** @type {unknown} */
  let error;

  /** @param {Record<string, string>} fields */
  async function submit(fields) {
    if (isBusy || !action?.(fields) || isComplete?.(fields) === false) return;
    isBusy = true;
    error = undefined;
    show();
    const ended = new AbortController();
    // An action can take many requests, and leaving would stop it halfway.
    addEventListener('beforeunload', (event) => event.preventDefault(), { signal: ended.signal });
    try {
      isDone = (await run?.(fields)) !== STAY;
    } catch (failed) {
      error = failed;
    }
    ended.abort();
    isBusy = false;
    refreshAll();
    if (isDone) dialog.close();
    else if (dialog.open) show();
    else toast(failure(error ?? 'The action was not completed.'), { stays: true });
  }

  function show() {
    const form = dialog.querySelector('form');
    const fields = form ? fieldsOf(form) : {};
    const isAllowed = !isBusy && isComplete?.(fields) !== false;
    const button = action?.(fields);
    render(html`<form @submit=${submitted(submit)} @input=${show}>
      <h2 id="dialog-title">${typeof title === 'function' ? title() : title}</h2>
      ${body(fields)} ${failure(error)}
      <footer>
        <button type="button" ?disabled=${isBusy} @click=${() => dialog.close()}>${button ? 'Cancel' : 'Close'}</button>
        ${button ? html`<button class=${isDangerous ? 'primary danger' : 'primary'} ?disabled=${!isAllowed}>${button}</button>` : nothing}
      </footer>
    </form>`, dialog);
  }

  show();
  document.body.append(dialog);
  dialog.showModal();
  dialog.addEventListener('cancel', (event) => isBusy && event.preventDefault());
  const closed = new AbortController();
  addEventListener('hashchange', () => dialog.close(), { signal: closed.signal });
  onLossOfAccess(() => {
    dialog.close();
    if (error !== undefined) toast(failure(error)); // it may say that a part of the work is left
  }, closed.signal);
  return new Promise((resolve) => {
    dialog.addEventListener('close', () => {
      closed.abort();
      dialog.remove();
      resolve(isDone);
    });
  });
}
