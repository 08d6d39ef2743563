// Says what an application's elections and locks are doing, and what an action does to them.
import { duration, node, shown, verb } from './words.js';

const MOST_NAMED = 3;
const LIST = new Intl.ListFormat('en-GB');

/** A member is named by its id, which would say nothing alone. */
export const who = (replica) => (/^\d+$/.test(replica) ? node(replica) : shown(replica));

/** The same at the beginning of a sentence. */
export const whoFirst = (replica) => (/^\d+$/.test(replica) ? `Node ${replica}` : shown(replica));

/** "the run of export", "the runs of a, b, c and 2 more". */
function runsOf(jobs) {
  const labels = jobs.slice(0, MOST_NAMED).map(({ label }) => label);
  return `the ${verb(jobs.length, 'run', 'runs')} of ${LIST.format(jobs.length > MOST_NAMED ? [...labels, `${jobs.length - MOST_NAMED} more`] : labels)}`;
}

const limit = (drainMs) => duration(drainMs).replace('.0\u00a0', '\u00a0');

/** "web-1 is handing over to web-2". It names the election unless that is the application's own. */
export function handOverInWords({ name, holder, handOver }, application) {
  return `${whoFirst(holder.name)} is handing ${name === application ? '' : `${shown(name)} `}over${handOver.to ? ` to ${who(handOver.to)}` : ''}`;
}

export function waitInWords({ holder, runs }, drainMs) {
  return `${whoFirst(holder.name)} starts no new work, and waits at most ${limit(drainMs)} for ${runs.length > 0 ? runsOf(runs) : 'its work'}`;
}

/** Returns the lines below the name of an election or a lock. */
export function notesOf(election, drainMs) {
  const { onDemand, hasKeys, handOver, releasing = [], runs, figures } = election;
  const used = figures.filter(({ count }) => count > 0);
  return [
    handOver && `Handing over${handOver.to ? ` to ${who(handOver.to)}` : ''}: ${waitInWords(election, drainMs)}`,
    ...releasing.map((holder) => releasingInWords(holder, drainMs, hasKeys ? ' a key' : '')),
    onDemand && runs.length > 0 && `Held by ${runsOf(runs)}`,
    ...used.map(callsInWords),
    used.length === 0 && figures.length > 0 && `${LIST.format(figures.map(({ replica }) => who(replica)))}: no call since the start`,
  ].filter(Boolean);
}

/** "Releasing a key: web-1 waits at most 25 s for its call". */
export const releasingInWords = (holder, drainMs, what = '') => `Releasing${what}: ${who(holder)} waits at most ${limit(drainMs)} for its call`;

function callsInWords({ replica, count, busy, longestWaitMs }) {
  const calls = `${count.toLocaleString('en')}\u00a0${verb(count, 'call', 'calls')}`;
  return `${who(replica)}: ${calls}, ${busy.toLocaleString('en')}\u00a0refused since the start, longest\u00a0wait\u00a0${duration(longestWaitMs)}`;
}

/** "3 keys held". A count is incomplete if the engine has listed only a part. */
export function countInWords({ count, complete }) {
  if (count === 0) {
    return complete ? 'no key held' : 'held keys unknown';
  }
  return `${complete ? '' : 'at least '}${count.toLocaleString('en')}\u00a0${verb(count, 'key', 'keys')} held`;
}

/** Describes a list of held keys. Only exact ages give an order. */
export function listInWords({ keys, count, gap }, at) {
  const part = keys.length < count;
  return [
    `${countInWords({ count, complete: gap === null })} at ${at}`,
    keys.every(({ ageExact }) => ageExact)
      ? part && `these are the oldest ${keys.length}`
      : count > 1 && `${part ? `these are ${keys.length} of them; ` : ''}only its holder knows the age of a key, so the list is not in order of age`,
    gap,
  ].filter(Boolean);
}

/** Says how to move the elections that have no button for it. */
export function moveHint(rows, engine) {
  const lacking = rows.filter(({ holder, onDemand, mayTransfer }) => holder && !onDemand && !mayTransfer);
  if (lacking.length === 0) {
    return '';
  }
  return engine === 'raft' ? 'To move an election, use the command “election elections”.' : 'To move an election, open this page on the replica that should lead it.';
}

/** Says what the release of a lock or of one of its keys does. */
export function lockReleaseInWords(holder, drainMs) {
  return `The call on ${who(holder.name)} is interrupted if it has not ended after ${limit(drainMs)}. The lock is then released even if that code goes on, so the next call can overlap it.`;
}

/** Asks before a release, or before a move to the given replica. */
export function questionOf(election, drainMs, to) {
  const { name, onDemand, holder } = election;
  const end = to === undefined ? 'gives this name up' : `hands over to ${who(to)}`;
  const text = onDemand ? lockReleaseInWords(holder, drainMs) : `${waitInWords(election, drainMs)}. Then it ${end}, so work that takes longer can overlap that of the next leader.`;
  return to === undefined ? { title: `Release ${shown(name)}?`, text, yes: 'Release' } : { title: `Move ${shown(name)} to ${who(to)}?`, text, yes: 'Move' };
}
