// Lists the held keys of a lock, and releases one of them.
import { ask, post, sendAction } from './actions.js';
import { element, find } from './elements.js';
import { listInWords, lockReleaseInWords, releasingInWords, who, whoFirst } from './name-words.js';
import { duration, sentence, shown, time, write } from './words.js';

/** The row of the names without a key that code holds. They may be personal data too. */
const TASKS = '(runExclusively)';

/** Adds that row to an overview while its replica holds such a name. */
export function withTasks(overview) {
  const { elections, heldTasks: count = 0, releasesTask, replica } = overview;
  const row = { name: TASKS, state: 'UNKNOWN', holder: null, onDemand: true, hasKeys: true, heldKeys: { count, complete: true }, releasing: releasesTask ? [replica] : [] };
  return count === 0 ? overview : { ...overview, elections: [...elections, row] };
}

/** The list changes only on request, so that no row moves under a finger. */
export class HeldKeysDialog {
  #dialog = /** @type {HTMLDialogElement} */ (find('#held-keys'));
  #note = find('#held-keys [data-part=note]');
  #outcome = find('#held-keys [data-part=outcome]');
  #list = find('#held-keys ol');
  #lock = '';
  #drainMs;
  #asked = 0;
  #busy = false;

  constructor() {
    find('#held-keys [data-part=again]').addEventListener('click', () => this.#ask());
    // No key stays in the page for whoever logs in next.
    this.#dialog.addEventListener('close', () => this.#dialog.open || this.#clear(''));
  }

  open({ name }, drainMs) {
    this.#lock = name;
    this.#drainMs = drainMs;
    write(find('#held-keys h2'), `Held keys of ${shown(name)}`);
    this.#dialog.showModal();
    this.#ask();
  }

  #clear(note) {
    write(this.#note, note);
    this.#say('plain', '');
    this.#list.replaceChildren();
    return ++this.#asked;
  }

  async #ask() {
    const request = this.#clear('Asking the replica…');
    const isTasks = this.#lock === TASKS;
    const { keys, count, gap, message } = await sendAction({ action: 'keys', name: isTasks ? undefined : this.#lock }).catch((failure) => failure);
    if (request !== this.#asked) {
      return;
    }
    if (keys === undefined) {
      write(this.#note, `The keys cannot be read. ${sentence(message ?? 'reload the page')}`);
      return;
    }
    const notes = [...listInWords({ keys, count, gap }, time(new Date())), isTasks && 'each replica lists only its own'];
    write(this.#note, notes.filter(Boolean).map(sentence).join(' '));
    this.#list.replaceChildren(...keys.map((key) => this.#item(key)));
  }

  #item(held) {
    const { key, holder, ageMs, ageExact, call, mayRelease, releasing } = held;
    const age = ageExact ? `for ${duration(ageMs)}` : ageMs < 1000 ? 'since an unknown time' : `for at least ${duration(ageMs)}`;
    const facts = [`Held by ${who(holder.name)} ${age}`, call, `token\u00a0${holder.token}`, !mayRelease && 'only that replica can release it'];
    const item = element('li', '');
    item.append(element('p', 'key', shown(key)), element('p', 'muted', facts.filter(Boolean).join(' · ')));
    const state = item.appendChild(element('p', 'releasing'));
    const showRelease = () => write(state, releasingInWords(holder.name, this.#drainMs));
    if (releasing) {
      showRelease();
    }
    if (mayRelease) {
      const button = item.appendChild(element('button', 'quiet', 'Release'));
      button.ariaLabel = `Release ${shown(key)}`;
      button.addEventListener('click', () => this.#release(held, showRelease));
    }
    return item;
  }

  async #release({ name, key, holder }, onSent) {
    if (this.#busy) {
      return;
    }
    this.#busy = true;
    try {
      if (await ask({ title: `Release the key ${shown(key)}?`, text: lockReleaseInWords(holder, this.#drainMs), yes: 'Release' })) {
        this.#say('plain', 'Sending…');
        await post({ action: 'release-hold', name, token: holder.token });
        onSent();
        this.#say('good', `${whoFirst(holder.name)} was asked to release ${shown(key)}.`);
      }
    } catch (failure) {
      this.#say('bad', sentence(/** @type {Error} */ (failure).message));
    } finally {
      this.#busy = false;
    }
  }

  #say(tone, text) {
    this.#outcome.dataset.tone = tone;
    write(this.#outcome, text);
  }
}
