import { html } from 'lit';
import { millis, short } from '../core/format.js';
import { chart } from './chart.js';

/**
 * @typedef {'reads' | 'writes' | 'failures' | 'median_millis' | 'p99_millis' | 'sync_millis' | 'slowest_sync_millis'} Figure
 * @typedef {{ time: string } & Partial<Record<Figure, number>>} Point
 */

/** @param {Point[]} points @param {number[]} marks the times of events */
export function plots(points, marks) {
  const axis = { times: points.map(({ time }) => Date.parse(time)), marks };
  /** @param {string} label @param {Figure} figure */
  const line = (label, figure) => ({ label, values: points.map((point) => point[figure] ?? NaN) });
  return html`<div class="plots">
    ${chart('Requests per second', axis, short, [line('reads', 'reads'), line('writes', 'writes'), line('failures', 'failures')])}
    ${chart('Latency', axis, millis, [line('median', 'median_millis'), line('99 %', 'p99_millis')])}
    ${chart('Disk syncs', axis, millis, [line('mean', 'sync_millis'), line('slowest member', 'slowest_sync_millis')])}
  </div>`;
}
