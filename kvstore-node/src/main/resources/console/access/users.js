import { html, nothing } from 'lit';
import { segment, send } from '../core/api.js';
import { fromText } from '../core/bytes.js';
import { typed } from '../core/escapes.js';
import { session } from '../core/session.js';
import { ask } from '../widgets/dialog.js';
import { icon } from '../widgets/icons.js';
import { name } from '../widgets/names.js';
import { empty } from '../widgets/states.js';
import { table } from '../widgets/table.js';

/** @typedef {{ name: string, has_password: boolean, roles: string[] }} User */

/** @param {User} user */
const pathOf = (user) => `auth/users/${segment(user.name)}`;

const passwordFields = () => html`<label>Password <input name="password" type="password" required autocomplete="new-password"></label>
  <label>Once more <input name="repeated" type="password" required autocomplete="new-password"></label>`;

/** @param {Record<string, string>} fields */
function passwordOf({ password, repeated }) {
  if (password !== repeated) throw new Error('The two passwords differ. Enter both again.');
  return password;
}

export function addUser() {
  return ask({
    title: 'New user',
    body: ({ passwordless }) => html`<label>Name <input name="name" required autocomplete="off" autocapitalize="off"></label>
      ${passwordless ? nothing : passwordFields()}
      <label class="check"><input type="checkbox" name="passwordless"> No password: only a client certificate or an external token</label>`,
    action: () => 'Create',
    run: (fields) => send('POST', 'auth/users', { json: { name: fields.name, password: fields.passwordless ? undefined : passwordOf(fields) } }),
  });
}

/** @param {User} user */
function setPassword(user) {
  return ask({
    title: html`New password for ${name(user.name)}`,
    body: () => html`${passwordFields()}<p class="muted">This ends all logins with the old password.</p>`,
    action: () => 'Set password',
    run: (fields) => send('PUT', `${pathOf(user)}/password`, { json: { password: passwordOf(fields) } }),
  });
}

/** @param {User} user */
function remove(user) {
  return ask({
    title: html`Delete the user ${name(user.name)}?`,
    body: () => html`<p>This ends all logins of the user, and cannot be reverted. The keys stay.</p>`,
    action: () => 'Delete',
    isDangerous: true,
    run: () => send('DELETE', pathOf(user)),
  });
}

/** @param {User} user @param {string[]} roles */
function grant(user, roles) {
  return ask({
    title: html`Grant a role to ${name(user.name)}`,
    body: () => html`<label>Role <select name="role" required>
      <option value="">Choose a role</option>
      ${roles.map((role) => html`<option value=${role}>${typed(fromText(role))}</option>`)}
    </select></label>`,
    action: () => 'Grant',
    run: ({ role }) => send('PUT', `${pathOf(user)}/roles/${segment(role)}`),
  });
}

/** @param {User} user @param {string} role */
function revoke(user, role) {
  return ask({
    title: html`Take the role ${name(role)} from ${name(user.name)}?`,
    body: () => html`<p>This applies at once, also to clients that are logged in.</p>`,
    action: () => 'Revoke',
    isDangerous: true,
    run: () => send('DELETE', `${pathOf(user)}/roles/${segment(role)}`),
  });
}

/** @param {User[]} users @param {string[]} roles all that exist @param {boolean} mayChange */
export function userTable(users, roles, mayChange) {
  if (users.length === 0) return empty('No users', 'To require a login, first create the user root and grant it the role root.');
  /** The cluster rejects the loss of its administrator. @param {User} user */
  const isNeeded = (user) => user.name === 'root' && session.me?.auth_enabled;
  /** @param {User} user */
  const rolesOf = (user) => {
    const missing = [...new Set([...roles, 'root'])].filter((role) => !user.roles.includes(role));
    return html`<div class="chips">
      ${user.roles.map((role) => html`<span class="chip">${name(role)}${mayChange && !(isNeeded(user) && role === 'root')
        ? html`<button class="plain" aria-label="Revoke ${role}" @click=${() => revoke(user, role)}>${icon('close')}</button>` : nothing}</span>`)}
      ${mayChange && missing.length ? html`<button class="plain" @click=${() => grant(user, missing)}>Grant a role…</button>` : nothing}
    </div>`;
  };
  return table(users, [
    ['User', (user) => html`<strong>${name(user.name)}</strong>`],
    ['Logs in with', (user) => (user.has_password ? 'password or certificate' : 'certificate')],
    ['Roles', rolesOf, 'wide'],
    ['', (user) => html`${mayChange && user.has_password ? html`<button class="plain" @click=${() => setPassword(user)}>Password…</button>` : nothing}
      ${mayChange && !isNeeded(user) ? html`<button class="plain danger" @click=${() => remove(user)}>Delete…</button>` : nothing}`, 'actions'],
  ]);
}
