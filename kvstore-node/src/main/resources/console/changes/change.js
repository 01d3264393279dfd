// What the feed keeps of a change, and the dialog that shows all of it.
import { html, nothing } from 'lit';
import { field, folderOf } from '../core/bytes.js';
import { plural } from '../core/format.js';
import { link } from '../core/route.js';
import { may, ofKey, ofPrefix } from '../core/session.js';
import { kindOf, versionAt } from '../core/versions.js';
import { undo } from '../keys/restore.js';
import { isBinaryObject } from '../values/decoded.js';
import { isSecret } from '../values/mask.js';
import { STYLES, endOfHistory, versionDiff } from '../values/version.js';
import { ask } from '../widgets/dialog.js';
import { keyName, madeIn } from '../widgets/names.js';
import { failure } from '../widgets/states.js';
import { toast } from '../widgets/toast.js';
/** @import { Bytes } from '../core/bytes.js' */
/** @import { ChangeJson, RevisionJson } from '../core/watch.js' */

/** The first 100 bytes, and the rest of their last character. */
const PREVIEW = /^[^]{0,100}[\x80-\xbf]{0,3}/;

/**
 * @typedef {{ number: number, time?: string, size: number, folder: Bytes }} Revision `folder` contains all its keys
 * @typedef {{ revision: Revision, kind: keyof typeof STYLES, key: Bytes, preview: Bytes, isLeased?: boolean }} Change
 */

/** @param {RevisionJson} json @returns {Revision} */
export function revisionOf({ revision, time: written, changes }) {
  let folder = folderOf(field(changes[0] ?? {}, 'key') ?? '');
  for (const change of changes) {
    while (!(field(change, 'key') ?? '').startsWith(folder)) folder = folderOf(folder.slice(0, -1));
  }
  return { number: Number(revision), time: written, size: changes.length, folder };
}

/** @param {Revision} revision @param {ChangeJson} json @returns {Change} */
export function changeOf(revision, json) {
  const key = field(json, 'key') ?? '';
  const value = field(json, 'value') ?? '';
  const summary = isBinaryObject(value) ? 'Kubernetes object' : isSecret(key, value) ? '' : value;
  // A slice would keep the whole value in memory.
  const preview = structuredClone(PREVIEW.exec(summary)?.[0] ?? '');
  return { revision, key, preview, kind: json.type === 'delete' ? 'deleted' : json.version === '1' ? 'created' : 'changed' };
}

/**
 * @param {Bytes} key @param {{ number: number, folder: Bytes, size?: number }} revision
 * @param {Bytes} watched the prefix of the list
 */
export async function inspect(key, revision, watched) {
  try {
    const version = await versionAt(key, revision.number);
    if (Number(version?.mod_revision) !== revision.number || !version) throw new Error(`This change is too old. ${endOfHistory()}`);
    const kind = kindOf(version);
    const previous = kind === 'created' ? undefined : await versionAt(key, revision.number - 1);
    const prefix = revision.folder.startsWith(watched) ? revision.folder : watched;
    const mayRevert = revision.size !== 1 && may('write', ofPrefix(prefix));
    const isChosen = await ask({
      title: keyName(key),
      isWide: true,
      body: () => html`<p><span class="badge ${STYLES[kind]}">${kind}</span>${madeIn({ ...version, revision: version.mod_revision })}.
          <a href=${link('keys', { key, tab: 'history' })}>See its history</a></p>
        ${versionDiff(key, version, previous)}
        ${mayRevert ? html`<p>${revision.size ? `This revision has changed ${plural(revision.size, 'key')}.` : nothing}
          <a href=${link('changes', { view: 'revert', prefix, undo: revision.number })}>Undo this revision…</a></p>` : nothing}`,
      action: may('write', ofKey(key)) ? () => 'Undo for this key…' : undefined,
    });
    if (isChosen) await undo(key, revision.number);
  } catch (error) {
    toast(failure(error));
  }
}
