import { confirm } from './dialogs.js';
import { find } from './elements.js';
import { sendJson } from './http.js';
import { sentence, shown, write } from './words.js';

/** A hand-over among members waits up to 30 s for the drain. */
const TIMEOUT_MS = 40_000;
const OUTCOME_MS = 20_000;

/** Confirms an action, sends it to the application once, and shows the answer. */
export class Actions {
  #isStale;
  #onDone;
  #busy = false;
  #timers = new Map();

  /**
   * @param {() => boolean} isStale
   * @param {() => void} onDone
   */
  constructor(isStale, onDone) {
    this.#isStale = isStale;
    this.#onDone = onDone;
  }

  onJob(action, { id, label, running, paused, mayRun }) {
    const refusal = {
      abandon: running === null && 'has no known run to abandon',
      run: !mayRun && (paused ? 'is paused; resume it first' : 'cannot run on demand'),
    }[action];
    if (refusal) {
      this.#say('jobs', 'plain', `${label} ${refusal}.`);
      return;
    }
    const question = {
      pause: { title: `Pause ${label}?`, text: 'No replica begins a scheduled run until you resume the job. Those runs are not caught up.', yes: 'Pause' },
      run: { title: `Run ${label} now?`, text: 'The leader runs the job once, within a few seconds or after its current run.', yes: 'Run now' },
      abandon: { title: `Abandon the run of ${label}?`, text: 'The job stops waiting for this run. If its code still works, the next run can overlap it.', yes: 'Abandon' },
    }[action];
    this.#send('jobs', { action, name: id, run: action === 'abandon' ? running.id : undefined }, question);
  }

  release({ name, holder }) {
    const text = `${shown(holder.name)} finishes its work, and then gives this name up.`;
    this.#send('elections', { action: 'release', name }, { title: `Release ${shown(name)}?`, text, yes: 'Release' });
  }

  transfer({ name, holder }, to) {
    const text = `${shown(holder.name)} finishes its work, and then hands over to ${shown(to)}.`;
    this.#send('elections', { action: 'transfer', name, to }, { title: `Move ${shown(name)} to this replica?`, text, yes: 'Move' });
  }

  async #send(card, body, question) {
    if (this.#isStale() || this.#busy) {
      this.#say(card, 'bad', `Nothing was sent: ${this.#busy ? 'the previous action has not ended' : 'the replica does not answer'}.`);
      return;
    }
    this.#busy = true;
    try {
      if (question === undefined || (await confirm(find('#confirm'), question))) {
        this.#say(card, 'plain', 'Sending…');
        const { detail } = await sendJson('POST', 'actions', body, TIMEOUT_MS);
        // A login page also answers with 200.
        this.#say(card, detail ? 'good' : 'bad', detail ?? 'The replica did not confirm the action. Reload the page.');
      }
    } catch (failure) {
      this.#say(card, 'bad', sentence(/** @type {Error} */ (failure).message));
    } finally {
      this.#busy = false;
      this.#onDone();
    }
  }

  #say(card, tone, text) {
    const outcome = find(`#${card} [data-part=outcome]`);
    outcome.dataset.tone = tone;
    write(outcome, text);
    outcome.scrollIntoView({ block: 'nearest' });
    clearTimeout(this.#timers.get(card));
    this.#timers.set(card, setTimeout(() => write(outcome, ''), OUTCOME_MS));
  }
}
