import { html } from 'lit';
import { duration } from '../core/format.js';
import { Element } from '../widgets/element.js';
import { bar } from '../widgets/table.js';

/** The time that a lease has left. It runs on between two answers of the node. */
class Countdown extends Element {
  static properties = { end: { type: Number }, ttl: { type: Number } };

  #timer = 0;

  constructor() {
    super();
    this.end = 0;
    this.ttl = 0;
  }

  connectedCallback() {
    super.connectedCallback();
    this.#timer = setInterval(() => this.requestUpdate(), 500);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearInterval(this.#timer);
  }

  render() {
    const left = Math.max(0, (this.end - performance.now()) / 1000);
    return html`<span class="gauge">${bar(left, this.ttl, left < this.ttl / 5 ? 'critical' : '')}
      <span>${duration(left)} <span class="muted">of ${duration(this.ttl)}</span></span></span>`;
  }
}

customElements.define('kv-countdown', Countdown);

/** @param {{ ttl?: string, remaining?: string }} lease @param {number} at when the node said so, as `performance.now()` */
export const countdown = ({ ttl, remaining }, at) =>
  html`<kv-countdown .end=${at + 1000 * Number(remaining)} .ttl=${Number(ttl)}></kv-countdown>`;
