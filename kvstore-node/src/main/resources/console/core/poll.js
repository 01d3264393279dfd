/** @import { ReactiveControllerHost } from 'lit' */

/** @type {Set<Poll<unknown>>} */
const running = new Set();

/** Loads everything on the page again, for example after a change. */
export function refreshAll() {
  running.forEach((poll) => poll.refresh());
}

document.addEventListener('visibilitychange', () => document.hidden || refreshAll());

/**
 * Loads a value again and again while its element is on the page. After an error it keeps the last value, and goes on.
 * @template T
 */
export class Poll {
  /** @type {T | undefined} */
  value;
  /** @type {unknown} of the last attempt */
  error;

  #host;
  #load;
  #millis;
  #runsHidden;
  #timer = 0;
  #attempt = new AbortController();

  /**
   * @param {ReactiveControllerHost} host @param {(signal: AbortSignal) => Promise<T>} load
   * @param {number} millis the pause between two attempts @param {boolean} [runsHidden] also in a tab that is not shown
   */
  constructor(host, load, millis, runsHidden = false) {
    this.#host = host;
    this.#load = load;
    this.#millis = millis;
    this.#runsHidden = runsHidden;
    host.addController(this);
  }

  hostConnected() {
    running.add(this);
    this.refresh();
  }

  hostDisconnected() {
    running.delete(this);
    this.#stop();
  }

  #stop() {
    clearTimeout(this.#timer);
    this.#attempt.abort();
  }

  /** A slow node is asked less often. @param {number} took milliseconds */
  pauseAfter(took) {
    return Math.max(this.#millis, Math.min(took, 5 * this.#millis));
  }

  async refresh() {
    this.#stop();
    const { signal } = (this.#attempt = new AbortController());
    const start = performance.now();
    try {
      const value = await this.#load(signal);
      if (signal.aborted) return;
      this.value = value;
      this.error = undefined;
    } catch (error) {
      if (signal.aborted) return;
      this.error = error;
    }
    this.#host.requestUpdate();
    const pause = this.pauseAfter(performance.now() - start);
    this.#timer = setTimeout(() => (this.#runsHidden || !document.hidden) && this.refresh(), pause);
  }
}
