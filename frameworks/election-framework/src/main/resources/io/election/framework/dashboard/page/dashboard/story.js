import { oneOfEach, reignsOf } from './reigns.js';
import { duration, nodes, sentence } from './words.js';

const REASONS = {
  HIGHER_TERM: 'saw a higher term',
  LOST_MAJORITY: 'no longer reached a majority',
  RESIGNED: 'resigned',
  STORE_FAILED: 'could not use its store',
  SUSPENDED: 'was suspended',
  STOPPED: 'was stopped',
};
/** A leader that was frozen or cut off finds these out afterwards, so they explain only an election that follows them. */
const FOUND_OUT = ['HIGHER_TERM', 'LOST_MAJORITY'];
/** A node that knows no leader for so long has seen more than a fail-over. */
const OUTAGE_MS = 3_000;

/**
 * Makes the events of the witnesses into stories, oldest first. A follower knows only when it heard a leader and when it
 * did not. So the time of an election comes from the node that won it, and the cause from the leader before or from its
 * last words. What those nodes cannot be asked for is left out.
 *
 * @param {import('./accounts.js').Account[]} accounts
 * @returns {{stories: {at: string, isNoticed: boolean, order: number, tone: string, term: ?number, text: string}[], wanted: {id: number, term: number, event: string}[]}}
 *     isNoticed: it may have happened before that time; order: a time that keeps the terms in order if clocks differ;
 *     wanted: the events of other nodes that would tell more
 */
export function tell(accounts) {
  const teller = new Teller(accounts);
  const changes = accounts.filter(({ isWitness }) => isWitness).map(ofMembers);
  // Each witness tells the same change of the members at a time of its own.
  const isNew = ({ key }, index) => !changes.slice(0, index).some((earlier) => earlier.stories.some((told) => told.key === key));
  const stories = [
    ...teller.tell(changes.at(-1)?.isMember),
    ...changes.flatMap((each, index) => each.stories.filter((told) => isNew(told, index))),
  ].sort((one, other) => one.order - other.order);
  return { stories, wanted: teller.wanted };
}

const story = (at, tone, term, text, isNoticed = true) => ({ at, isNoticed, order: Date.parse(at), tone, term, text });

class Teller {
  wanted = [];
  /** The reigns as the witnesses have recorded them. */
  #witnessed;
  /** All records of each reign, by its term. */
  #records;
  /** All reigns in the account that has this one. */
  #accountOf = new Map();

  constructor(accounts) {
    const all = accounts.map(({ events, nodeId }) => reignsOf(events, nodeId));
    all.forEach((reigns) => reigns.forEach((reign) => this.#accountOf.set(reign, reigns)));
    this.#witnessed = all.filter((_, index) => accounts[index].isWitness).flat();
    this.#records = Map.groupBy(all.flat(), ({ term }) => term);
  }

  /** @param isMember a node that was removed hears no leader, which says nothing about the cluster */
  tell(isMember) {
    const stories = [];
    const add = (told) => stories.push({ ...told, order: Math.max(told.order, stories.at(-1)?.order ?? -Infinity) });
    const reigns = oneOfEach(this.#witnessed);
    let loss = null;
    reigns.forEach((reign, index) => {
      add(this.#election(reign, reigns[index - 1], loss !== null));
      for (const { nodeId, gaps } of this.#witnessed.filter(({ term }) => term === reign.term)) {
        gaps.forEach((at) => add(story(at, 'plain', reign.term, `Node ${nodeId} missed heartbeats of node ${reign.id}, and then heard it again.`)));
      }
      const next = reigns[index + 1];
      loss = reign.end !== null && (next !== undefined || isMember) ? this.#loss(reign, next) : null;
      if (loss !== null) {
        add(loss);
      }
    });
    return stories;
  }

  /** The end of a reign as a story of its own; null if the next election tells all. */
  #loss(reign, next) {
    const { nodeId, id, term, end, nextAt = next?.at } = reign;
    const ms = Date.parse(nextAt) - Date.parse(end.at);
    const outage = next === undefined ? 'No new leader is known.' : ms >= OUTAGE_MS ? `Node ${nodeId} knew no leader for ${duration(ms)}.` : null;
    const cause = this.#cause(reign, next && this.#won(next));
    const death = end.died && cause?.text !== died(id).text ? died(id) : null;
    // Another node may have led in a term between, and this loss is then not the cause of the next known election.
    if (outage === null && death === null && next.term === term + 1) {
      return null;
    }
    const why = death ?? cause ?? silence(reign);
    const text = join(why?.text, outage);
    return text === '' ? null : story(why?.at ?? end.at, 'bad', next === undefined ? null : term, text);
  }

  /**
   * @param mine the reign before, as a witness has recorded it
   * @param isLossTold whether the end of that reign has a story of its own
   */
  #election(reign, mine, isLossTold) {
    const { id, term } = reign;
    const won = this.#won(reign);
    const its = this.#accountOf.get(won)?.findLast((each) => each.term < term);
    const before = [mine, its].find((each) => each?.term === term - 1);
    const isExplained = before === undefined || (isLossTold && before === mine);
    const why = isExplained ? null : (this.#cause(before, won) ?? (won || mine !== before ? null : silence(mine)));
    const sinceEnd = Date.parse(won?.at) - Date.parse(its?.end?.at);
    const stood = won && its?.term === term - 1 && its.end?.heir === id ? sinceEnd : 0;
    const unheard = won && its?.end?.silenceMs !== undefined ? its.end.silenceMs + sinceEnd : 0;
    const how = stood > 0 ? ` in ${duration(stood)}` : unheard > 0 ? ` ${duration(unheard)} after it last heard node ${its.id}` : '';
    const text =
      why?.heir === id
        ? `${why.text.slice(0, -1)}, which was elected${how}.`
        : join(why?.text, `Node ${id} was elected${before?.id === id ? ' again' : ''}${how}.`);
    const told = story((won ?? reign).at, why?.tone ?? (unheard > 0 ? 'wait' : 'good'), term, text, won === undefined);
    return { ...told, order: Math.min(told.order, Date.parse(reign.at)) };
  }

  /** The reign as its leader has recorded it. */
  #won({ id, term }) {
    const won = this.#records.get(term).find((each) => each.nodeId === id && each.id === id);
    if (won === undefined) {
      this.wanted.push({ id, term, event: 'leader-changed' });
    }
    return won;
  }

  /**
   * Why a reign ended; null if only silence is known.
   *
   * @param next the following reign as its leader has recorded it, if that is known
   */
  #cause({ nodeId, id, term }, next) {
    const ended = this.#records.get(term).filter((each) => each.id === id && each.end !== null);
    const word = ended.find(({ end }) => end.heir !== undefined)?.end;
    const { reason, target, at } = ended.find((each) => each.nodeId === id)?.end ?? {};
    if (word?.died) {
      return { ...died(id), at: word.at };
    }
    if (reason === undefined && id !== nodeId) {
      this.wanted.push({ id, term, event: 'leadership-lost' });
    }
    const isLate = FOUND_OUT.includes(reason) && next !== undefined && Date.parse(at) > Date.parse(next.at);
    const handOver = word ? `handed over to node ${word.heir}` : target === undefined ? null : `began to hand over to node ${target}`;
    const deeds = [isLate ? null : REASONS[reason], handOver].filter(Boolean);
    const text = `Node ${id} ${deeds.join(' and ')}.`;
    return deeds.length === 0 ? null : { tone: handOver === null ? 'bad' : 'good', text, at: word?.at ?? at, heir: word?.heir };
  }
}

const died = (id) => ({ tone: 'bad', text: `Node ${id} died.` });

/** Blames nobody: the leader, the network or the witness itself may be the cause. */
const silence = ({ nodeId, id, end }) => (end?.silenceMs === undefined ? null : { tone: 'wait', text: `Node ${nodeId} no longer heard node ${id}.` });

/** The start of a witness and the changes of the members, each with a key that is the same for all witnesses. */
function ofMembers({ events, nodeId }) {
  const stories = [];
  let known = null;
  for (const { event, term, reason, at } of events) {
    if (event === 'leader-lost' && reason === 'the node started') {
      stories.push({ ...story(at, 'plain', null, `Node ${nodeId} started.`, false), key: `${nodeId} ${at}` });
    } else if (event === 'members-known') {
      known ??= idsOf(reason);
    } else if (event === 'members-changed') {
      const [before, ids] = [known, idsOf(reason)];
      const texts =
        before === null
          ? [`the members are now ${nodes(ids)}`]
          : [changed(ids, before, 'joined'), changed(before, ids, 'left')].filter(Boolean);
      stories.push(...texts.map((text) => ({ ...story(at, 'plain', null, sentence(text)), key: `${term} ${reason}` })));
      known = ids;
    }
  }
  return { stories, isMember: known?.includes(nodeId) ?? true };
}

function changed(ids, others, what) {
  const only = ids.filter((id) => !others.includes(id));
  return only.length === 0 ? null : `${nodes(only)} ${what}`;
}

const join = (...sentences) => sentences.filter(Boolean).join(' ');

const idsOf = (reason) => reason.split(', ').map(Number);
