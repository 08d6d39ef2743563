const ATTEMPTS = 5;
const RETRY_MS = 1_000;

/** Asks the nodes that led for their own events: only they know when they were elected, and why they stopped. */
export class Causes {
  #historyOf;
  #onRead;
  #onDue;
  #attempts = new Map();
  #asking = new Set();

  /**
   * @param onRead hears the id and the events of a node that has answered
   * @param onDue called when a node can be asked again
   */
  constructor(historyOf, onRead, onDue) {
    this.#historyOf = historyOf;
    this.#onRead = onRead;
    this.#onDue = onDue;
  }

  /** Asks for these events a few times, because a node may record one a moment after the others have heard of it. */
  ask(wanted) {
    const key = ({ id, term, event }) => `${id} ${term} ${event}`;
    this.#attempts = new Map(wanted.map((each) => [key(each), this.#attempts.get(key(each)) ?? 0]));
    const due = wanted.filter((each) => !this.#asking.has(each.id) && this.#attempts.get(key(each)) < ATTEMPTS);
    new Set(due.map(key)).forEach((each) => this.#attempts.set(each, this.#attempts.get(each) + 1));
    new Set(due.map(({ id }) => id)).forEach((id) => this.#load(id));
  }

  /** Makes the next questions count as new ones: a node that did not answer may answer now. */
  renew() {
    this.#attempts.clear();
  }

  async #load(id) {
    this.#asking.add(id);
    const events = await this.#historyOf(id).catch(() => []);
    if (events.length > 0) {
      this.#onRead(id, events);
    }
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    this.#asking.delete(id);
    this.#onDue();
  }
}
