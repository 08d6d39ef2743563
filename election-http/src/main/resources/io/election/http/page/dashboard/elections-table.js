import { shown } from './words.js';

const TIME = new Intl.DateTimeFormat(undefined, { hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23' });
const DAY = new Intl.DateTimeFormat(undefined, { month: 'short', day: 'numeric' });
const DAY_MS = 86_400_000;

/** One page of named elections, in the order of their names. */
export class ElectionsTable {
  #body;
  #onRelease;
  #rows = new Map();

  /** @param onRelease called with an election that a person wants to take from its leader */
  constructor(body, onRelease) {
    this.#body = body;
    this.#onRelease = onRelease;
  }

  /** A row stays in its place for as long as its name is here: somebody may be about to press its button. */
  show(elections) {
    const names = new Set(elections.map(({ name }) => name));
    for (const [name, row] of this.#rows) {
      if (!names.has(name)) {
        row.element.remove();
        this.#rows.delete(name);
      }
    }
    let next = this.#body.firstElementChild;
    for (const election of elections) {
      const known = this.#rows.get(election.name);
      const row = known ?? new Row(election.name, this.#onRelease);
      if (known === undefined) {
        this.#rows.set(election.name, row);
        this.#body.insertBefore(row.element, next);
      } else {
        next = row.element.nextElementSibling;
      }
      row.show(election);
    }
  }
}

class Row {
  element = document.createElement('tr');
  #leader = this.#cell();
  #token = this.#cell();
  #since = this.#cell();
  #waiting = this.#cell();
  #name = document.createElement('span');
  #address = document.createElement('span');
  #button = document.createElement('button');
  #election = null;

  constructor(name, onRelease) {
    const head = document.createElement('th');
    head.scope = 'row';
    head.textContent = shown(name);
    this.element.prepend(head);
    this.#address.className = 'muted';
    this.#leader.append(this.#name, ' ', this.#address);
    this.#button.type = 'button';
    this.#button.className = 'quiet';
    this.#button.textContent = 'Release';
    this.#button.setAttribute('aria-label', `Release ${shown(name)}`);
    this.#button.addEventListener('click', () => onRelease(this.#election));
    this.#cell().append(this.#button);
  }

  show(election) {
    const { state, holder, token, since, waiting } = election;
    this.#election = election;
    write(this.#name, holder?.name ?? (state === 'UNKNOWN' ? 'not known yet' : 'nobody'));
    write(this.#address, holder?.address ?? '');
    write(this.#token, token ?? '–');
    write(this.#since, since === null ? '–' : time(new Date(since)));
    write(this.#waiting, String(waiting));
    this.#button.hidden = holder === null;
  }

  #cell() {
    return this.element.appendChild(document.createElement('td'));
  }
}

const time = (date) => (Date.now() - date < DAY_MS ? TIME.format(date) : `${DAY.format(date)}, ${TIME.format(date)}`);

// What somebody has marked to copy it stays marked.
function write(element, text) {
  if (element.textContent !== text) {
    element.textContent = text;
  }
}
