import { html } from 'lit';
import { icon } from '../widgets/icons.js';

/** Stands in for the value of a secret. @param {() => void} reveal */
export const mask = (reveal) => html`<div class="mask">
  ${icon('lock')} <span>This is a secret. Its value is hidden.</span>
  <button type="button" @click=${reveal}>Reveal</button>
</div>`;
