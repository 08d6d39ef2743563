import { CUT_OFF, whyNoLeader } from './captions.js';
import { endOfHandOver, majorityOf } from './cluster.js';
import { failed, sendJson } from './http.js';
import { node, sentence, verb } from './words.js';

const TIMEOUT_MS = 15_000;
/** A leader first waits for its work, for up to its drain timeout. */
const HAND_OVER_MS = 600_000;
/** A new leader changes the members as soon as it has its lease, and a majority has its list on disk. */
const PATIENCE_MS = 10_000;
/** By then it has heard every member that runs. */
const FIRST_ANSWERS_MS = 2_000;
const RETRY_MS = 200;

/**
 * What can be done with a member, and if not, why not. Each: label, refusal (or null), question (or null), doing (what
 * is said meanwhile), run, and until (or null): what is waited for then. Some have already: what is said if
 * their goal was reached without them. Run gets a function that promises the first result of a test of the present
 * that is not null.
 *
 * @param base where a member can be asked, by its id
 */
export function steering(member, view, base) {
  return [
    member.kind === 'VOTER' ? handOver(member, view, base) : promote(member, view, base),
    member.paused ? resume(member, base) : pause(member, base),
    remove(member, view, base),
  ].map((each) => ({ ...each, id: member.id }));
}

/** The same action as of now, because the leader may have changed while a person read its question. */
export function renewed(asked, view, base) {
  const member = view.members.find(({ id }) => id === asked.id);
  if (member === undefined || noLeader(view) !== null) {
    return asked;
  }
  const needless = asked.already && { ...asked, run: async () => asked.already };
  return steering(member, view, base).find(({ label }) => label === asked.label) ?? needless ?? asked;
}

const action = (label, refusal, rest = {}) => ({ label, refusal, question: null, until: null, ...rest });

const unreached = ({ sight, isUnknown, isMissed }) =>
  sight === 'direct' ? null : isUnknown ? CUT_OFF : isMissed ? 'it does not answer' : 'this browser cannot reach it';

/** Why the leader can't be asked. */
function noLeader(view) {
  const { leader, draining } = view;
  if (leader === null) {
    return draining === null ? whyNoLeader(view) : `${node(draining.id)} is handing over`;
  }
  return leader.sight === 'direct' ? null : `this browser cannot reach the leader, ${node(leader.id)}`;
}

function handOver(member, view, base) {
  const { id, paused } = member;
  if (member.leads) {
    const others = view.members.filter((other) => other.id !== id && other.sight !== 'silent' && !other.paused);
    return action('Hand over', unreached(member) ?? (others.length > 0 ? null : 'no other member can lead'), {
      question: {
        title: `Hand over from ${node(id)}?`,
        text: `Node ${id} stops its work as the leader, then tells the best follower to stand for election at once.`,
        yes: 'Hand over',
      },
      doing: `Node ${id} is handing over…`,
      already: `Node ${id} no longer leads.`,
      run: (when) => transfer(view.leader, null, base, when),
    });
  }
  const refusal = unreached(member) ?? noLeader(view) ?? (paused ? 'it is paused' : null);
  const leader = view.leader?.id;
  return action('Make leader', refusal, {
    question: {
      title: `Make ${node(id)} the leader?`,
      text: `Node ${leader} stops its work as the leader, then tells node ${id} to stand for election at once.`,
      yes: 'Make leader',
    },
    doing: `Node ${leader} is handing over to node ${id}…`,
    already: `Node ${id} leads already.`,
    run: (when) => transfer(view.leader, id, base, when),
  });
}

async function transfer(from, to, base, when) {
  const { leaderId, term } = await successor(from, to, base, when);
  return `Node ${leaderId} was elected for term ${term}.`;
}

/** Asks the leader to hand over. A leader that freezes never answers, so what the page sees ends the wait too. */
async function successor(from, to, base, when) {
  const seen = when((present) => endOfHandOver(from, present));
  const answer = sendJson('POST', new URL('election/transfer', base(from.id)), to === null ? {} : { to }, HAND_OVER_MS);
  const { leaderId, term } = await Promise.race([answer, seen]).catch((failure) => {
    throw new Error(failed('The hand-over failed', failure));
  });
  if (leaderId === null) {
    throw new Error(`Node ${from.id} does not answer, so the result of the hand-over is unknown.`);
  }
  if (leaderId === from.id || (to !== null && leaderId !== to)) {
    throw new Error(`The hand-over failed: Node ${leaderId} was elected for term ${term}.`);
  }
  return { leaderId, term };
}

function pause(member, base) {
  const effect = member.leads ? 'It remains the leader, but after this term it' : 'It still votes, but it';
  return action('Pause', unreached(member), {
    question: {
      title: `Pause ${node(member.id)}?`,
      text: `${effect} will not stand for election until it is resumed or restarted.`,
      yes: 'Pause',
    },
    doing: `Pausing node ${member.id}…`,
    run: () => setPaused(member.id, base, 'pause', 'is paused: it will not stand for election'),
  });
}

function resume(member, base) {
  return action('Resume', unreached(member), {
    doing: `Resuming node ${member.id}…`,
    run: () => setPaused(member.id, base, 'resume', 'may stand for election again'),
  });
}

async function setPaused(id, base, command, effect) {
  try {
    await sendJson('POST', new URL(`election/${command}`, base(id)), {}, TIMEOUT_MS);
    return `Node ${id} ${effect}.`;
  } catch (failure) {
    throw new Error(failed(`Node ${id} did not ${command}`, failure));
  }
}

/** What so many voters mean, beside the present number. */
export function quorum(voters, present) {
  const [then, now] = [voters, present].map((count) => count - majorityOf(count));
  const failures = then === 0 ? 'no failure' : then === 1 ? 'one failure' : `${then} failures`;
  return `${majority(voters)} The cluster survives ${failures}${then === now ? ', as now' : ` (now: ${now})`}.`;
}

const majority = (voters) => `With ${voters} ${verb(voters, 'voter', 'voters')}, a majority is ${majorityOf(voters)}.`;

function promote({ id, kind, becomes }, view, base) {
  const votes = kind === 'WITNESS';
  return action('Promote', noLeader(view) ?? (becomes === null ? null : 'it votes as soon as it has caught up'), {
    question: {
      title: `Promote ${node(id)} to a voter?`,
      text: votes ? 'It already votes. From now on, it also stands for election.' : quorum(view.voters + 1, view.voters),
      yes: 'Promote',
    },
    doing: `Promoting node ${id}…`,
    run: () => change('POST', `${id}/promote`, {}, view, base),
    until: ({ members, voters }) =>
      members.some((member) => member.id === id && member.kind === 'VOTER') ? `Node ${id} votes and can lead. ${majority(voters)}` : null,
  });
}

function remove({ id, kind, leads, sight }, view, base) {
  const voters = kind === 'LEARNER' ? view.voters : view.voters - 1;
  const first = leads ? 'It leads, so it hands over first. ' : sight === 'silent' ? 'It does not answer: make sure that it is gone for good. ' : '';
  return action('Remove', noLeader(view) ?? (voters === 0 ? 'it is the only voter' : null), {
    question: { title: `Remove ${node(id)}?`, text: `${first}${quorum(voters, view.voters)}`, yes: 'Remove', isDangerous: true },
    doing: `Removing node ${id}…`,
    run: async (when, onRemoved) => {
      const leader = leads ? { id: (await successor(view.leader, null, base, when)).leaderId, isNew: true } : view.leader;
      onRemoved(id, await change('DELETE', `${id}`, undefined, { leader }, base));
    },
    until: ({ members, voters: left }) =>
      members.some((member) => member.id === id) ? null : `Node ${id} was removed. You can stop it now. ${majority(left)}`,
  });
}

/** @param member who is to join: id, address, and kind (VOTER, WITNESS or LEARNER); null while that is not known */
export function add(member, view, base) {
  const refusal = noLeader(view);
  if (refusal !== null || member === null) {
    return action('Add a member', refusal);
  }
  const { id, address, kind } = member;
  return action('Add a member', null, {
    doing: `Adding node ${id}…`,
    run: () => change('POST', '', { id, address, ...(kind === 'VOTER' ? {} : { [kind.toLowerCase()]: true }) }, view, base),
    waiting: `Node ${id} was added. It joins as soon as it answers at ${address}.`,
    until: ({ members, voters }) =>
      members.some((other) => other.id === id && other.kind === kind && other.becomes === null)
        ? `Node ${id} is a member now. ${majority(voters)}`
        : null,
  });
}

/** Has the leader change the list of members, and asks again for as long as it refuses only because it is new. */
async function change(method, path, body, { leader: { id, isNew = false } }, base) {
  const begun = performance.now();
  for (let leader = id; ; ) {
    try {
      return await sendJson(method, new URL(`election/members${path && `/${path}`}`, base(leader)), body, TIMEOUT_MS);
    } catch (failure) {
      if (performance.now() - begun > patience(failure, isNew)) {
        throw new Error(`${failure.isRefusal ? 'Refused: ' : ''}${sentence(failure.message)}`);
      }
      leader = failure.leaderId ?? leader;
    }
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  }
}

/** How long it is worth asking again after this refusal. */
function patience({ status, reason }, isNew) {
  // Without a reason: it does not lead, or not yet.
  if (status === 409 && (reason === undefined || reason === 'CHANGE_IN_PROGRESS')) {
    return PATIENCE_MS;
  }
  return isNew && reason === 'WOULD_LOSE_MAJORITY' ? FIRST_ANSWERS_MS : 0;
}
