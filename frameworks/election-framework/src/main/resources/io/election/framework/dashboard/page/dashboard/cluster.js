/** An answer that is older says nothing about now. */
const FRESH_MS = 2_000;
/** A leader is taken at its word so long beyond its lease: an answer takes its time to get here. */
const LEASE_GRACE_MS = 750;
/** So many requests in a row without an answer, and the member is shown as silent. */
const SILENT_AFTER = 2;
/** Somebody else goes on hearing a member that this browser lost, and does not only remember it. */
const HEARD_LATER_MS = 2_000;
/** Nobody waits for the answer of a member that has been silent so long. */
const GIVEN_UP_MS = 15_000;

/** What a node last said of itself, and whether it still answers. */
class Known {
  status = null;
  answeredAt = -Infinity;
  silences = 0;
  hasFailed = false;
  /** Why it does not answer this page, in its words; null if it has not said so. */
  refusal = null;
  /** Whether it still answered when any node last did. Only another's answer shows that this browser is online. */
  isDirect = false;
  /** The age of the list from which this page has removed it. A node that never campaigns does not learn of that list. */
  removedIn = -1;

  answers(now) {
    return this.status !== null && this.silences < SILENT_AFTER && now - this.answeredAt < this.#freshMs();
  }

  #freshMs() {
    const { isLeader, leaseRemainingMs } = this.status;
    return isLeader ? Math.min(FRESH_MS, leaseRemainingMs + LEASE_GRACE_MS) : FRESH_MS;
  }
}

/** What every node last said of itself, and what that makes of the cluster. Asks nobody. */
export class Cluster {
  #known = new Map();
  #clusterId = '';
  #list = [];
  #leasesMs = [];
  #lastLeader = null;
  /** All who were ever on the list. */
  #listed = new Set();

  /** A node's own words. */
  answered(said, at) {
    const isRemoved = age(said.configuration) < this.#of(said.nodeId).removedIn;
    const status = isRemoved ? { ...said, members: said.members.filter(({ id }) => id !== said.nodeId) } : said;
    this.#clusterId = status.clusterId;
    if (status.isLeader) {
      // Only the latest count: a leader may shorten its leases.
      this.#leasesMs = [...this.#leasesMs.slice(-50), status.leaseRemainingMs];
    }
    Object.assign(this.#of(status.nodeId), { status, answeredAt: at, silences: 0, hasFailed: false, refusal: null });
    this.#known.forEach((known) => (known.isDirect = known.answers(at)));
  }

  /**
   * A node that answered before did not answer now.
   *
   * @param hasFailed whether the connection failed, and the answer is not only late
   * @param refusal why the node refuses this page, if it has said so
   */
  silent(id, hasFailed, refusal = null) {
    Object.assign(this.#of(id), { hasFailed, refusal }).silences++;
  }

  /** The leader has answered the removal of a member with this list. */
  removed(id, list) {
    this.#of(id).removedIn = age(list);
  }

  /** Whether this page knows the members and reaches none. It then knows nothing about the cluster's state. */
  isCutOff(now) {
    return this.#list.length > 0 && ![...this.#known.values()].some((known) => known.answers(now));
  }

  /** Everything that the page shows, as of this moment. */
  view(now) {
    const isCutOff = this.isCutOff(now);
    const answering = [...this.#known.values()].filter((known) => known.isDirect && !isCutOff).map(({ status }) => status);
    const [newest] = [...answering].sort((a, b) => age(b.configuration) - age(a.configuration));
    this.#list = [...(newest?.members ?? this.#list)].sort((a, b) => a.id - b.id);
    this.#list.forEach(({ id }) => this.#listed.add(id));
    // A node that is on no list hears no member, so its word about them counts for nothing.
    const direct = answering.filter(({ nodeId }) => this.#list.some(({ id }) => id === nodeId));
    const strangers = answering.filter((status) => !direct.includes(status)).map(({ nodeId }) => nodeId);
    // The one whose word is taken for whatever this browser does not see itself: the leader knows best.
    const witness = direct.sort((a, b) => rank(b) - rank(a))[0] ?? null;
    const members = this.#list.map((listed) => this.#viewOf(listed, now, witness));
    const voters = members.filter(({ kind }) => kind !== 'LEARNER');
    const leader = leaderAmong(members, witness);
    this.#lastLeader = leader?.id ?? this.#lastLeader;
    return {
      at: now,
      clusterId: this.#clusterId,
      members,
      leader,
      isCutOff,
      // The leader while it waits for its work to end before a hand-over. It shows no lease, but serves named elections.
      draining: leader === null ? (members.find((member) => member.draining) ?? null) : null,
      // Who led before nobody did, and fell silent.
      fallen: leader === null ? (members.find(({ id, sight }) => id === this.#lastLeader && sight === 'silent')?.id ?? null) : null,
      term: Math.max(0, ...direct.map(({ term }) => term)),
      voters: voters.length,
      majority: majorityOf(voters.length),
      answering: voters.filter(({ sight }) => sight !== 'silent').length,
      // Nodes that answer and are on nobody's list.
      strangers,
      // Such a node, if no member answers.
      outsider: witness === null && strangers.length > 0 ? { id: strangers[0], wasMember: this.#listed.has(strangers[0]) } : null,
      longestLeaseMs: Math.max(1, ...this.#leasesMs),
    };
  }

  #viewOf({ id, address, kind = 'VOTER', becomes = null }, now, witness) {
    const known = this.#of(id);
    const member = { id, address, kind, becomes, refusal: known.refusal };
    if (known.isDirect && witness !== null) {
      return { ...member, sight: 'direct', ...ownWords(known, now) };
    }
    const seen = witness?.members.find((other) => other.id === id);
    const lost = known.status !== null;
    const heardAt =
      seen?.reachable && seen.lastContactMs !== null ? this.#of(witness.nodeId).answeredAt - seen.lastContactMs : null;
    const believed = !lost || (heardAt !== null && heardAt > known.answeredAt + HEARD_LATER_MS);
    Object.assign(member, { role: null, term: null, votedFor: null, paused: false, impediment: null, elected: false, leaseMs: 0 });
    return believed && seen?.reachable
      ? {
          ...member,
          sight: 'reported',
          reporter: witness.nodeId,
          leads: witness.leaderId === id,
          heardAt: witness.isLeader ? heardAt : null,
        }
      : {
          ...member,
          sight: 'silent',
          leads: false,
          heardAt: null,
          silentForMs: lost ? now - known.answeredAt : null,
          // By the others, too.
          isMissed: seen !== undefined && !seen.reachable,
          isUnknown: witness === null,
          hasFailed: known.hasFailed,
        };
  }

  #of(id) {
    if (!this.#known.has(id)) {
      this.#known.set(id, new Known());
    }
    return this.#known.get(id);
  }
}

export const majorityOf = (voters) => Math.floor(voters / 2) + 1;

/**
 * Another leader in a later term; a leaderId of null if this one has long been silent; otherwise null. A leader that was
 * elected again may still hand over.
 */
export function endOfHandOver(from, { leader, members }) {
  if (leader !== null && leader.id !== from.id && leader.term > from.term) {
    return { leaderId: leader.id, term: leader.term };
  }
  return members.some(({ id, silentForMs }) => id === from.id && silentForMs > GIVEN_UP_MS) ? { leaderId: null, term: null } : null;
}

function leaderAmong(members, witness) {
  const leading = members.filter((member) => member.leads);
  const [own] = leading.filter((member) => member.sight === 'direct').sort((a, b) => b.term - a.term);
  if (own !== undefined) {
    return { id: own.id, term: own.term, sight: 'direct' };
  }
  // The new leader's own answer may be older than its election.
  if (members.some(({ id, sight, term }) => id === witness?.leaderId && sight === 'direct' && term < witness.term)) {
    return { id: witness.leaderId, term: witness.term, sight: 'direct' };
  }
  return leading.length === 0
    ? null
    : { id: leading[0].id, term: witness.term, sight: 'reported', reporter: witness.nodeId };
}

/** Grows with each list of members, which a leader numbers within its term. */
const age = ({ term, version }) => term * 1e6 + version;

function rank(status) {
  return (status.isLeader ? 1e15 : 0) + status.term * 2 + (status.leaderId !== null ? 1 : 0);
}

function ownWords({ status, answeredAt }, now) {
  const leader = status.members.find(({ id, self }) => id === status.leaderId && !self);
  return {
    role: status.role,
    term: status.term,
    votedFor: status.votedFor,
    paused: status.paused,
    // Why it takes no part in elections.
    impediment: status.impediment?.detail ?? null,
    impedimentKind: status.impediment?.kind ?? null,
    warnings: status.warnings ?? [],
    follows: status.role === 'FOLLOWER' ? status.leaderId : null,
    leads: status.isLeader,
    // Elected, but no majority has answered it yet.
    elected: status.role === 'LEADER' && !status.isLeader,
    draining: status.draining === true,
    leaseMs: Math.max(0, status.leaseRemainingMs - (now - answeredAt)),
    // When it heard its leader's heartbeat.
    heardAt: leader && leader.lastContactMs !== null ? answeredAt - leader.lastContactMs : null,
  };
}
