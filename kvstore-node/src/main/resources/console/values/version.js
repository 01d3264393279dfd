import { html, nothing } from 'lit';
import { consistency } from '../core/cluster.js';
import { kindOf } from '../core/versions.js';
import { diff } from './diff-view.js';
/** @import { Bytes } from '../core/bytes.js' */
/** @import { Version } from '../core/versions.js' */

export const STYLES = { created: 'ok', changed: 'accent', deleted: 'critical' };

/** Says why the node has shown no earlier version. */
export const endOfHistory = () => (consistency()
  ? 'Without a quorum, versions from before the last compaction cannot be read.'
  : 'The history does not reach further back.');

/** Shows what a version has changed. @param {Bytes} key @param {Version} version @param {Version | undefined} previous */
export function versionDiff(key, version, previous) {
  if (version.erased) return html`<p class="muted">This value is erased.</p>`;
  const isFirst = kindOf(version) === 'created';
  const gap = isFirst ? '' : !previous ? endOfHistory() : previous.erased ? 'The previous value is erased.' : '';
  const before = isFirst ? undefined : previous?.value;
  return html`${gap ? html`<p class="muted">${gap}</p>` : nothing}
    ${before === undefined && version.deleted ? nothing : diff(key, before, version.value)}`;
}
