import { element, writeBreakable } from './elements.js';
import { lastRunInWords, nextRunInWords, stateOf } from './job-state.js';
import { ERROR_CLASSES, errorLines, errorOf, inLocalTime, scheduleInWords } from './job-words.js';
import { RunChart } from './run-chart.js';
import { shown, time, write } from './words.js';

/** @typedef {{ onAct: (action: string, job: any) => void, onHistory: (job: any) => void }} Handlers */

const LABELS = { pause: 'Pause', resume: 'Resume', run: 'Run now', abandon: 'Abandon', forget: 'Forget' };

/** One job in the table: a line of cells, and a line for its error. */
export class JobRow {
  main = element('tr', 'job');
  notes = element('tr', 'notes');
  #name = twoLines('th', '');
  #state = twoLines('td', 'state');
  #last = twoLines('td', '');
  #next = twoLines('td', '');
  #chart = new RunChart();
  #buttons = Array.from({ length: 3 }, () => element('button', ''));
  #lines = [...ERROR_CLASSES, 'muted', 'muted'].map((className) => element('p', className));
  #job;

  /** @param {Handlers} handlers */
  constructor({ onAct, onHistory }) {
    const note = this.notes.appendChild(document.createElement('td'));
    note.append(...this.#lines);
    const [runs, actions] = [element('td', 'runs'), element('td', 'actions')];
    runs.append(this.#chart.button);
    actions.append(...this.#buttons);
    this.main.append(this.#name, this.#state, runs, this.#last, this.#next, actions);
    note.colSpan = this.main.childElementCount;
    this.#name.setAttribute('scope', 'row');
    // On a phone, these cells show their own titles.
    this.#last.dataset.title = 'Last run';
    this.#next.dataset.title = 'Next run';
    this.#chart.button.addEventListener('click', () => onHistory(this.#job));
    this.#buttons.forEach((button) => button.addEventListener('click', () => onAct(button.dataset.action ?? '', this.#job)));
  }

  show(job, now, isStale) {
    this.#job = job;
    const { id, label, schedule, lastRun, nextDue, nextRetry, problem, recordUnknown, overdue, declared, location } = job;
    const { tone, name, detail } = stateOf(job, now);
    fill(this.#name, label, schedule && scheduleInWords(schedule));
    this.#name.title = shown(id);
    fill(this.#state, name, detail);
    this.#state.firstElementChild?.setAttribute('data-tone', tone);
    this.#chart.show(job);
    fill(this.#last, lastRun && time(new Date(lastRun.started)), lastRun && lastRunInWords(job));
    const next = nextRetry ?? nextDue;
    fill(this.#next, next && time(new Date(next)), next && !isStale ? nextRunInWords(job, now) : '');
    [
      ...errorLines(errorOf(job)),
      // The headline tells an outage once for all jobs.
      problem && (overdue || !recordUnknown) ? `This job ${inLocalTime(problem)}.` : '',
      declared === false ? `Not declared on this replica.${location ? ` Its record is ${location}.` : ''}` : '',
    ].forEach((text, index) => write(this.#lines[index], text));
    this.#showButtons(job, isStale);
  }

  #showButtons({ label, recorded, paused, mayRun, running, mayForget, forgotten }, isStale) {
    const rare = !running && (mayForget || forgotten) ? ['forget', mayForget] : ['abandon', running];
    [rare, [paused ? 'resume' : 'pause', recorded], ['run', mayRun]].forEach(([action, isPossible], index) => {
      const button = this.#buttons[index];
      button.dataset.action = action;
      write(button, LABELS[action]);
      button.ariaLabel = `${LABELS[action]}: ${label}`;
      button.ariaDisabled = String(isStale || !isPossible);
      button.hidden = index === 0 && !isPossible && button !== document.activeElement;
    });
  }
}

function twoLines(tag, className) {
  const cell = element(tag, '');
  cell.append(element('div', className), element('div', 'muted'));
  return cell;
}

function fill(cell, text, detail) {
  writeBreakable(cell.firstElementChild, text ?? '–');
  writeBreakable(cell.lastElementChild, detail ?? '');
}
