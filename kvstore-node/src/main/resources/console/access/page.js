import { html, nothing } from 'lit';
import { fitsPath, get, segment, send } from '../core/api.js';
import { Poll } from '../core/poll.js';
import { link } from '../core/route.js';
import { session } from '../core/session.js';
import { ask } from '../widgets/dialog.js';
import { Page } from '../widgets/element.js';
import { icon } from '../widgets/icons.js';
import { name } from '../widgets/names.js';
import { loaded, notice } from '../widgets/states.js';
import { card, pageOf, pager } from '../widgets/table.js';
import { addRole, permissionName, roleTable } from './roles.js';
import { addUser, userTable } from './users.js';
/** @import { Me } from '../core/session.js' */

/** Parameters: the first rows of `users` and `roles`. */
class AccessPage extends Page {
  #poll = new Poll(this, async (signal) => {
    if (!session.me?.administrator) return undefined;
    const [users, roles] = await Promise.all([this.#load('users', signal), this.#load('roles', signal)]);
    return { users, roles };
  }, 5000);

  /** @param {'users' | 'roles'} kind @param {AbortSignal} signal */
  async #load(kind, signal) {
    /** @type {string[]} */
    const names = (await get(`auth/${kind}`, {}, signal))[kind];
    const shown = pageOf(names, this.params[kind]).filter(fitsPath);
    return { names, rows: await Promise.all(shown.map((each) => get(`auth/${kind}/${segment(each)}`, {}, signal))) };
  }

  /** @param {Map<string, any>} changed */
  willUpdate(changed) {
    if (this.hasUpdated && changed.has('params') && link('', changed.get('params')) !== link('', this.params)) this.#poll.refresh();
  }

  render() {
    const me = session.me;
    if (!me) return nothing;
    const mayChange = me.cluster_administrator;
    /** @param {string} text @param {() => unknown} action */
    const add = (text, action) => (mayChange ? html`<button @click=${action}>${icon('plus')}${text}</button>` : nothing);
    return html`
      <header class="title">
        <h1>Access</h1>
        ${mayChange ? html`<button @click=${() => switchLogin(me)}>${me.auth_enabled ? 'Turn the login off…' : 'Require a login…'}</button>` : nothing}
      </header>
      ${me.auth_enabled ? card('me', 'Your access', ownAccess(me))
        : notice('info', 'No login is required. Every client that reaches a node can read and change all keys.')}
      ${me.administrator && !mayChange ? notice('info', 'Changes of users and roles need the client certificate of root.') : nothing}
      ${me.administrator ? loaded(this.#poll, ({ users, roles }) => html`
        ${card('users', 'Users', [userTable(users.rows, roles.names, mayChange), unmanaged('user', users.names), pager('access', this.params, 'users', users.names.length)], add('New user', addUser))}
        ${card('roles', 'Roles', [roleTable(roles.rows, mayChange), unmanaged('role', roles.names), pager('access', this.params, 'roles', roles.names.length)], add('New role', addRole))}`) : nothing}`;
  }
}

/** The API of etcd accepts names that no path can have. @param {string} kind @param {string[]} names */
function unmanaged(kind, names) {
  return names.filter((each) => !fitsPath(each)).map((each) => notice('warning', html`There is also the ${kind} <code>${each}</code>,
    whose name a browser cannot send. Show or delete it with <code>etcdctl ${kind}</code>.`));
}

/** @param {Me} me */
function ownAccess({ user = '', roles, permissions, administrator }) {
  /** @param {unknown[]} items @param {string} otherwise */
  const chips = (items, otherwise) => (items.length ? items.map((item) => html`<span class="chip">${item}</span>`) : otherwise);
  return html`<dl class="facts">
    <div><dt>User</dt><dd>${name(user)}</dd></div>
    <div><dt>Roles</dt><dd class="chips">${chips(roles.map(name), 'none')}</dd></div>
    <div><dt>Permissions</dt><dd class="chips">${administrator ? 'everything' : chips(permissions.map(permissionName), 'none: ask an administrator for a role')}</dd></div>
  </dl>`;
}

/** @param {Me} me */
function switchLogin({ auth_enabled: isOn }) {
  const word = isOn ? 'disable' : 'enable';
  return ask({
    title: isOn ? 'Turn the login off?' : 'Require a login?',
    body: () => html`<p>${isOn ? 'Every client that reaches a node can then read and change all keys.'
      : 'Every client without a login is then rejected, also this console. You then log in as root.'}</p>
      <label><span>Type <code>${word}</code> to confirm</span><input name="word" autocomplete="off" autocapitalize="off"></label>`,
    action: () => (isOn ? 'Turn off' : 'Require a login'),
    isDangerous: true,
    isComplete: (fields) => fields.word === word,
    run: () => send('POST', `auth/${word}`),
  });
}

customElements.define('kv-access', AccessPage);
