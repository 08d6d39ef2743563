import { element, writeBreakable } from './elements.js';
import { countInWords, who } from './name-words.js';
import { shown, time, write } from './words.js';

/** One page of named elections, in the order of their names. */
export class ElectionsTable {
  #body;
  #onRelease;
  #onTransfer;
  #onAbandon;
  #onKeys;
  #rows = new Map();

  /**
   * @param onRelease called with an election that a person wants to take from its leader
   * @param onTransfer called with an election that should move to another replica; a cluster has none
   * @param onAbandon called with a lock that the run of a job holds; a cluster has none
   * @param onKeys called with a lock whose held keys a person wants to see; a cluster has none
   */
  constructor(body, onRelease, onTransfer, onAbandon, onKeys) {
    this.#onKeys = onKeys;
    this.#onAbandon = onAbandon;
    this.#onTransfer = onTransfer;
    this.#body = body;
    this.#onRelease = onRelease;
  }

  /**
   * A row stays in its place for as long as its name is here: somebody may be about to press its button.
   *
   * @param isStale whether the holders may have changed since this list was read
   */
  show(elections, isStale) {
    write(this.#body.parentElement.querySelector('[data-part=holder]'), isStale ? 'Last known holder' : 'Holder');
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
      const row = known ?? new Row(election.name, this.#onRelease, this.#onTransfer, this.#onAbandon, this.#onKeys);
      if (known === undefined) {
        this.#rows.set(election.name, row);
        this.#body.insertBefore(row.element, next);
      } else {
        next = row.element.nextElementSibling;
      }
      row.show(election, isStale);
    }
  }
}

class Row {
  element = document.createElement('tr');
  #leader = this.#cell();
  #token = this.#cell('Token');
  #since = this.#cell('Since');
  #waiting = this.#cell('Waiting');
  #kind = document.createElement('span');
  #calls = document.createElement('div');
  #name = document.createElement('span');
  #address = document.createElement('span');
  #actions = this.#cell();
  #release;
  #transfer;
  #abandon;
  #keys;
  #election = null;

  constructor(name, onRelease, onTransfer, onAbandon, onKeys) {
    const head = document.createElement('th');
    head.scope = 'row';
    writeBreakable(head.appendChild(document.createElement('span')), shown(name));
    head.append(' ', this.#kind, this.#calls);
    this.element.prepend(head);
    this.#kind.className = 'kind';
    this.#calls.className = 'calls muted';
    this.#address.className = 'muted';
    this.#leader.append(this.#name, ' ', this.#address);
    this.#transfer = this.#button('Move', `Move ${shown(name)}`, onTransfer);
    this.#abandon = this.#button('Abandon run', `Abandon run under ${shown(name)}`, onAbandon);
    this.#keys = this.#button('Held keys', `Held keys of ${shown(name)}`, onKeys);
    this.#release = this.#button('Release', `Release ${shown(name)}`, onRelease);
  }

  #button(text, label, onClick) {
    const button = this.#actions.appendChild(document.createElement('button'));
    button.className = 'quiet';
    button.textContent = text;
    button.setAttribute('aria-label', label);
    button.addEventListener('click', () => onClick(this.#election));
    return button;
  }

  show(election, isStale) {
    const { holder, token, since = null, waiting = '–', mayRelease = true, mayTransfer = false, mayAbandon = false, notes = [] } = election;
    this.#election = election;
    this.element.dataset.drains = String(Boolean(election.handOver || election.releasing?.length));
    write(this.#kind, election.onDemand ? 'lock' : '');
    notes.forEach((note, index) => write(this.#calls.children[index] ?? this.#calls.appendChild(element('div', '')), note));
    [...this.#calls.children].slice(notes.length).forEach((line) => line.remove());
    writeBreakable(this.#name, holder === null ? withoutHolder(election) : who(holder.name));
    write(this.#address, holder?.address ?? '');
    write(this.#token, token ?? '–');
    write(this.#since, since === null ? '–' : `${election.isOlder ? 'before ' : ''}${time(new Date(since))}`);
    write(this.#waiting, String(waiting));
    this.#release.hidden = holder === null || !mayRelease;
    this.#transfer.hidden = holder === null || !mayTransfer;
    this.#abandon.hidden = !mayAbandon;
    this.#keys.hidden = !election.heldKeys;
    [this.#release, this.#transfer, this.#abandon].forEach((button) => button.setAttribute('aria-disabled', isStale));
  }

  /** @param title stands before the value where the table has no head */
  #cell(title) {
    const cell = this.element.appendChild(document.createElement('td'));
    if (title !== undefined) {
      cell.dataset.title = title;
    }
    return cell;
  }
}

function withoutHolder({ state, onDemand, hasKeys, heldKeys, mayAbandon, runs }) {
  if (mayAbandon) {
    return who(runs[0].lastRun.replica);
  }
  if (hasKeys) {
    return heldKeys ? countInWords(heldKeys) : 'one holder per key';
  }
  return state === 'UNKNOWN' ? 'not known yet' : onDemand ? 'free' : 'nobody';
}
