import { fromAddress, leaveStep, stepTo } from './address.js';
import { element, find } from './elements.js';
import { getJson } from './http.js';
import { entryOf, isTrouble, presentEntryOf } from './job-state.js';
import { ERROR_CLASSES, ZONE, errorLines } from './job-words.js';
import { sentence, shown, time, write } from './words.js';

const TIMEOUT_MS = 15_000;
/** Of the events before these, only failures and misses are kept. */
const LATEST = 20;
/** About so many events fit on a phone's screen. */
const IN_SIGHT = 5;

/** The dialog with the history of one job. It asks the replica only while it is open. */
export class HistoryDialog {
  #dialog = /** @type {HTMLDialogElement} */ (find('#job-history'));
  #note = find('#job-history [data-part=note]');
  #list = find('#job-history ol');
  /** @type {any[] | null} */
  #jobs = null;
  #view = { id: '', isAsking: false, drawn: '' };

  constructor() {
    this.#dialog.addEventListener('close', () => this.#dialog.open || leaveStep('job'));
    window.addEventListener('popstate', () => this.#followAddress());
  }

  /** The browser's Back closes it again. */
  open(job) {
    stepTo('job', job.id);
    this.#show(job);
  }

  #followAddress() {
    const id = fromAddress('job');
    if (id === '') {
      this.#dialog.close();
    } else {
      this.#show(this.#jobs?.find((job) => job.id === id) ?? { id, label: shown(id) });
    }
  }

  #show({ id, label }) {
    this.#view = { id, isAsking: false, drawn: '' };
    write(find('#job-history h2'), `History of ${label}`);
    write(find('#job-history [data-part=id]'), label === shown(id) ? ZONE : `${shown(id)} · ${ZONE}`);
    write(this.#note, 'Asking the replica…');
    this.#list.replaceChildren();
    this.#dialog.showModal();
    this.#ask();
  }

  /** Renews an open history. The first call opens the one that the address names. */
  refresh(jobs) {
    const isFirst = this.#jobs === null;
    this.#jobs = jobs;
    if (isFirst) {
      this.#followAddress();
    } else if (this.#dialog.open && !this.#view.isAsking) {
      this.#ask();
    }
  }

  async #ask() {
    const view = this.#view;
    view.isAsking = true;
    const { events, running: run, note } = await getJson(`overview?history=${encodeURIComponent(view.id)}`, TIMEOUT_MS)
      .catch((error) => ({ note: `the history cannot be read now: ${error.status ? error.message : 'this page cannot reach the replica'}` }));
    view.isAsking = false;
    if (view !== this.#view) {
      return;
    }
    const running = run && { ...run, silentMs: this.#jobs?.find(({ id }) => id === view.id)?.silentMs };
    write(this.#note, [note, events?.length === 0 && !running && 'no event is known'].filter(Boolean).map(sentence).join(' '));
    if (events && view.drawn !== JSON.stringify([running, events])) {
      view.drawn = JSON.stringify([running, events]);
      this.#list.replaceChildren(...(running ? [line(running.started, presentEntryOf(running))] : []), ...items(events));
    }
  }
}

/** Repeats the latest failure or miss at the top if later events would hide it. */
function items(events) {
  const section = (title, part) => (part.length === 0 ? [] : [element('li', 'section', title), ...part.map(item)]);
  const trouble = events.findIndex(isTrouble);
  const latest = events.slice(0, LATEST);
  return [
    ...(trouble < IN_SIGHT ? latest.map(item) : [...section('Latest failure or miss', [events[trouble]]), ...section('Latest events', latest)]),
    ...section('Earlier failures and misses', events.slice(LATEST)),
  ];
}

const item = (event) => line(event.time, entryOf(event), event.detail);

function line(at, { tone, title, facts }, detail) {
  const state = element('p', 'state', title);
  state.dataset.tone = tone;
  const when = element('time', 'muted', time(new Date(at)));
  when.title = at;
  when.setAttribute('datetime', at);
  const errors = errorLines(detail ?? '').map((text, index) => element('p', ERROR_CLASSES[index], text));
  const made = element('li', '');
  made.append(when, state, element('p', 'muted', facts), ...errors);
  return made;
}
