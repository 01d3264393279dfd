// Reads the wire format of Protocol Buffers without a schema.
import { hex, toText } from '../core/bytes.js';
/** @import { Bytes } from '../core/bytes.js' */

/** @typedef {{ number: number, value: bigint | Bytes }} Field */

const MAX_DEPTH = 16;

/** Returns the fields of a message; undefined if the bytes are none. @param {Bytes} bytes @returns {Field[] | undefined} */
export function fieldsOf(bytes) {
  let at = 0;
  const varint = () => {
    for (let value = 0n, shift = 0n; at < bytes.length && shift < 70n; shift += 7n) {
      const byte = bytes.charCodeAt(at++);
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return BigInt.asIntN(64, value);
    }
    return undefined;
  };
  /** @param {number} length */
  const take = (length) => (length >= 0 && at + length <= bytes.length ? bytes.slice(at, (at += length)) : undefined);
  /** @type {Record<number, (() => bigint | Bytes | undefined) | undefined>} by wire type */
  const readers = { 0: varint, 1: () => take(8), 2: () => take(Number(varint() ?? -1)), 5: () => take(4) };

  const fields = [];
  while (at < bytes.length) {
    const tag = Number(varint() ?? 0);
    const value = tag >= 8 && tag < 2 ** 31 ? readers[tag & 7]?.() : undefined;
    if (value === undefined) return undefined;
    fields.push({ number: tag >> 3, value });
  }
  return fields;
}

/** Returns all values of a field that is a string or a message. @param {Field[]} fields @param {number} number */
export function all(fields, number) {
  return fields.flatMap((field) => (field.number === number && typeof field.value === 'string' ? [field.value] : []));
}

/** @param {Field[]} fields @param {number} number */
export const message = (fields, number) => fieldsOf(all(fields, number)[0] ?? '') ?? [];

/** @param {Field[]} fields @param {number} number */
export const text = (fields, number) => toText(all(fields, number)[0] ?? '') ?? '';

/**
 * Returns fields by their numbers, as indented lines. Without a schema, a string and a message can only be guessed.
 * Kubernetes writes each empty string, so these are left out.
 * @param {Field[]} fields @param {number} depth @returns {string[]}
 */
export function outline(fields, depth) {
  return fields.flatMap(({ number, value }) => {
    const label = `${'  '.repeat(depth)}${number}:`;
    if (typeof value === 'bigint') return [`${label} ${value}`];
    if (value === '') return [];
    const string = toText(value);
    if (string !== undefined && !/\p{Cc}/u.test(string)) return [`${label} ${JSON.stringify(string)}`];
    const nested = depth < MAX_DEPTH ? fieldsOf(value) : undefined;
    if (nested) return [label, ...outline(nested, depth + 1)];
    return [`${label} ${string === undefined ? `0x${value.replace(/[^]/g, hex)}` : JSON.stringify(string)}`];
  });
}
