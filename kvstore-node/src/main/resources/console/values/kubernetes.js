// Objects of a Kubernetes API server. Built-in kinds are protobuf in an envelope, custom resources are JSON.
import { fromText, toText } from '../core/bytes.js';
import { all, fieldsOf, message, outline, text } from './protobuf.js';
/** @import { Bytes } from '../core/bytes.js' */
/** @import { Field } from './protobuf.js' */

/** @typedef {{ apiVersion: string, kind: string, name: string, fields?: Field[] }} KubernetesObject `fields` of protobuf */

const MAGIC = 'k8s\0';

/** @param {Bytes} value */
export const isProtobuf = (value) => value.startsWith(MAGIC);

/** @param {string} namespace @param {string} name */
const qualified = (namespace, name) => (namespace ? `${namespace}/${name}` : name);

/** @param {Bytes} value @returns {KubernetesObject | undefined} */
export function kubernetesObject(value) {
  if (isProtobuf(value)) {
    const envelope = fieldsOf(value.slice(MAGIC.length)) ?? [];
    const type = message(envelope, 1);
    const fields = message(envelope, 2);
    const metadata = message(fields, 1);
    const name = qualified(text(metadata, 3), text(metadata, 1));
    return text(type, 2) ? { apiVersion: text(type, 1), kind: text(type, 2), name, fields } : undefined;
  }
  if (!value.startsWith('{') || !value.includes('"apiVersion"')) return undefined;
  try {
    const { apiVersion, kind, metadata: { name, namespace = '' } } = JSON.parse(toText(value) ?? '');
    const isObject = [apiVersion, kind, name, namespace].every((part) => typeof part === 'string');
    return isObject ? { apiVersion, kind, name: qualified(namespace, name) } : undefined;
  } catch {
    return undefined;
  }
}

/** Whether a value stays hidden until the user asks. @param {Bytes} key @param {Bytes} [value] */
export function isSecret(key, value = '') {
  return /(^|\/)secrets\//.test(key) || kubernetesObject(value)?.kind === 'Secret';
}

/** Returns an object in protobuf as YAML: the metadata by name, and all else by number. @param {KubernetesObject} object */
export function describe({ apiVersion, kind, fields = [] }) {
  const metadata = message(fields, 1);
  /** @param {string} label @param {unknown} value */
  const line = (label, value) => (value ? [`  ${label}: ${value}`] : []);
  /** @param {string} label @param {number} number @param {(item: Bytes) => string} view */
  const list = (label, number, view) => {
    const items = all(metadata, number).map((item) => `    ${view(item)}`);
    return items.length ? [`  ${label}:`, ...items] : [];
  };
  /** @param {Bytes} item @param {number} number */
  const part = (item, number) => text(fieldsOf(item) ?? [], number);
  /** @param {Bytes} item */
  const pair = (item) => `${part(item, 1)}: ${JSON.stringify(part(item, 2))}`;
  /** @param {number} number */
  const timestamp = (number) => new Date(Number(message(metadata, number)[0]?.value) * 1000).toJSON()?.replace('.000', '');
  return fromText([
    `apiVersion: ${apiVersion}`,
    `kind: ${kind}`,
    'metadata:',
    ...line('name', text(metadata, 1)),
    ...line('namespace', text(metadata, 3)),
    ...line('uid', text(metadata, 5)),
    ...line('generation', metadata.find(({ number }) => number === 7)?.value),
    ...line('creationTimestamp', timestamp(8)),
    ...line('deletionTimestamp', timestamp(9)),
    ...list('labels', 11, pair),
    ...list('annotations', 12, pair),
    ...list('ownerReferences', 13, (item) => `- ${part(item, 1)} ${part(item, 3)}`),
    ...list('finalizers', 14, (item) => `- ${toText(item)}`),
    ...list('managedFields', 17, (item) => `- manager: ${part(item, 1)}`),
    '# the other fields, by their protobuf numbers',
    ...outline(fields.filter(({ number }) => number !== 1), 0),
  ].join('\n'));
}
