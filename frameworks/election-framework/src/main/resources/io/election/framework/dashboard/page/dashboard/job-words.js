// Puts a job's stored texts into a form for people.
import { time, verb } from './words.js';

const ROOT_CAUSE = '; root cause: ';
const FRAME = String.raw`[^,;()]*\([^,;()]*:\d+\)`;
const PLACES = new RegExp(String.raw`(?:; at (${FRAME}(?:, ${FRAME})*))?(?:; (trace [-\w]+))?$`);
const INSTANT = /\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z/g;
const INTERVAL = /^fixed (rate|delay) PT(?:(\d+)H)?(?:(\d+)M)?(?:([\d.]+)S)?$/;

/** The classes of the lines of an error. The fourth has the frames that called the failing line, and the trace id. */
export const ERROR_CLASSES = ['error', 'error more cause', 'error more frame', 'error more'];

/**
 * Splits an error into a text for each of those classes. A part that it lacks is empty.
 *
 * @param {string} error
 */
export function errorLines(error) {
  const end = /** @type {RegExpExecArray} */ (PLACES.exec(error));
  const message = error.slice(0, end.index);
  const [first, ...callers] = end[1]?.split(', ') ?? [];
  const at = message.lastIndexOf(ROOT_CAUSE);
  return [
    at < 0 ? message : message.slice(0, at),
    at < 0 ? '' : `Root cause: ${message.slice(at + ROOT_CAUSE.length)}`,
    first ? `at ${first}` : '',
    [callers.length > 0 && `from ${callers.join(', ')}`, end[2]].filter(Boolean).join(' · '),
  ];
}

/**
 * Turns "fixed rate PT1H30M" into "every 1 hour 30 minutes". Other schedules stay as they are.
 *
 * @param {string} schedule
 */
export function scheduleInWords(schedule) {
  const [, kind, ...numbers] = INTERVAL.exec(schedule) ?? [];
  const [hours, minutes, seconds] = numbers.map((number) => Number(number ?? 0));
  const amounts = { day: Math.floor(hours / 24), hour: hours % 24, minute: minutes, second: seconds };
  const span = Object.entries(amounts).filter(([, count]) => count > 0).map(([unit, count]) => `${count} ${verb(count, unit, `${unit}s`)}`).join(' ');
  if (span === '') {
    return schedule;
  }
  return kind === 'rate' ? `every ${span.replace(/^1 (?=\w+$)/, '')}` : `${span} after each run`;
}

/** Says what a request for a run does. No replica knows the jobs of the others. */
export function runInWords(jobs) {
  const promise = `The leader runs ${verb(jobs.length, 'the job once', 'each job once')}, within a few seconds or after its current run.`;
  const lacking = jobs.filter(({ declared }) => declared === false).length;
  if (lacking === 0) {
    return promise;
  }
  const which = lacking === jobs.length ? verb(lacking, 'the job', 'these jobs') : `${lacking} of these jobs`;
  return `${lacking < jobs.length ? `${promise} ` : ''}This replica lacks ${which}. A request waits for a leader that has its job, so a job that no replica has never runs.`;
}

/** Returns the error that a job's row shows, or an empty text. */
export const errorOf = ({ failed, failureDetail, result }) => (failed && (failureDetail ?? result?.error)) || '';

/**
 * Returns whether a job's row shows all these words. A hidden part of its id, such as the package, matches only within
 * the whole id. The command's JobSelection has the same rule.
 *
 * @param {string} words
 */
export function matches(job, words) {
  const text = `${job.label} ${errorOf(job)}`.toLowerCase();
  return words.trim() === job.id || words.toLowerCase().split(/\s+/).every((word) => text.includes(word));
}

/**
 * Turns the UTC times in a replica's note into the page's zone.
 *
 * @param {string} note
 */
export const inLocalTime = (note) => note.replace(INSTANT, (instant) => (Number.isNaN(Date.parse(instant)) ? instant : time(new Date(instant))));

/** Names the zone in which the page shows times. */
export const ZONE = `Times are in ${new Intl.DateTimeFormat().resolvedOptions().timeZone}.`;
