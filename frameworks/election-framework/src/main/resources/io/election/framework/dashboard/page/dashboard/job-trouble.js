// Decides which jobs need attention, and in which order jobs are listed. The command's JobTrouble has the same rules.
import { naturally } from './names.js';
import { shown, verb } from './words.js';

/** A job that has recovered stays above the healthy ones for this long. */
const RECENT_MS = 24 * 3_600_000;

/** The most urgent comes first. Each key is a flag of a job in the overview. */
export const TROUBLES = [
  { key: 'failed', tone: 'bad', name: 'Failed', one: 'failed', many: 'failed' },
  { key: 'missed', tone: 'bad', name: 'Missed', one: 'missed a run', many: 'missed a run' },
  { key: 'overdue', tone: 'bad', name: 'Overdue', one: 'is overdue', many: 'are overdue' },
  { key: 'paused', tone: 'wait', name: 'Paused', one: 'is paused', many: 'are paused' },
];

/**
 * Sorts the jobs, and gives each its troubles and a label: its id without election and package, if that is unique.
 *
 * @param {any[]} jobs
 * @param {number} now by the replica's clock
 */
export function ranked(jobs, now) {
  const names = jobs.map(({ id }) => id.replace(/^[^#]*[/.](?=[\p{L}\p{N}_$]+#)/u, ''));
  const uses = new Map();
  names.forEach((name) => uses.set(name, (uses.get(name) ?? 0) + 1));
  return jobs.map((job, index) => {
    const troubles = TROUBLES.filter(({ key }) => job[key] && !job.forgotten);
    const hasRecovered = !job.failed && !job.forgotten && now - Date.parse(job.lastFailure) < RECENT_MS;
    const rank = [...TROUBLES.map((each) => troubles.includes(each)), job.running?.alive === false, hasRecovered, !job.forgotten, true].indexOf(true);
    return { ...job, troubles, hasRecovered, rank, label: shown(uses.get(names[index]) === 1 ? names[index] : job.id) };
  }).sort((one, other) => one.rank - other.rank || naturally(one.label, other.label));
}

export const countOf = (jobs, trouble) => jobs.filter(({ troubles }) => troubles.includes(trouble)).length;

/** Returns a tone and a text such as "1 run is on a silent replica", or null. */
export function silenceOf(jobs) {
  const count = jobs.filter(({ silentMs }) => silentMs > 0).length;
  return count === 0 ? null : ['wait', `${count} ${verb(count, 'run is on a silent replica', 'runs are on silent replicas')}`];
}

/** Returns a tone and a text such as "2 jobs failed, 1 is paused", or null if no job is in trouble. */
export function troubleOf(jobs) {
  const found = TROUBLES.map((trouble) => ({ ...trouble, count: countOf(jobs, trouble) })).filter(({ count }) => count > 0);
  const parts = found.map(({ count, one, many }, index) => `${count} ${index === 0 ? verb(count, 'job ', 'jobs ') : ''}${verb(count, one, many)}`);
  return found.length === 0 ? null : [found[0].tone, parts.join(', ')];
}
