// The status of all members. The shell loads it on every page.
import { get } from './api.js';

/**
 * @typedef {{ data_bytes: string, history_bytes: string, log_bytes: string, dead_bytes: string }} Shares
 * @typedef {{ code: string, severity: string, problem: string, action: string }} Alarm
 *
 * @typedef {object} MemberStatus
 * @property {string} role
 * @property {string} state
 * @property {boolean} ready
 * @property {string} version
 * @property {string} uptime_millis
 * @property {string} revision
 * @property {string} [lag]
 * @property {{ state: string, used_bytes: string, free_bytes: string, quota_bytes: string, shares?: Shares }} space
 * @property {{ member_id: string, millis: number }[]} round_trips
 * @property {{ archived_index: string, seen_millis_ago: string }} [archiver]
 *
 * @typedef {object} Member
 * @property {string} member_id
 * @property {string} name
 * @property {'voter' | 'learner'} role
 * @property {string} http_address
 * @property {boolean} reachable
 * @property {string} [error]
 * @property {{ zone: string, host: string, leader_priority: number }} [placement]
 * @property {MemberStatus} [status]
 *
 * @typedef {object} Status
 * @property {string} [cluster_id]
 * @property {string} collected_by
 * @property {'ok' | 'degraded' | 'unavailable'} health
 * @property {{ member_id: string, name: string }} [leader]
 * @property {{ round: string }} [ballot]
 * @property {number} voters
 * @property {number} reachable_voters
 * @property {number} quorum
 * @property {string} revision
 * @property {{ oldest_revision: string, oldest_time?: string, limited_by: string, reason: string }} [undo] how far back undo reaches
 * @property {Alarm[]} alarms
 * @property {Alarm[]} [notices]
 * @property {Member[]} members
 */

/** @type {{ status?: Status, error?: unknown }} the last status, and the error of the last attempt */
export const cluster = { status: undefined, error: undefined };

/** Keeps an error, because most pages work without the status, which a proxy may not route. @param {AbortSignal} [signal] */
export async function loadStatus(signal) {
  try {
    cluster.status = await get('cluster/status', {}, signal);
    cluster.error = undefined;
  } catch (error) {
    if (!signal?.aborted) cluster.error = error;
  }
  return cluster.status;
}

/** A full cluster has a quorum. It rejects only what adds data. */
export const isFull = () => Boolean(cluster.status?.alarms.some(({ code, severity }) => code === 'no_space' && severity === 'critical'));

/** Whether the node is known to keep no undo history. That shows only after its first compaction. */
export const lacksUndoHistory = () => cluster.status?.undo?.limited_by === 'off';

/** Without a quorum, the console shows what its node has. The shell says so. */
export const consistency = () => (cluster.status?.health === 'unavailable' && !isFull() ? 'stale' : undefined);
