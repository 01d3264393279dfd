import { html } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
/** @import { LitElement } from 'lit' */

/** The same as `--row` in the style sheets. */
const ROW_PIXELS = 32;
const SPARE_ROWS = 8;

/** Renders only those rows of a long list that can be seen. They scroll in the host's element of the class `viewport`. */
export class Viewport {
  #host;
  #resizes;

  /** @param {LitElement} host */
  constructor(host) {
    this.#host = host;
    this.#resizes = new ResizeObserver(() => host.requestUpdate());
    host.addController(this);
    host.addEventListener('scroll', () => host.requestUpdate(), { capture: true, passive: true });
  }

  hostConnected() {
    this.#resizes.observe(this.#host);
  }

  hostDisconnected() {
    this.#resizes.disconnect();
  }

  get #box() {
    return this.#host.querySelector('.viewport');
  }

  get isScrolled() {
    return (this.#box?.scrollTop ?? 0) > 0;
  }

  /** @param {number} total */
  #first(total) {
    return Math.max(0, Math.min(total - 1, Math.floor((this.#box?.scrollTop ?? 0) / ROW_PIXELS)) - SPARE_ROWS);
  }

  /** @template T @param {T[]} rows */
  visible(rows) {
    const first = this.#first(rows.length);
    return rows.slice(first, first + Math.ceil(innerHeight / ROW_PIXELS) + 2 * SPARE_ROWS);
  }

  /** Scrolls until this row can be seen. @param {number} index */
  reveal(index) {
    const box = this.#box;
    if (box) box.scrollTop = Math.min(index * ROW_PIXELS, Math.max(box.scrollTop, (index + 1) * ROW_PIXELS - box.clientHeight));
  }

  /** @template T @param {T[]} rows @param {(row: T) => unknown} identity @param {(row: T, index: number) => unknown} view */
  render(rows, identity, view) {
    const first = this.#first(rows.length);
    return html`<div role="presentation" .style=${`height: ${rows.length * ROW_PIXELS}px; padding-top: ${first * ROW_PIXELS}px`}>
      ${repeat(this.visible(rows), identity, (row, i) => view(row, first + i))}
    </div>`;
  }
}
