import { html, nothing } from 'lit';
import { sentence } from '../core/format.js';
import { refreshAll } from '../core/poll.js';
import { go } from '../core/route.js';
import { logIn, session, useToken } from '../core/session.js';
import { Element, submitted } from '../widgets/element.js';
import { name } from '../widgets/names.js';
import { failure, notice } from '../widgets/states.js';

const IS_EXPOSED = location.protocol === 'http:' && !isSecureContext;

/** Asks for a password or a token. They take precedence over a client certificate. */
class Login extends Element {
  static properties = { method: { state: true }, error: { state: true }, isBusy: { state: true } };

  constructor() {
    super();
    this.method = 'Password';
    /** @type {unknown} */
    this.error = undefined;
    this.isBusy = false;
  }

  firstUpdated() {
    document.title = 'Log in · PaxosKV';
    this.querySelector('input')?.focus();
  }

  /** @param {Record<string, string>} fields */
  async #submit({ user, password, token }) {
    this.isBusy = true;
    this.error = undefined;
    try {
      await (this.method === 'Token' ? useToken(token.trim()) : logIn(user, password));
      if (session.me) {
        go('cluster'); // leaves the page on which a user with a certificate logs in
      }
      refreshAll();
    } catch (error) {
      this.error = error;
    }
    this.isBusy = false;
  }

  /** @param {string} method */
  #choose(method) {
    this.method = method;
    this.error = undefined;
  }

  render() {
    return html`<main class="alone"><form class="card login" @submit=${submitted((fields) => this.#submit(fields))}>
      <h1 class="brand"><img src="icon.svg" alt="" width="32" height="32">Log in to PaxosKV</h1>
      ${session.hasEnded ? notice('info', 'Your login has ended. Log in again to continue where you were.') : nothing}
      ${session.rejection ? notice('info', html`${name(sentence(session.rejection))} Log in with a password or a token.`) : nothing}
      ${IS_EXPOSED ? notice('warning', 'This connection is not encrypted. Others in the network can read your password.') : nothing}
      <div class="segments" role="group" aria-label="Log in with">
        ${['Password', 'Token', 'Certificate'].map((method) => html`<button type="button" aria-pressed=${method === this.method} @click=${() => this.#choose(method)}>${method}</button>`)}
      </div>
      ${this.#fields()} ${failure(this.error)}
      ${this.method === 'Certificate' ? nothing : html`<button class="primary" ?disabled=${this.isBusy}>${this.isBusy ? 'Logging in…' : 'Log in'}</button>`}
      ${session.me ? html`<a href="#/">Continue as ${name(session.me.user ?? '')}</a>` : nothing}
    </form></main>`;
  }

  #fields() {
    if (this.method === 'Password') {
      return html`<label>User <input name="user" autocomplete="username" autocapitalize="off" required></label>
        <label>Password <input name="password" type="password" autocomplete="current-password" required></label>`;
    }
    if (this.method === 'Token') {
      return html`<label>Token <input name="token" type="password" autocomplete="off" required></label>
        <p class="muted">From <code>paxoskv login</code>, your OpenID Connect provider, or Kubernetes.</p>`;
    }
    return html`<p>Your browser has sent no certificate of a user. Import yours into the browser, start it again, and open
        this page over HTTPS. The common name is the user.</p>
      <pre class="code">openssl pkcs12 -export -in user.pem -inkey user-key.pem -out user.p12</pre>`;
  }
}

customElements.define('kv-login', Login);
