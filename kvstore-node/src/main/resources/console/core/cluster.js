// The status of all members. The shell loads it on every page, so the plots have a past when the user comes to them.
import { get } from './api.js';

/**
 * @typedef {object} Counters totals since the start of a member
 * @property {string} reads
 * @property {string} writes
 * @property {string} request_micros
 * @property {string} syncs
 * @property {string} sync_micros
 * @property {{ le_millis?: number, count: string }[]} latency
 *
 * @typedef {object} MemberStatus
 * @property {string} role
 * @property {string} state
 * @property {boolean} ready
 * @property {string} version
 * @property {string} uptime_millis
 * @property {string} revision
 * @property {string} [lag]
 * @property {{ state: string, used_bytes: string, free_bytes: string, quota_bytes: string }} space
 * @property {{ member_id: string, millis: number }[]} round_trips
 * @property {{ archived_index: string, seen_millis_ago: string }} [archiver]
 * @property {Counters} counters
 *
 * @typedef {object} Member
 * @property {string} member_id
 * @property {string} name
 * @property {'voter' | 'learner'} role
 * @property {string} http_address
 * @property {boolean} reachable
 * @property {string} [error]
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
 * @property {{ oldest_revision: string, oldest_time?: string }} [history]
 * @property {{ code: string, severity: string, problem: string, action: string }[]} alarms
 * @property {Member[]} members
 */

export const PAST_MILLIS = 5 * 60_000;

/** @type {{ status?: Status, past: { at: number, members: Member[] }[] }} */
export const cluster = { status: undefined, past: [] };

/** @param {AbortSignal} [signal] */
export async function loadStatus(signal) {
  /** @type {Status} */
  const status = await get('cluster/status', {}, signal);
  const at = Date.now();
  cluster.status = status;
  cluster.past = [...cluster.past.filter((old) => old.at > at - PAST_MILLIS), { at, members: status.members }];
  return status;
}

/** Without a quorum, the console shows what its node has. The shell says so. */
export const consistency = () => (cluster.status?.health === 'unavailable' ? 'stale' : undefined);
