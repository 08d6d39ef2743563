import { Poller } from './poller.js';

/** A proxy that follows the leader leads to one node again after so many answers of that node. */
const LATEST_ANSWERS = 20;

/** Keeps asking each member: first the node that served this page, then those that are named. */
export class Connections {
  #origin = new URL('.', document.baseURI);
  #pollers = new Map();
  /** Who gave the latest answers at this page's address. */
  #servedBy = [];
  #options;
  #own;

  /** @param options intervalMs, and onStatus and onSilence, which hear of each node */
  constructor(options) {
    this.#options = options;
    let id = null;
    this.#own = this.#poller(this.#origin, {
      onStatus: (status, at) => {
        id = status.nodeId;
        this.#servedBy = [...this.#servedBy, id].slice(-LATEST_ANSWERS);
        this.#options.onStatus(status, at);
      },
      onSilence: (failure) => this.#options.onSilence(id, failure),
    });
  }

  /** The node that served this page; null if not known, or if several do in turn behind one address. */
  get servedBy() {
    return new Set(this.#servedBy).size === 1 ? this.#servedBy[0] : null;
  }

  /** Where this member is asked. */
  base(id, address) {
    return id === this.servedBy ? this.#origin : new URL(`${location.protocol}//${address}${this.#origin.pathname}`);
  }

  hurry() {
    [this.#own, ...this.#pollers.values()].forEach((poller) => poller.hurry());
  }

  /** Asks these from now on, and nobody else but the node that served this page. */
  keepTo(members) {
    const wanted = new Map(members.filter(({ id }) => !this.#servedBy.includes(id)).map(({ id, address }) => [`${id} ${address}`, { id, address }]));
    for (const [key, poller] of this.#pollers) {
      if (!wanted.has(key)) {
        poller.stop();
        this.#pollers.delete(key);
      }
    }
    for (const [key, { id, address }] of wanted) {
      if (!this.#pollers.has(key)) {
        const heard = { ...this.#options, onSilence: (failure) => this.#options.onSilence(id, failure) };
        this.#pollers.set(key, this.#poller(this.base(id, address), heard));
      }
    }
  }

  #poller(base, { onStatus, onSilence }) {
    return new Poller(base, { intervalMs: this.#options.intervalMs, onAnswer: onStatus, onSilence });
  }
}
