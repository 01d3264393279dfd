// What takes the disk space of the members: current data, history, log, and dead space.
import { html, nothing } from 'lit';
import { hasCode, send } from '../core/api.js';
import { cluster, lacksUndoHistory } from '../core/cluster.js';
import { size } from '../core/format.js';
import { session } from '../core/session.js';
import { ask } from '../widgets/dialog.js';
import { name } from '../widgets/names.js';
import { notice } from '../widgets/states.js';
import { bar, card, table } from '../widgets/table.js';
import { toast } from '../widgets/toast.js';

function compact() {
  const revision = cluster.status?.revision;
  return ask({
    title: 'Compact the history?',
    body: () => html`<p>This removes from the store all versions that were replaced or deleted up to revision ${revision}. Current data stays.
        Watchers that lag must read their keys again.</p>
      ${lacksUndoHistory() ? notice('warning', 'This node keeps no undo history. Afterwards, only an archive or a backup can undo an earlier change.')
        : notice('warning', html`The undo history keeps the old values, and <code>paxoskv erase-history</code> erases them there. If it is
          turned off, or the node is ephemeral, only an archive or a backup can undo an earlier change afterwards.`)}`,
    action: () => 'Compact',
    isDangerous: true,
    run: async () => {
      try {
        await send('POST', 'admin/compactions', { json: { revision } });
        toast('Compacted. The old versions are now dead space.');
      } catch (error) {
        if (!hasCode(error, 'compacted')) throw error;
        toast(`The history is already compacted up to revision ${revision}.`);
      }
    },
  });
}

export function spaceCard() {
  const rows = (cluster.status?.members ?? []).flatMap(({ name: member, status }) => (
    status?.space.shares ? [{ member, used: Number(status.space.used_bytes), ...status.space.shares }] : []));
  if (rows.length === 0) return nothing;
  /** @param {string} bytes @param {number} used */
  const share = (bytes, used) => html`<span class="gauge">${bar(Number(bytes), used)}${size(bytes)}</span>`;
  return card('space', 'Disk space', html`${table(rows, [
    ['Member', (row) => name(row.member)],
    ['Current data', (row) => share(row.data_bytes, row.used)],
    ['History', (row) => share(row.history_bytes, row.used)],
    ['Log', (row) => share(row.log_bytes, row.used)],
    ['Dead space', (row) => share(row.dead_bytes, row.used)],
    ['Used', (row) => size(row.used), 'number'],
  ])}<p class="muted">Dead space holds nothing that can be read. A member frees it when that is worth the writes, or when
    the member is full.</p>`,
  session.me?.administrator ? html`<button class="plain" @click=${compact}>Compact the history…</button>` : nothing);
}
