import { MOST_EVENTS } from './accounts.js';
import { EventStream } from './event-stream.js';
import { getJson } from './http.js';

const KINDS = ['leader-changed', 'leader-lost', 'leadership-acquired', 'leadership-lost', 'members-changed'];
const TIMEOUT_MS = 3_000;
const RETRY_MS = 5_000;

/** All events that a node remembers, oldest first. */
export const loadHistory = (base) => getJson(new URL('election/history', base), TIMEOUT_MS);

/** One node's history: loaded, then kept up by its events. */
export class Feed {
  #members;
  #onEvents;
  #onUnavailable;
  #nodeId = null;
  #base = null;
  #source = null;
  #retry = null;
  #events = [];
  #loaded = false;

  /**
   * @param members gives the ids of the present members
   * @param onEvents hears all events, oldest first, whenever there is a new one; whose they are; and whether the last
   *     has just happened
   * @param onUnavailable hears that this node offers none
   */
  constructor({ members, onEvents, onUnavailable }) {
    this.#members = members;
    this.#onEvents = onEvents;
    this.#onUnavailable = onUnavailable;
  }

  get nodeId() {
    return this.#nodeId;
  }

  get base() {
    return this.#base;
  }

  /** Listens to this node from now on, and to no other. */
  follow(nodeId, base) {
    this.#close();
    this.#nodeId = nodeId;
    this.#base = base;
    const source = new EventStream(new URL('election/events', base), {
      onOpen: () => {
        this.#events = []; // After a restart of the node, its numbers begin anew.
        this.#load(source, base);
      },
      onEvent: (kind, id, data) => {
        if (KINDS.includes(kind)) {
          this.#add({ id, event: kind, ...JSON.parse(data) });
        }
      },
      onRefused: () => {
        this.#onUnavailable(nodeId);
        this.#retry = setTimeout(() => this.follow(nodeId, base), RETRY_MS);
      },
    });
    this.#source = source;
  }

  /** Opens a new stream, because one that was open during an outage may stay silent without ever failing. */
  reconnect() {
    if (this.#nodeId !== null) {
      this.follow(this.#nodeId, this.#base);
    }
  }

  #close() {
    this.#source?.close();
    clearTimeout(this.#retry);
    this.#events = [];
    this.#loaded = false;
  }

  async #load(source, base) {
    const history = await loadHistory(base).catch(() => []);
    if (source === this.#source) {
      const key = ({ id, event }) => `${id} ${event}`;
      const known = new Set(history.map(key));
      // No event tells the first list, so that nobody could say who has joined in the next.
      const list = { event: 'members-known', reason: this.#members().join(', '), at: history.at(-1)?.at ?? new Date().toISOString() };
      this.#events = [...history, list, ...this.#events.filter((event) => !known.has(key(event)))];
      this.#loaded = true;
      this.#tell(false);
    }
  }

  #add(event) {
    if (!this.#events.some(({ id, event: kind }) => id === event.id && kind === event.event)) {
      this.#events = [...this.#events, event].slice(-MOST_EVENTS);
      this.#tell(true);
    }
  }

  // The latest event alone would look as if nothing had been before it.
  #tell(isLive) {
    if (this.#loaded) {
      this.#onEvents(this.#events, this.#nodeId, isLive);
    }
  }
}
