import { html, svg } from 'lit';
import { time } from '../core/format.js';

const MIN_SPAN_MILLIS = 30_000;

/** Returns 1, 2 or 5 times a power of ten. @param {number} value */
function roundedUp(value) {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * ([1, 2, 5].find((step) => step * power >= value) ?? 10);
}

/**
 * A small plot of lines over time, with their last values. A value that is not finite leaves a gap.
 * @param {string} title @param {{ times: number[], marks: number[] }} axis @param {(value: number) => string} format
 * @param {{ label: string, values: number[] }[]} series
 */
export function chart(title, { times, marks }, format, series) {
  const end = times.at(-1) ?? Date.now();
  const span = Math.max(MIN_SPAN_MILLIS, end - (times[0] ?? end));
  const top = roundedUp(Math.max(1, ...series.flatMap(({ values }) => values.filter(Number.isFinite))));
  /** @param {number[]} values */
  const path = (values) => values.map((value, i) => {
    const point = `${100 - (100 * (end - times[i])) / span} ${100 - (100 * value) / top}`;
    if (!Number.isFinite(value)) return '';
    return Number.isFinite(values[i - 1]) ? `L${point}` : `M${point}h0`;
  }).join('');
  /** @param {number} [value] */
  const last = (value = NaN) => (Number.isFinite(value) ? format(value) : 'none');
  return html`<figure class="card chart">
    <figcaption>
      <h2>${title}</h2>
      ${series.map(({ label, values }, i) => html`<span class="legend series-${i}">${label} <strong>${last(values.at(-1))}</strong></span>`)}
    </figcaption>
    <div class="axis" aria-hidden="true"><span>${format(top)}</span><span>0</span></div>
    <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
      <path class="grid" d="M0 0h100M0 50h100M0 100h100"></path>
      <path class="marks" d=${marks.filter((at) => at >= end - span && at <= end).map((at) => `M${100 - (100 * (end - at)) / span} 0v100`).join('')}></path>
      ${series.map(({ values }, i) => svg`<path class="series-${i}" d=${path(values)}></path>`)}
    </svg>
    <div class="times" aria-hidden="true"><span>${time(end - span)}</span><span>${time(end)}</span></div>
  </figure>`;
}
