// The frame around all pages: navigation, the login, and the health of the cluster.
import { html, nothing } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { credentials, hasCode } from '../core/api.js';
import { cluster, isFull, loadStatus } from '../core/cluster.js';
import { Poll } from '../core/poll.js';
import { currentRoute, link } from '../core/route.js';
import { identify, logOut, onLossOfAccess, session } from '../core/session.js';
import { Element } from '../widgets/element.js';
import { icon } from '../widgets/icons.js';
import { name } from '../widgets/names.js';
import { empty, failure, loading, notice } from '../widgets/states.js';
import './login.js';
import { switchTheme } from './theme.js';
/** @import { Params } from '../core/route.js' */

// All pages are loaded at the start. One that is loaded later would be missing just when the node is down.
import '../access/page.js';
import '../changes/page.js';
import '../cluster/page.js';
import '../keys/page.js';
import '../leases/page.js';
import '../usage/page.js';

/** @type {{ id: string, title: string, symbol: import('../widgets/icons.js').IconName, view: (params: Params) => unknown }[]} */
const PAGES = [
  { id: 'cluster', title: 'Cluster', symbol: 'cluster', view: (params) => html`<kv-cluster .params=${params}></kv-cluster>` },
  { id: 'keys', title: 'Keys', symbol: 'key', view: (params) => html`<kv-keys .params=${params}></kv-keys>` },
  { id: 'changes', title: 'Changes', symbol: 'clock', view: (params) => html`<kv-changes .params=${params}></kv-changes>` },
  { id: 'usage', title: 'Usage', symbol: 'bars', view: (params) => html`<kv-usage .params=${params}></kv-usage>` },
  { id: 'leases', title: 'Leases and locks', symbol: 'lock', view: (params) => html`<kv-leases .params=${params}></kv-leases>` },
  { id: 'access', title: 'Access', symbol: 'user', view: (params) => html`<kv-access .params=${params}></kv-access>` },
];

const HEALTH = { ok: 'Healthy', degraded: 'Degraded', unavailable: 'Unavailable' };

/** A request to a node that hangs fails only much later. After this time, the last status no longer counts as current. */
const LATE_MILLIS = 5000;

class App extends Element {
  #poll = new Poll(this, (signal) => this.#load(signal), 1500, true);
  #isLate = false;

  /** After each loss of access, the page starts again without what it has loaded. */
  #losses = 0;

  constructor() {
    super();
    addEventListener('hashchange', () => this.requestUpdate());
    addEventListener('keydown', (event) => this.#onKey(event));
    onLossOfAccess(() => {
      this.#losses++;
      cluster.status = undefined;
    });
  }

  /** @param {AbortSignal} signal */
  async #load(signal) {
    const timer = setTimeout(() => {
      this.#isLate = true;
      this.requestUpdate();
    }, LATE_MILLIS);
    try {
      await identify(signal);
      this.requestUpdate();
      if (session.me) await loadStatus(signal);
      return true;
    } finally {
      clearTimeout(timer);
      if (!signal.aborted) this.#isLate = false;
    }
  }

  get #isSilent() {
    return this.#isLate || hasCode(this.#poll.error, 'unreachable');
  }

  /** A slash moves to the search field of the page. @param {KeyboardEvent} event */
  #onKey(event) {
    if (event.key !== '/' || event.ctrlKey || event.metaKey) return;
    if (event.target instanceof HTMLElement && event.target.closest('input, textarea, select, dialog')) return;
    const search = /** @type {HTMLElement | null} */ (this.querySelector('input[type=search]'));
    search?.focus();
    if (search) event.preventDefault();
  }

  render() {
    if (!session.me) {
      if (this.#poll.value) return html`<kv-login></kv-login>`;
      return html`<main class="alone">${this.#poll.error ? failure(this.#poll.error) : loading()}</main>`;
    }
    const route = currentRoute();
    if (route.page === 'login') return html`<kv-login></kv-login>`;
    const page = PAGES.find(({ id }) => id === route.page);
    document.title = `${page?.title ?? 'Not found'} · PaxosKV`;
    return html`
      <button class="skip" @click=${() => this.querySelector('main')?.focus()}>Skip to the content</button>
      <aside>
        <a class="brand" href=${link('cluster')}><img src="icon.svg" alt="" width="26" height="26">PaxosKV</a>
        <nav aria-label="Pages">
          ${PAGES.map(({ id, title, symbol }) => html`<a href=${link(id)} aria-current=${id === page?.id ? 'page' : 'false'}>${icon(symbol)}<span>${title}</span></a>`)}
        </nav>
        ${this.#footer()}
      </aside>
      <main tabindex="-1" class=${this.#isSilent || this.#poll.error ? 'outdated' : ''}>
        ${this.#banner(route.page)}
        ${page ? keyed(this.#losses, page.view(route.params)) : empty('There is no such page', 'Choose one from the navigation.')}
      </main>`;
  }

  #footer() {
    const health = this.#isSilent || this.#poll.error || cluster.error ? undefined : cluster.status?.health;
    const unknown = this.#isSilent ? 'No answer' : cluster.error || this.#poll.error ? 'Status unknown' : 'Connecting…';
    const user = session.me?.user;
    return html`<footer>
      <a id="health" href=${link('cluster')}><span class="dot ${health ?? ''}"></span>${health ? (isFull() ? 'Full' : HEALTH[health]) : unknown}</a>
      <button class="plain" aria-label="Switch between light and dark" title="Light or dark" @click=${switchTheme}>${icon('theme')}</button>
      ${user ? html`<span id="user">${icon('user')}${name(user)}</span>` : nothing}
      ${credentials.header() ? html`<button class="plain" @click=${logOut}>Log out</button>` : nothing}
      ${session.me?.auth_enabled && !credentials.header() ? html`<a href=${link('login')}>Switch user</a>` : nothing}
    </footer>`;
  }

  /** @param {string} page */
  #banner(page) {
    const status = cluster.status;
    if (this.#poll.error && !this.#isSilent) return failure(this.#poll.error);
    if (this.#isSilent) {
      const others = status?.members.filter((member) => member.member_id !== status.collected_by && member.reachable) ?? [];
      const links = others.map((member) => html` <a href="${location.protocol}//${member.http_address}/ui/${location.hash}">${name(member.name)}</a>`);
      return notice('warning', html`<strong>This node does not answer. Reconnecting…</strong>
        The page shows what was last known. ${links.length ? html`You can also open the console of${links}.` : nothing}`);
    }
    if (status?.health !== 'unavailable' || page === 'cluster') return nothing;
    if (status.alarms.some(({ code }) => code === 'removed')) {
      return notice('critical', html`<strong>This node was removed from the cluster.</strong> Open the console of a member.`);
    }
    if (isFull()) {
      return notice('critical', html`<strong>The cluster is full.</strong> It rejects writes that add data. Reads, deletions and
        compaction work. <a href=${link('cluster')}>See what takes the space</a>`);
    }
    return notice('critical', html`<strong>The cluster is unavailable.</strong> You see the data of this node, which may be
      old, and changes will fail. <a href=${link('cluster')}>See what is wrong</a>`);
  }
}

customElements.define('kv-app', App);
