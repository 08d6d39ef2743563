import { time } from './elections-table.js';
import { element, writeBreakable } from './elements.js';
import { duration, shown, write } from './words.js';

const LABELS = { pause: 'Pause', resume: 'Resume', run: 'Run now', abandon: 'Abandon' };

/** Gives each job a label: its id without election and package, if no other job has the same. */
export function labelled(jobs) {
  const names = jobs.map(({ id }) => id.replace(/^[^#]*[/.](?=[^/.]*#)/, ''));
  return jobs.map((job, index) => {
    const name = names[index];
    return { ...job, label: shown(names.indexOf(name) === names.lastIndexOf(name) ? name : job.id) };
  });
}

/** The table of jobs. Its rows and buttons outlast an update, so that they keep the focus. */
export class JobsTable {
  #body;
  #onAct;
  /** @type {Map<string, Row>} */
  #rows = new Map();

  /**
   * @param {HTMLElement} body
   * @param {(action: string, job: any) => void} onAct
   */
  constructor(body, onAct) {
    this.#body = body;
    this.#onAct = onAct;
  }

  /**
   * @param {any[]} jobs
   * @param {number} now by the replica's clock
   * @param {boolean} isStale
   */
  show(jobs, now, isStale) {
    if (JSON.stringify(jobs.map(({ id }) => id)) !== JSON.stringify([...this.#rows.keys()])) {
      this.#rows = new Map(jobs.map(({ id }) => [id, new Row(this.#onAct)]));
      this.#body.replaceChildren(...[...this.#rows.values()].flatMap(({ main, notes }) => [main, notes]));
    }
    jobs.forEach((job) => this.#rows.get(job.id)?.show(job, now, isStale));
  }
}

class Row {
  main = element('tr', 'job');
  notes = element('tr', 'notes');
  #note = this.notes.appendChild(document.createElement('td'));
  #cells = [element('th', ''), ...['State', 'Last run', 'Last result', 'Next run'].map(titledCell)];
  #buttons = Array.from({ length: 3 }, () => element('button', ''));
  #job;

  constructor(onAct) {
    this.#note.colSpan = this.#cells.length + 1;
    this.#cells[0].setAttribute('scope', 'row');
    this.#cells.forEach((cell) => cell.append(element('div', ''), element('div', 'muted')));
    this.#buttons.forEach((button) => button.addEventListener('click', () => onAct(button.dataset.action, this.#job)));
    const actions = element('td', 'actions');
    actions.append(...this.#buttons);
    this.main.append(...this.#cells, actions);
  }

  show(job, now, isStale) {
    this.#job = job;
    const { id, label, schedule, recorded, paused, mayRun, lastRun, running, result, nextDue, problem } = job;
    const [[tone, state], ...further] = states(job);
    const relative = (instant) => {
      const ms = Date.parse(instant) - now;
      const span = Math.abs(ms) < 10_000 ? `${Math.ceil(Math.abs(ms) / 1000)} s` : duration(Math.abs(ms));
      return ms > 0 ? `in ${span}` : `${span} ago`;
    };
    this.#fill(0, 'plain', label, schedule);
    this.#cells[0].title = shown(id);
    this.#fill(1, tone, state, further.map(([, text]) => text).join(', '));
    this.#fill(2, 'plain', lastRun && time(new Date(lastRun.started)), lastRun && `on ${shown(lastRun.replica)}`);
    this.#fill(3, ...outcome(job));
    this.#fill(4, 'plain', nextDue && time(new Date(nextDue)), nextDue && !isStale ? relative(nextDue) : '');
    const note = [problem && `This job ${problem}.`, result?.error && `Last error: ${result.error}`].filter(Boolean).join(' ');
    write(this.#note, note);
    this.notes.hidden = note === '';
    [[paused ? 'resume' : 'pause', recorded], ['run', mayRun], ['abandon', running !== null]].forEach(([action, isPossible], index) => {
      const button = this.#buttons[index];
      button.dataset.action = action;
      write(button, LABELS[action]);
      button.ariaLabel = `${LABELS[action]}: ${label}`;
      button.ariaDisabled = String(isStale || !isPossible);
    });
  }

  #fill(index, tone, text, detail) {
    const cell = this.#cells[index];
    cell.dataset.tone = tone;
    cell.querySelectorAll('div').forEach((line, number) => writeBreakable(line, number === 0 ? (text ?? '–') : (detail ?? '')));
  }
}

/** On a phone, each cell shows its own title. */
function titledCell(title) {
  const cell = element('td', '');
  cell.dataset.title = title;
  return cell;
}

/** The tone and name of each state that applies, the most important first. */
function states({ recorded, paused, overdue, running, runRequested }) {
  const all = [
    running?.alive === false && ['bad', 'Run lost'],
    overdue && ['bad', 'Overdue'],
    paused && ['wait', 'Paused'],
    running !== null && running.alive !== false && ['good', 'Running'],
    runRequested && ['wait', 'Run requested'],
  ].filter(Boolean);
  return all.length > 0 ? all : [['plain', recorded ? 'Idle' : 'No record']];
}

/** @returns {[string, string | null, string]} */
function outcome({ result, lastSuccess }) {
  if (result === null) {
    return ['plain', null, ''];
  }
  if (result.outcome === 'SUCCEEDED') {
    return ['good', 'Succeeded', `in ${duration(result.durationMs)}`];
  }
  const success = lastSuccess === null ? 'no success yet' : `last success ${time(new Date(lastSuccess))}`;
  return ['bad', result.outcome === 'FAILED' ? `Failed after ${duration(result.durationMs)}` : 'Abandoned', success];
}
