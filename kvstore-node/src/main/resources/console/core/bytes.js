// Keys and values are bytes, not text. The console keeps them in strings with one character per byte, because these
// compare and sort as the store does, and can be keys of a Map.

/** @typedef {string} Bytes */

const NOT_ASCII = /[\u0080-\uffff]/;
const STRICT = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** @param {Uint8Array} array @returns {Bytes} */
export function fromArray(array) {
  let bytes = '';
  for (let start = 0; start < array.length; start += 8192) {
    bytes += String.fromCharCode(...array.subarray(start, start + 8192));
  }
  return bytes;
}

/** @param {Bytes} bytes */
export function toArray(bytes) {
  const array = new Uint8Array(bytes.length);
  for (let i = 0; i < bytes.length; i++) array[i] = bytes.charCodeAt(i);
  return array;
}

/** @param {string} text @returns {Bytes} */
export function fromText(text) {
  return NOT_ASCII.test(text) ? fromArray(new TextEncoder().encode(text)) : text;
}

/** Returns undefined if the bytes are not UTF-8. @param {Bytes} bytes */
export function toText(bytes) {
  try {
    return NOT_ASCII.test(bytes) ? STRICT.decode(toArray(bytes)) : bytes;
  } catch {
    return undefined;
  }
}

/**
 * Returns a field of an answer, which is in `NAME` or in `NAME_base64`.
 * @param {object} json @param {string} name @returns {Bytes | undefined}
 */
export function field(json, name) {
  const fields = /** @type {Record<string, string | undefined>} */ (json);
  const text = fields[name];
  const encoded = fields[`${name}_base64`];
  if (text !== undefined) return fromText(text);
  return encoded === undefined ? undefined : atob(encoded);
}

/** @param {string} byte */
export function hex(byte) {
  return byte.charCodeAt(0).toString(16).padStart(2, '0');
}

/** @param {Bytes} bytes */
export function percentEncoded(bytes) {
  return bytes.replace(/[^\w./~-]/g, (byte) => `%${hex(byte)}`);
}

/** @param {string} text @returns {Bytes} */
export function percentDecoded(text) {
  return fromText(text).replace(/%([0-9a-f]{2})/gi, (_, digits) => String.fromCharCode(parseInt(digits, 16)));
}

/** Returns the first key after all keys with this prefix; undefined if there is none. @param {Bytes} prefix */
export function prefixEnd(prefix) {
  let last = prefix.length - 1;
  while (last >= 0 && prefix[last] === '\xff') last--;
  return last < 0 ? undefined : prefix.slice(0, last) + String.fromCharCode(prefix.charCodeAt(last) + 1);
}

/** Returns the folder of a key, with its slash. @param {Bytes} key */
export function folderOf(key) {
  return key.slice(0, key.lastIndexOf('/') + 1);
}
