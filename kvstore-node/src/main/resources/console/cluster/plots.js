// Turns the counters of the members into rates and latencies.
import { html } from 'lit';
import { millis, short } from '../core/format.js';
import { chart } from './chart.js';
/** @import { Counters, Member } from '../core/cluster.js' */

/** @typedef {{ seconds: number, before: Counters, after: Counters }} Interval of one member */

/** Leaves out members that did not answer both times, or have restarted. @param {Member[]} before @param {Member[]} after */
function intervals(before, after) {
  return after.flatMap(({ member_id, status }) => {
    const old = before.find((member) => member.member_id === member_id)?.status;
    const seconds = (Number(status?.uptime_millis) - Number(old?.uptime_millis)) / 1000;
    return status && old && seconds > 0 ? [{ seconds, before: old.counters, after: status.counters }] : [];
  });
}

/** @param {Interval} interval @param {Exclude<keyof Counters, 'latency'>} counter */
const growth = ({ before, after }, counter) => Math.max(0, Number(after[counter]) - Number(before[counter]));

/** @param {number[]} numbers */
const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);

/** @param {Interval[]} all @param {'reads' | 'writes'} counter */
const rate = (all, counter) => sum(all.map((interval) => growth(interval, counter) / interval.seconds));

/** Interpolates within a bucket. Returns NaN without requests. @param {Interval[]} all @param {number} fraction */
function quantile(all, fraction) {
  const bounds = all[0]?.after.latency.map((bucket) => bucket.le_millis) ?? [];
  const counts = bounds.map((_, i) => sum(all.map(({ before, after }) => Number(after.latency[i]?.count) - Number(before.latency[i]?.count))));
  let rank = fraction * sum(counts);
  for (const [i, requests] of counts.entries()) {
    const lower = bounds[i - 1] ?? 0;
    if (requests > 0 && rank <= requests) return lower + (((bounds[i] ?? lower) - lower) * rank) / requests;
    rank -= requests;
  }
  return NaN;
}

/** @param {Interval[]} all */
const syncMillis = (all) => sum(all.map((each) => growth(each, 'sync_micros'))) / sum(all.map((each) => growth(each, 'syncs'))) / 1000;

/** @param {{ at: number, members: Member[] }[]} past */
export function plots(past) {
  const steps = past.slice(1).map(({ members }, i) => intervals(past[i].members, members));
  const times = past.slice(1).map(({ at }) => at);
  return html`<div class="plots">
    ${chart('Requests per second', times, short, [
      { label: 'reads', values: steps.map((step) => rate(step, 'reads')) },
      { label: 'writes', values: steps.map((step) => rate(step, 'writes')) },
    ])}
    ${chart('Latency', times, millis, [
      { label: 'median', values: steps.map((step) => quantile(step, 0.5)) },
      { label: '99 %', values: steps.map((step) => quantile(step, 0.99)) },
    ])}
    ${chart('Disk syncs', times, millis, [
      { label: 'mean', values: steps.map(syncMillis) },
      { label: 'slowest member', values: steps.map((step) => Math.max(...step.map((each) => syncMillis([each])).filter(Number.isFinite))) },
    ])}
  </div>`;
}
