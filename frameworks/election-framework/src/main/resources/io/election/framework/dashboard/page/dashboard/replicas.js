/** A replica that has not answered for this long may be gone. */
const REMEMBERED_MS = 30_000;
/** A name that only another replica has entered stays listed for this long. */
const LISTED_MS = 10_000;

/** A holder knows best whether it releases, as long as that hold or any key of the lock lasts. */
function releasingOf({ releasing = [], token, heldKeys }, views, replica) {
  const ofHolders = views.filter((view) => view.replica !== replica && view.releasing?.includes(view.replica));
  return [...releasing, ...ofHolders.filter((view) => (token ? view.token === token : heldKeys?.count > 0)).map((view) => view.replica)];
}

/** Joins the answers of the replicas behind a balancer, so that the table does not change with the one that answers. */
export class Replicas {
  /** @type {Map<string, { at: number, names: Map<string, any> }>} the latest to answer comes last */
  #heard = new Map();

  /**
   * Returns the elections of an overview. Each gets the `figures` of all replicas, the jobs that `runs` under it, and
   * the replica to which it can move.
   *
   * @param {{ replica: string, elections: any[], jobs: any[] }} overview
   * @param {number} now on a monotonic clock
   */
  join({ replica, elections, jobs }, now) {
    this.#heard.delete(replica);
    this.#heard.set(replica, { at: now, names: new Map(elections.map((each) => [each.name, each])) });
    this.#heard.forEach(({ at }, name) => now - at > REMEMBERED_MS && this.#heard.delete(name));
    const latestFirst = [...this.#heard].reverse();
    const all = new Map();
    for (const [, { at, names }] of latestFirst) {
      names.forEach((election, name) => all.has(name) || now - at > LISTED_MS || all.set(name, election));
    }
    const running = new Map(jobs.filter((job) => job.running).map((job) => [job.id, job]));
    return [...all.values()].map((election) => {
      const views = latestFirst.flatMap(([name, { names }]) => (names.has(election.name) ? [{ ...names.get(election.name), replica: name }] : []));
      const ofHold = election.holder ? views.filter(({ token }) => token === election.token) : [];
      const to = views.find((view) => view.inUse !== false && view.replica !== election.holder?.name)?.replica;
      const runs = (election.runningJobs ?? []).flatMap((id) => running.get(id) ?? []);
      const mayAbandon = Boolean(election.onDemand) && runs.length > 0;
      return {
        ...election,
        runs,
        to,
        // A release leaves the run of a job alone, and that run keeps other work from its lock.
        mayAbandon,
        mayRelease: !mayAbandon && ofHold.some(({ mayRelease }) => mayRelease !== false),
        mayTransfer: !election.onDemand && to !== undefined && ofHold.some(({ mayTransfer }) => mayTransfer),
        heldKeys: views.find(({ heldKeys }) => heldKeys)?.heldKeys ?? null,
        releasing: [...new Set(releasingOf(election, views, replica))],
        handOver: ofHold.find((view) => view.handOver && (view.replica === replica || view.replica === election.holder.name))?.handOver ?? null,
        figures: views.flatMap((view) => (view.calls ? [{ ...view.calls, replica: view.replica }] : []))
          .sort((one, other) => one.replica.localeCompare(other.replica, 'en', { numeric: true })),
      };
    });
  }
}
