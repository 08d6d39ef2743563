// Puts the state of a job and the entries of its history into words, so that its row and its history agree.
import { who } from './name-words.js';
import { duration, shown, time } from './words.js';

const KINDS = new Map([
  ['SUCCEEDED', ['good', 'Succeeded']],
  ['FAILED', ['bad', 'Failed']],
  ['ABANDONED', ['bad', 'Abandoned']],
  ['MISSED', ['bad', 'Missed']],
  ['PAUSED', ['wait', 'Paused']],
  ['RESUMED', ['plain', 'Resumed']],
  ['RUN_REQUESTED', ['plain', 'Run requested']],
  ['ABANDON_REQUESTED', ['plain', 'Abandonment requested']],
  ['FORGOTTEN', ['plain', 'Forgotten']],
]);
const LATER = new Map([
  ['SUCCEEDED', ['wait', 'Abandoned, finished later']],
  ['FAILED', ['bad', 'Abandoned, failed later']],
]);

const TIMED_OUT = 'the run reached its time limit';

export const isTrouble = ({ kind }) => KINDS.get(kind)?.[0] === 'bad';

export function relative(instant, now) {
  const ms = Date.parse(instant) - now;
  const span = Math.abs(ms) < 10_000 ? `${Math.ceil(Math.abs(ms) / 1000)}\u00a0s` : duration(Math.abs(ms));
  return ms > 0 ? `in ${span}` : `${span} ago`;
}

/** Returns the tone and name of the most important state of a job, and the others with the time that explains them. */
export function stateOf(job, now) {
  const [{ tone, name }, ...further] = states(job);
  return { tone, name, detail: [...further.map((each) => each.name.toLowerCase()), since(job, now)].filter(Boolean).join(', ') };
}

/** A replica that lacks the job does not watch its renewals. */
function runStateOf({ alive }, silentMs) {
  if (alive === false) {
    return { tone: 'bad', name: 'Run lost' };
  }
  return silentMs > 0 ? { tone: 'wait', name: 'Replica silent' } : { tone: alive === null ? 'plain' : 'good', name: 'Running' };
}

function states({ troubles, recorded, recordUnknown, running, silentMs, runRequested, forgotten, paused, hasRecovered, finishedLater, result }) {
  const [tone, name] = LATER.get(finishedLater) ?? [];
  const all = [
    ...troubles,
    name && { tone, name },
    forgotten && { tone: 'plain', name: paused ? 'Forgotten, paused' : 'Forgotten' },
    running && runStateOf(running, silentMs),
    runRequested && { tone: 'wait', name: 'Run requested' },
    recordUnknown && { tone: 'plain', name: 'Record unknown' },
  ].filter(Boolean);
  if (all.length > 0) {
    return all;
  }
  return [result ? { tone: 'good', name: hasRecovered ? 'Recovered' : 'Succeeded' } : { tone: 'plain', name: recorded ? 'No run yet' : 'No record' }];
}

function since({ recorded, failed, missed, hasRecovered, finishedLater, running, silentMs, runRequested, declared, lastRun, lastSuccess, lastFailure, lastMiss }, now) {
  if (silentMs > 0) {
    return `${who(lastRun.replica)} has not renewed its run for ${duration(silentMs)}`;
  }
  if (runRequested && declared === false) {
    return 'waits for a leader that has the job';
  }
  if (failed && recorded) {
    return lastSuccess ? `last success ${relative(lastSuccess, now)}` : 'no success yet';
  }
  return (missed && lastMiss && `was due ${relative(lastMiss, now)}`)
    || (running && lastRun && `since ${time(new Date(lastRun.started))}`)
    || (hasRecovered && !finishedLater && `failed ${relative(lastFailure, now)}`);
}

/** "in 5 min", "retry in 10 s". A time that has passed is no next run, but a run that is owed. */
export function nextRunInWords({ nextRetry, nextDue, running }, now) {
  const next = nextRetry ?? nextDue;
  const owed = running ? 'due during this run' : `due, ${relative(next, now).replace(/ago$/, 'late')}`;
  return `${nextRetry ? 'retry ' : ''}${Date.parse(next) > now ? relative(next, now) : owed}`;
}

/** "31 s on web-1", "retry, abandoned on web-1". */
export function lastRunInWords({ lastRun, running, result }) {
  const abandoned = result?.error?.startsWith(TIMED_OUT) ? 'timed out' : 'abandoned';
  const took = result && !running ? `${result.outcome === 'ABANDONED' ? abandoned : duration(result.durationMs)} ` : '';
  return `${lastRun.attempt > 1 ? `retry${took ? ',' : ''} ` : ''}${took}on ${who(lastRun.replica)}`;
}

/** Returns the tone, the title and the facts of an event. */
export function entryOf(event) {
  const { kind, count, login, finishedLater } = event;
  const [tone, name] = LATER.get(finishedLater) ?? KINDS.get(kind) ?? ['plain', kind];
  return { tone, title: `${name}${count > 1 ? ` ${count} times` : ''}${login ? ` by ${shown(login)}` : ''}`, facts: facts(event) };
}

/** The same for the run that has no event yet. */
export function presentEntryOf(run) {
  const { tone, name } = runStateOf(run, run.silentMs);
  return { tone, title: `${name === 'Running' ? 'Running since' : `${name}, begun at`} ${time(new Date(run.started))}`, facts: facts(run) };
}

function facts({ kind, due, firstDue, count, replica, attempt, durationMs }) {
  return [
    attempt > 1 && `retry, attempt ${attempt}`,
    due && `due ${[...new Set([firstDue ?? due, due])].map((each) => time(new Date(each))).join(' to ')}`,
    Number.isFinite(durationMs) && `took ${duration(durationMs)}${count > 1 ? ' on average' : ''}`,
    replica && `${kind === 'MISSED' ? 'noticed by' : 'on'} ${who(replica)}`,
  ].filter(Boolean).join(' · ');
}
