const MOST = 100;
/** A node that starts, or is busy, may miss an answer. */
const SILENT_MS = 3_000;

/** What the page sees of members and no node tells: who dies, who is back, and who votes from now on. */
export class Sightings {
  #members = new Map();

  /** Oldest first: {id, time (of this browser's clock), text, isLoss, hasDied}. */
  all = [];

  /** Compares the present with what was before. Gives whether there is anything new. */
  note({ members }) {
    const last = this.all.at(-1);
    for (const { id, kind, sight, isMissed, isRefused, silentForMs } of members) {
      const before = this.#members.get(id);
      // Whom only this browser has lost is neither gone nor back.
      const isGone = isMissed && (isRefused || (silentForMs ?? Infinity) > SILENT_MS);
      const isHere = sight === 'silent' ? !isGone && (before?.isHere ?? true) : true;
      this.#members.set(id, { kind, isHere, wasHere: isHere || before?.wasHere });
      if (before?.isHere && !isHere) {
        this.#add(id, isRefused ? 'died' : 'went silent', { isLoss: true, hasDied: isRefused });
      } else if (before && !before.isHere && isHere) {
        this.#add(id, before.wasHere ? 'is back' : 'answers');
      }
      if (before?.kind === 'LEARNER' && kind !== 'LEARNER') {
        this.#add(id, 'became a voting member');
      }
    }
    return this.all.at(-1) !== last;
  }

  #add(id, what, { isLoss = false, hasDied = false } = {}) {
    const sighting = { id, time: Date.now(), text: `Node ${id} ${what}.`, isLoss, hasDied };
    this.all = [...this.all.slice(1 - MOST), sighting];
  }
}
