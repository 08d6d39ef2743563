import { confirm } from './dialogs.js';
import { find } from './elements.js';
import { sendJson } from './http.js';
import { sentence, shown, write } from './words.js';

/** A hand-over among members waits up to 30 s for the drain. */
const TIMEOUT_MS = 40_000;
const OUTCOME_MS = 20_000;
const REFUSED_BY_RULES = 'the application’s security rules refuse the action (403): your login lacks a role, or they did not accept its CSRF token';

/** Confirms an action, sends it to the application once, and shows the answer. */
export class Actions {
  #isStale;
  #onDone;
  #busy = false;
  #timers = new WeakMap();
  #ofElections = find('#elections [data-part=outcome]');

  /**
   * @param {() => boolean} isStale
   * @param {() => void} onDone
   */
  constructor(isStale, onDone) {
    this.#isStale = isStale;
    this.#onDone = onDone;
  }

  /** Shows the answer in the given element of the job's row. */
  onJob(action, { id, label, running, paused, mayRun, mayForget }, outcome) {
    const refusal = {
      abandon: running === null && 'has no known run to abandon',
      forget: !mayForget && 'is already forgotten',
      run: !mayRun && (paused ? 'is paused; resume it first' : 'cannot run on demand'),
    }[action];
    if (refusal) {
      this.#say(outcome, 'plain', `${label} ${refusal}.`);
      return;
    }
    const question = {
      pause: { title: `Pause ${label}?`, text: 'No replica begins a scheduled run until you resume the job. Those runs are not caught up.', yes: 'Pause' },
      run: { title: `Run ${label} now?`, text: 'The leader runs the job once, within a few seconds or after its current run.', yes: 'Run now' },
      abandon: { title: `Abandon the run of ${label}?`, text: 'The job stops waiting for this run. If its code still works, the next run can overlap it.', yes: 'Abandon' },
      forget: { title: `Forget ${label}?`, text: 'The job no longer counts as failed, missed or overdue. Its last run and its pause are kept, and a leader that has the job plans it again.', yes: 'Forget' },
    }[action];
    this.#send(outcome, { action, name: id, run: action === 'abandon' ? running.id : undefined }, question);
  }

  release({ name, holder }) {
    const text = `${shown(holder.name)} finishes its work, and then gives this name up.`;
    this.#send(this.#ofElections, { action: 'release', name }, { title: `Release ${shown(name)}?`, text, yes: 'Release' });
  }

  transfer({ name, holder }, to) {
    const text = `${shown(holder.name)} finishes its work, and then hands over to ${shown(to)}.`;
    this.#send(this.#ofElections, { action: 'transfer', name, to }, { title: `Move ${shown(name)} to this replica?`, text, yes: 'Move' });
  }

  async #send(outcome, body, question) {
    if (this.#isStale() || this.#busy) {
      this.#say(outcome, 'bad', `Nothing was sent: ${this.#busy ? 'the previous action has not ended' : 'the replica does not answer'}.`);
      return;
    }
    this.#busy = true;
    try {
      if (question === undefined || (await confirm(find('#confirm'), question))) {
        this.#say(outcome, 'plain', 'Sending…');
        const { detail } = await sendJson('POST', 'actions', body, TIMEOUT_MS);
        // A login page also answers with 200.
        this.#say(outcome, detail ? 'good' : 'bad', sentence(detail ?? 'the replica did not confirm the action; reload the page'));
      }
    } catch (failure) {
      const { message, status, hasWords } = /** @type {any} */ (failure);
      this.#say(outcome, 'bad', sentence(status === 403 && !hasWords ? REFUSED_BY_RULES : message));
    } finally {
      this.#busy = false;
      this.#onDone();
    }
  }

  #say(outcome, tone, text) {
    outcome.dataset.tone = tone;
    write(outcome, text);
    outcome.scrollIntoView({ block: 'nearest' });
    clearTimeout(this.#timers.get(outcome));
    this.#timers.set(outcome, setTimeout(() => write(outcome, ''), OUTCOME_MS));
  }
}
