import { Answers } from './answers.js';
import { begun, jobsInWords, progressInWords, sendRest } from './bulk-progress.js';
import { confirm } from './dialogs.js';
import { element, find } from './elements.js';
import { sendJson } from './http.js';
import { runInWords } from './job-words.js';
import { questionOf, who } from './name-words.js';
import { sentence, shown } from './words.js';

/** A hand-over among members waits up to 30 s for the drain. */
const TIMEOUT_MS = 40_000;
const REFUSED_BY_RULES = 'the application’s security rules refuse the action (403): your login lacks a role, or they did not accept its CSRF token';
const OVERLAP = 'The job stops waiting for this run, and interrupts it. If its code still works, the next run can overlap it.';
const FOR_MANY = {
  run: ['Run'],
  pause: ['Pause', 'No replica begins a scheduled run until you resume them. Those runs are not caught up.'],
  resume: ['Resume', 'They follow their schedules again.'],
  forget: ['Forget', 'They leave this list. Their last runs and pauses are kept, and a leader that has such a job plans it again.'],
};

/** Confirms an action, sends it to the application once, and shows the answer. */
export class Actions {
  #isStale;
  #onDone;
  #busy = false;
  #answers = new Answers();

  /**
   * @param {() => boolean} isStale
   * @param {() => void} onDone
   */
  constructor(isStale, onDone) {
    this.#isStale = isStale;
    this.#onDone = onDone;
    // The first click of a double click may put another action, or the answer to a question, under the pointer.
    for (const place of document.querySelectorAll('#jobs tbody, #jobs .bulk, #elections tbody, #confirm')) {
      place.addEventListener('click', ignoreRepeated, { capture: true });
    }
  }

  onJob(action, { id, label, running, paused, mayRun, mayForget, declared }) {
    const refusal = {
      abandon: running === null && 'has no known run to abandon',
      forget: !mayForget && 'is already forgotten',
      run: !mayRun && (paused ? 'is paused; resume it first' : 'cannot run on demand'),
    }[action];
    if (refusal) {
      this.#answers.say('plain', `${label} ${refusal}.`);
      return;
    }
    const question = {
      pause: { title: `Pause ${label}?`, text: 'No replica begins a scheduled run until you resume the job. Those runs are not caught up.', yes: 'Pause' },
      run: { title: `Run ${label} now?`, text: runInWords([{ declared }]), yes: 'Run now' },
      abandon: { title: `Abandon the run of ${label}?`, text: OVERLAP, yes: 'Abandon' },
      forget: { title: `Forget ${label}?`, text: 'The job leaves this list. Its last run and its pause are kept, and a leader that has the job plans it again.', yes: 'Forget' },
    }[action];
    this.#send({ action, name: id, run: action === 'abandon' ? running.id : undefined }, question);
  }

  /** Sends the action for each of these jobs after one question. A job that comes to match later is left alone. */
  onJobs(action, jobs) {
    this.#onRest(begun(action, jobs), false);
  }

  /** @param {import('./bulk-progress.js').Progress} before */
  #onRest(before, isRetry) {
    const { action, total, rest } = before;
    const [name, text = runInWords(rest)] = FOR_MANY[action];
    const title = `${name} ${jobsInWords(rest.length)}`;
    this.#confirmed({ title: `${title}?`, text, yes: title, items: rest.map(({ label }) => label) }, async () => {
      const after = await sendRest(before, ({ id }, done) => {
        this.#answers.say('plain', `Sent ${done} of ${total}…`);
        return post({ action, name: id });
      });
      const isWhole = after.done === total;
      if (isRetry || !isWhole) {
        const label = after.rest.length > 0 ? `${name} the remaining ${jobsInWords(after.rest.length)}` : '';
        this.#answers.keep(isWhole ? '' : progressInWords(after), label, () => this.#onRest(after, true));
      }
      return isWhole ? progressInWords(after) : '';
    });
  }

  release(election, drainMs) {
    this.#send({ action: 'release-hold', name: election.name, token: election.token }, questionOf(election, drainMs));
  }

  transfer(election, drainMs) {
    const { name, to, token } = election;
    this.#send({ action: 'transfer-hold', name, to, token }, questionOf(election, drainMs, to));
  }

  /** Frees a lock from the run of a job. */
  abandonUnder({ name, runs: [{ id, label, running, lastRun }] }) {
    const text = `This run on ${who(lastRun.replica)} holds ${shown(name)}, and a release would not end it. ${OVERLAP} So can other work of the lock.`;
    this.#send({ action: 'abandon', name: id, run: running.id }, { title: `Abandon the run of ${label}?`, text, yes: 'Abandon' });
  }

  #send(body, question) {
    this.#confirmed(question, async () => sentence(await post(body)));
  }

  /** The work returns the text of its answer. */
  async #confirmed(question, work) {
    if (this.#isStale() || this.#busy) {
      this.#answers.say('bad', `Nothing was sent: ${this.#busy ? 'the previous action has not ended' : 'the tables are out of date'}.`);
      return;
    }
    this.#busy = true;
    try {
      if (question === undefined || (await ask(question))) {
        this.#answers.say('plain', 'Sending…');
        this.#answers.say('good', await work());
      }
    } catch (failure) {
      this.#answers.say('bad', sentence(/** @type {Error} */ (failure).message));
    } finally {
      this.#busy = false;
      this.#onDone();
    }
  }
}

function ignoreRepeated(click) {
  if (click.detail > 1) {
    click.preventDefault();
    click.stopPropagation();
  }
}

/** Asks before an action. Gives whether the answer was yes. */
export function ask({ title, text, yes, items = [] }) {
  const list = find('#confirm ul');
  list.replaceChildren(...items.map((item) => element('li', '', item)));
  list.hidden = items.length === 0;
  return confirm(find('#confirm'), { title, text, yes });
}

/** Sends an action, and gives the whole answer. */
export function sendAction(body) {
  return sendJson('POST', 'actions', body, TIMEOUT_MS).catch((failure) => {
    throw failure.status === 403 && !failure.hasWords ? Object.assign(failure, { message: REFUSED_BY_RULES }) : failure;
  });
}

/** Sends an action, and gives its confirmation. */
export async function post(body) {
  const { detail } = await sendAction(body);
  // A login page also answers with 200.
  if (!detail) {
    throw new Error('the replica did not confirm the action; reload the page');
  }
  return detail;
}
