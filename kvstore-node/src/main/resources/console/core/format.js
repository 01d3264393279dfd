// Numbers and times for people. The API sends large numbers as strings.

const WHOLE = new Intl.NumberFormat('en', { maximumFractionDigits: 0 });
const SHORT = new Intl.NumberFormat('en', { maximumSignificantDigits: 3, maximumFractionDigits: 2, roundingPriority: 'lessPrecision' });
const CLOCK = new Intl.DateTimeFormat('en', { timeStyle: 'medium', hourCycle: 'h23' });
const DAY = new Intl.DateTimeFormat('en', { dateStyle: 'medium', timeStyle: 'medium', hourCycle: 'h23' });

/** @param {number | string} number */
export const count = (number) => WHOLE.format(Number(number));

/** Three digits, or all that are before the point. @param {number} number */
export const short = (number) => (number >= 1000 ? count(number) : SHORT.format(number));

/** @param {number | string} number @param {string} noun */
export const plural = (number, noun) => `${count(number)} ${noun}${Number(number) === 1 ? '' : 's'}`;

/** @param {number | string} bytes */
export function size(bytes) {
  const unit = Math.max(0, Math.min(4, Math.floor(Math.log2(Number(bytes)) / 10)));
  return `${short(Number(bytes) / 1024 ** unit)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][unit]}`;
}

/** @param {number} value */
export const millis = (value) => (value >= 1000 ? `${short(value / 1000)} s` : `${short(value)} ms`);

/** @param {number} seconds */
export function duration(seconds) {
  const s = Math.max(0, Math.round(seconds));
  if (s < 60) return `${s} s`;
  if (s < 3600) return `${Math.floor(s / 60)} min${s % 60 ? ` ${s % 60} s` : ''}`;
  if (s < 86400) return `${Math.floor(s / 3600)} h ${Math.floor((s % 3600) / 60)} min`;
  return `${count(Math.floor(s / 86400))} d ${Math.floor((s % 86400) / 3600)} h`;
}

/** The local time, with the date unless it is today. @param {string | number | undefined} instant */
export function time(instant) {
  if (instant === undefined) return '–';
  const date = new Date(instant);
  return (date.toDateString() === new Date().toDateString() ? CLOCK : DAY).format(date);
}

/** Turns a message of the API into a sentence. @param {string} text */
export const sentence = (text) => text.charAt(0).toUpperCase() + text.slice(1) + (/[.?]$/.test(text) ? '' : '.');
