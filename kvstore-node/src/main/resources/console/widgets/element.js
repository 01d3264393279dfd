import { LitElement } from 'lit';
/** @import { Params } from '../core/route.js' */

/** An element without a shadow root, so that the style sheets, labels and forms of the page apply to it. */
export class Element extends LitElement {
  createRenderRoot() {
    return this;
  }
}

/** A page. The shell renders it again when the URL, the user or the status of the cluster changes. */
export class Page extends Element {
  /** @type {import('lit').PropertyDeclarations} */
  static properties = { params: { attribute: false } };

  constructor() {
    super();
    /** @type {Params} */
    this.params = {};
  }
}

/**
 * Returns a listener for the submission of a form.
 * @param {(fields: Record<string, string>) => unknown} action
 */
export function submitted(action) {
  return (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    action(fieldsOf(/** @type {HTMLFormElement} */ (event.currentTarget)));
  };
}

/** @param {HTMLFormElement} form @returns {Record<string, string>} */
export function fieldsOf(form) {
  return Object.fromEntries([...new FormData(form)].map(([name, value]) => [name, String(value)]));
}
