import { html, nothing } from 'lit';
import { get, segment, send } from '../core/api.js';
import { field } from '../core/bytes.js';
import { fromTyped } from '../core/escapes.js';
import { ofKey, ofPrefix, rangeOf } from '../core/session.js';
import { ask } from '../widgets/dialog.js';
import { icon } from '../widgets/icons.js';
import { name, rangeName } from '../widgets/names.js';
import { empty } from '../widgets/states.js';
import { table } from '../widgets/table.js';
/** @import { Bytes } from '../core/bytes.js' */
/** @import { PermissionJson } from '../core/session.js' */

/** @typedef {{ name: string, permissions: PermissionJson[] }} Role */

const ACCESS = { read: 'read', write: 'write', readwrite: 'read and write' };

/** @param {Role} role */
const pathOf = (role) => `auth/roles/${segment(role.name)}`;

/** @param {PermissionJson} permission */
export const permissionName = (permission) => html`<span><span class="muted">${ACCESS[permission.access]}</span> ${rangeName(rangeOf(permission))}</span>`;

export function addRole() {
  return ask({
    title: 'New role',
    body: () => html`<label>Name <input name="name" required autocomplete="off" autocapitalize="off"></label>`,
    action: () => 'Create',
    run: (fields) => send('POST', 'auth/roles', { json: { name: fields.name } }),
  });
}

/** @param {Role} role */
function remove(role) {
  return ask({
    title: html`Delete the role ${name(role.name)}?`,
    body: () => html`<p>Its users lose its permissions at once. This cannot be reverted.</p>`,
    action: () => 'Delete',
    isDangerous: true,
    run: () => send('DELETE', pathOf(role)),
  });
}

/** @param {Role} role */
function grant(role) {
  return ask({
    title: html`Add a permission to ${name(role.name)}`,
    body: () => html`
      <label>Access <select name="access">${Object.entries(ACCESS).map(([value, text]) => html`<option value=${value}>${text}</option>`)}</select></label>
      <label>For <select name="scope">
        <option value="prefix">the keys with a prefix</option><option value="key">one key</option><option value="all">all keys</option>
      </select></label>
      <label>Prefix or key <input name="keys" class="key" autocomplete="off" spellcheck="false"></label>`,
    action: () => 'Add',
    run: ({ access, scope, keys }) => {
      if (scope === 'all' && keys) throw new Error('A permission for all keys has no prefix or key. Clear that field.');
      if (scope !== 'all' && !keys) throw new Error(`Enter the ${scope}, or choose all keys.`);
      return add(role, access, scope === 'key' ? 'key' : 'prefix', fromTyped(keys));
    },
  });
}

/**
 * The API replaces the permission that a role has for the same keys, so this asks for the sum of both.
 * @param {Role} role @param {string} access @param {'key' | 'prefix'} scope @param {Bytes} keys
 */
async function add(role, access, scope, keys) {
  const wanted = scope === 'key' ? ofKey(keys) : ofPrefix(keys);
  /** @type {Role} */
  const { permissions } = await get(pathOf(role));
  const hasOther = permissions.filter((permission) => permission.access !== access).map(rangeOf)
    .some(({ start, end }) => start === wanted.start && end === wanted.end);
  await send('PUT', `${pathOf(role)}/permissions`, { query: { access: hasOther ? 'readwrite' : access, [scope]: keys } });
}

/** @param {Role} role @param {PermissionJson} permission */
function revoke(role, permission) {
  const query = { key: field(permission, 'key'), start: field(permission, 'start'), end: field(permission, 'end') };
  return ask({
    title: html`Remove a permission from ${name(role.name)}?`,
    body: () => html`<p>${permissionName(permission)}</p>`,
    action: () => 'Remove',
    isDangerous: true,
    run: () => send('DELETE', `${pathOf(role)}/permissions`, { query }),
  });
}

/** @param {Role[]} roles @param {boolean} mayChange */
export function roleTable(roles, mayChange) {
  if (roles.length === 0) return empty('No roles', 'A role lets its users read or write some keys.');
  /** @param {Role} role */
  const permissionsOf = (role) => (role.name === 'root' ? 'everything' : html`<div class="chips">
    ${role.permissions.map((permission) => html`<span class="chip">${permissionName(permission)}${mayChange
      ? html`<button class="plain" aria-label="Remove this permission" @click=${() => revoke(role, permission)}>${icon('close')}</button>` : nothing}</span>`)}
    ${mayChange ? html`<button class="plain" @click=${() => grant(role)}>Add a permission…</button>` : nothing}
  </div>`);
  return table(roles, [
    ['Role', (role) => html`<strong>${name(role.name)}</strong>`],
    ['Permissions', permissionsOf, 'wide'],
    ['', (role) => (mayChange && role.name !== 'root' ? html`<button class="plain danger" @click=${() => remove(role)}>Delete…</button>` : nothing), 'actions'],
  ]);
}
