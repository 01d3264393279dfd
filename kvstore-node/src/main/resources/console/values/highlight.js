// Colors JSON and YAML. Libraries for this return markup, which the page does not accept.
import { html } from 'lit';
import { visible } from '../widgets/names.js';
/** @import { Bytes } from '../core/bytes.js' */
/** @import { Format } from './formats.js' */

const STRING = String.raw`"(?:[^"\\\n]|\\.)*"?`;
const LITERAL = String.raw`-?\d[\d.eE+-]*|true|false|null`;
const JSON_TOKENS = new RegExp(`(?<string>${STRING})(?<colon>:)?|(?<literal>${LITERAL})`, 'g');
const YAML_TOKENS = new RegExp(
  String.raw`(?<=^ {0,80}(?:- )?)(?<property>[\w./-]+)(?=:(?: |$))|(?<string>${STRING})`
    + `|(?<=^| )(?<comment>#.*)|(?<=[:-] )(?<literal>${LITERAL})$`,
  'gm',
);

/** @param {Bytes} text @param {Format} format */
export function highlighted(text, format) {
  if (format === 'Text' || format === 'Binary') return visible(text, true);
  const parts = [];
  let end = 0;
  for (const match of text.matchAll(format === 'JSON' ? JSON_TOKENS : YAML_TOKENS)) {
    const groups = match.groups ?? {};
    const kind = groups.colon ? 'property' : Object.keys(groups).find((group) => groups[group] !== undefined);
    parts.push(visible(text.slice(end, match.index), true), html`<span class="token-${kind}">${visible(match[0], true)}</span>`);
    end = match.index + match[0].length;
  }
  return [...parts, visible(text.slice(end), true)];
}
