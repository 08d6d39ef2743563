/** @typedef {{ token: string | null, since: string | null }} Hold */

/**
 * Dates the holds of a cluster. After a fail-over, the new leader knows only since when it has known of a hold. The
 * token of such a hold is from an earlier term (rule N19).
 */
export class HoldTimes {
  /** @type {Map<string | null, { since: string, isOlder: boolean }>} The first that the page has read, by token. */
  #known = new Map();

  /**
   * @template {Hold} T
   * @param {T[]} elections
   * @param {number} term of the leader that has listed them
   * @param {boolean} isComplete false while holders may still reconnect
   * @returns {(T & { isOlder?: boolean })[]} isOlder: the hold began before `since`
   */
  date(elections, term, isComplete) {
    const before = this.#known;
    this.#known = new Map(isComplete ? [] : before);
    return elections.map((election) => {
      const { token, since } = election;
      if (token === null || since === null) {
        return election;
      }
      const first = before.get(token) ?? { since, isOlder: Number(BigInt(token) >> 32n) < term };
      this.#known.set(token, first);
      return { ...election, ...first };
    });
  }
}
