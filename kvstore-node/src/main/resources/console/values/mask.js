// The one rule for which values stay hidden until the user asks. Each view that shows a value, or a part of it, follows it.
import { html } from 'lit';
import { icon } from '../widgets/icons.js';
/** @import { Bytes } from '../core/bytes.js' */
/** @import { Item } from './decoded.js' */

const FOLDER = /(^|\/)secrets\//;

/** The kind follows the name of its field: in CBOR after one byte, and in JSON or YAML in any layout, also inside a string. */
const KIND = /kind(?:[^]Secret|[\s"':=\\nrt]*Secret(?:List)?(?![A-Za-z]))/;

/** An object that only refers to a Secret has its kind too, but no data. */
const DATA = /(?<!meta)data\W|stringData/;

/** Whether a value may hold a Secret of Kubernetes, in any encoding. @param {Bytes} value */
function holdsSecret(value) {
  if (value.split('k8s\0').slice(1).some((object) => object.slice(0, 60).includes('Secret'))) return true;
  const text = value.replace(/\\u00([0-7][0-9a-f])/gi, (_, digits) => String.fromCharCode(parseInt(digits, 16)));
  return KIND.test(text) && DATA.test(text);
}

/**
 * Whether a value stays hidden.
 * @param {Bytes} key @param {Bytes} value all of it, also if the view shows only a part
 * @param {Item} [decoded] if the view shows this instead of the stored bytes
 */
export function isSecret(key, value, { yaml, kind, hidden } = {}) {
  if (yaml && (kind === undefined || kind === 'Secret')) return false; // the node has left out the data
  return FOLDER.test(key) || (!(yaml && hidden) && holdsSecret(value));
}

/** Stands in for the value of a secret. @param {() => void} reveal */
export const mask = (reveal) => html`<div class="mask">
  ${icon('lock')} <span>This is a secret. Its value is hidden.</span>
  <button type="button" @click=${reveal}>Reveal</button>
</div>`;

/** Stands beside a secret that was revealed. @param {() => void} hide */
export const hider = (hide) => html`<button type="button" class="plain" @click=${hide}>${icon('lock')}Hide the secret</button>`;
