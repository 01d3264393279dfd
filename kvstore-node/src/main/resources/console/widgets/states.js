// What a view shows while it loads, if it is empty, and after an error.
import { html, nothing } from 'lit';
import { Problem } from '../core/api.js';
import { sentence } from '../core/format.js';
import { icon } from './icons.js';
import { name } from './names.js';

/** @type {Record<string, string | undefined>} */
const ADVICE = {
  compacted: 'For revisions before the undo history, use an archive or a snapshot: paxoskv revert --archive, or paxoskv snapshot get.',
  cross_site_request: 'A proxy must pass on the header Host unchanged. In nginx: proxy_set_header Host $http_host;',
  not_routed: 'A proxy in front of the node may not route this path.',
  no_leader: 'The page Cluster shows what is wrong.',
  permission_denied: 'The page Access shows what you may do.',
};

export const loading = () => html`<p class="loading" role="status">Loading…</p>`;

/** @param {string} title @param {unknown} [hint] */
export const empty = (title, hint) => html`<div class="empty"><strong>${title}</strong><span>${hint}</span></div>`;

/** @param {string} severity `critical`, `warning` or `info` @param {unknown} content */
export function notice(severity, content) {
  const isInfo = severity === 'info';
  return html`<div class="notice ${severity}" role=${isInfo ? 'note' : 'alert'}>${isInfo ? nothing : icon('warning')}<div>${content}</div></div>`;
}

/** @param {unknown} error nothing is shown for undefined */
export function failure(error) {
  if (error === undefined) return nothing;
  const problem = error instanceof Problem ? error : undefined;
  const advice = problem?.isUnknown ? 'The change may have been made. Check before you repeat it.' : ADVICE[problem?.code ?? ''];
  return notice('critical', html`${name(sentence(error instanceof Error ? error.message : String(error)))} ${advice}`);
}

/**
 * Shows the last value of a poll, and its error. The shell reports a node that does not answer.
 * @template T @param {{ value?: T, error?: unknown }} poll @param {(value: T) => unknown} view
 */
export function loaded({ value, error }, view) {
  if (value === undefined) return error === undefined ? loading() : failure(error);
  return html`${error instanceof Problem && error.code === 'unreachable' ? nothing : failure(error)}${view(value)}`;
}
