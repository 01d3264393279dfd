// Numbers and times for people. The API sends large numbers as strings.

const WHOLE = new Intl.NumberFormat('en', { maximumFractionDigits: 0 });
const SHORT = new Intl.NumberFormat('en', { maximumSignificantDigits: 3, maximumFractionDigits: 2, roundingPriority: 'lessPrecision' });
const CLOCK = new Intl.DateTimeFormat('en', { timeStyle: 'medium', hourCycle: 'h23' });
/** Swedish has the form of ISO 8601, which `pointOf` and the command line read. */
const DAY = new Intl.DateTimeFormat('sv', { dateStyle: 'short', timeStyle: 'medium' });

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

/**
 * Turns a time or a revision as the console shows it into what the API reads, which knows nothing of the browser's time zone.
 * A time without a date is the last such time. All other text is for the node to judge.
 * @param {string} text
 */
export function pointOf(text) {
  if (/^\d{1,3}(,\d{3})+$/.test(text)) return text.replaceAll(',', '');
  const [, day, hours, minutes, seconds = '00', fraction = ''] = /^(?:(\d{4}-\d\d-\d\d)[ T])?(\d\d?):(\d\d)(?::(\d\d)(\.\d{3})?)?(?: \d[\w ]* ago)?$/.exec(text) ?? [];
  if (!hours) return text;
  const local = `${day ?? DAY.format(new Date()).slice(0, 10)} ${hours.padStart(2, '0')}:${minutes}:${seconds}`;
  const date = new Date(local.replace(' ', 'T') + fraction);
  if (Number.isNaN(date.getTime()) || DAY.format(date) !== local) return text;
  // The clock of the browser may be a little behind that of the cluster.
  if (!day && date.getTime() > Date.now() + 600_000) date.setDate(date.getDate() - 1);
  return date.toISOString();
}

/** @param {string} instant */
export const ago = (instant) => `${duration((Date.now() - Date.parse(instant)) / 1000)} ago`;

/** Turns a message of the API into a sentence. @param {string} text */
export const sentence = (text) => text.charAt(0).toUpperCase() + text.slice(1) + (/[.?]$/.test(text) ? '' : '.');
