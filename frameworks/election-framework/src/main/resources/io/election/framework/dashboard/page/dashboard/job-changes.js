import { who } from './name-words.js';
import { duration, time } from './words.js';

/** A frequent job gets one line in this time for its ordinary runs. */
const QUIET_MS = 60_000;
const LATE_MS = 1_000;

/** Describes how jobs have changed since the previous reading. */
export class JobChanges {
  #jobs = new Map();
  #toldAt = new Map();

  /** @returns {{ tone: string, text: string }[]} */
  note(jobs) {
    return jobs.filter(({ recorded }) => recorded).flatMap((job) => {
      const before = this.#jobs.get(job.id) ?? job;
      this.#jobs.set(job.id, job);
      const { label, paused, overdue, result, finishedLater } = job;
      const isNewOutcome = result !== null && result.outcome !== (before.result?.outcome ?? 'SUCCEEDED');
      return [
        ['plain', paused !== before.paused && (paused ? 'was paused' : 'was resumed')],
        ['bad', overdue && !before.overdue && 'is overdue'],
        ['plain', this.#run(job, before)],
        ['good', isNewOutcome && result.outcome === 'SUCCEEDED' && 'succeeded again'],
        ['bad', isNewOutcome && { FAILED: 'failed', ABANDONED: 'had a run abandoned' }[result.outcome]],
        ['plain', finishedLater && !before.finishedLater && `${finishedLater === 'FAILED' ? 'failed in' : 'finished'} its abandoned run after all`],
      ].filter(([, text]) => text).map(([tone, text]) => ({ tone, text: `${label} ${text}.` }));
    });
  }

  #run({ id, lastRun, runRequested }, before) {
    if (lastRun === null || lastRun.started === before.lastRun?.started) {
      return null;
    }
    const started = Date.parse(lastRun.started);
    const isRequested = before.runRequested && !runRequested;
    const isRetry = lastRun.attempt > 1;
    const isOrdinary = !isRequested && !isRetry && lastRun.token === before.lastRun?.token;
    if (isOrdinary && started - this.#toldAt.get(id) < QUIET_MS) {
      return null;
    }
    this.#toldAt.set(id, started);
    const replica = who(lastRun.replica);
    if (isRetry) {
      return `began a retry on ${replica}: attempt ${lastRun.attempt} of the run due at ${time(new Date(lastRun.due))}`;
    }
    const lateMs = started - Date.parse(lastRun.due);
    return lateMs < LATE_MS || isRequested
      ? `began a ${isRequested ? 'requested ' : ''}run on ${replica}`
      : `caught up on ${replica}: the run due at ${time(new Date(lastRun.due))} began ${duration(lateMs)} late`;
  }
}
