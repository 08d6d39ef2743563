const ATTEMPTS = 5;
const RETRY_MS = 1_000;

/**
 * Asks those who took over why the leader before was lost. They stood first, so they know: the others often learned no
 * more than that there was a new term.
 */
export class Causes {
  #historyOf;
  #onFound;
  #asked = new Set();

  /** By term: all events of who was elected in it. */
  known = new Map();

  constructor(historyOf, onFound) {
    this.#historyOf = historyOf;
    this.#onFound = onFound;
  }

  /** Forgets all but these terms. */
  keep(terms) {
    [...this.known.keys()].filter((term) => !terms.includes(term)).forEach((term) => this.known.delete(term));
  }

  /** Asks about an election, once. */
  async ask(term, leaderId) {
    if (this.#asked.has(term)) {
      return;
    }
    this.#asked.add(term);
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const events = await this.#historyOf(leaderId).catch(() => []);
      if (events.some((event) => event.term === term && event.event === 'leader-changed')) {
        this.known.set(term, events);
        this.#onFound();
        return;
      }
      // It may write its own election down a moment after the others have heard of it.
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }
}
