import { confirm } from './dialogs.js';
import { ElectionsTable } from './elections-table.js';
import { getJson, sendJson } from './http.js';
import { sentence, shown as shownName, verb } from './words.js';

/** There may be a hundred thousand names: a person looks through some, and searches for the others. */
const PAGE = 20;
const ASK_MS = 2_000;
const TIMEOUT_MS = 5_000;
/** What is done stays to be read for so long. */
const OUTCOME_MS = 20_000;
const COUNT = new Intl.NumberFormat('en');
/** What says that a node holds none: one of an earlier version, and an application with an election of its own. */
const NOT_OFFERED = [404, 501];

/** The named elections: who leads which. Of all members, only the leader knows. */
export class Elections {
  #place;
  #question;
  #base;
  #table;
  #leader = null;
  #prefix = '';
  /** After which name each page begins, up to the one that is shown. */
  #starts = [''];
  #answer = null;
  #offersNone = null;
  #asked = 0;
  #busy = false;
  #saidAt = 0;

  /**
   * @param place its elements are known by data-part
   * @param question the dialog that asks before something is done
   * @param base where a member can be asked, by its id
   */
  constructor(place, question, base) {
    this.#place = place;
    this.#question = question;
    this.#base = base;
    this.#table = new ElectionsTable(place.querySelector('tbody'), (election) => this.#release(election));
    this.#part('search').addEventListener('input', ({ target }) => this.#show(target.value, ['']));
    this.#part('back').addEventListener('click', () => this.#starts.length > 1 && this.#show(this.#prefix, this.#starts.slice(0, -1)));
    this.#part('next').addEventListener('click', () => this.#answer.next && this.#show(this.#prefix, [...this.#starts, this.#answer.next]));
    setInterval(() => document.hidden || this.#ask(), ASK_MS);
  }

  /** @param present what is known of the cluster now, also while the page shows an election that is over */
  update({ leader, at }) {
    const before = this.#leader;
    this.#leader = leader;
    if (leader?.id !== before?.id || leader?.sight !== before?.sight) {
      this.#ask();
    }
    if (!this.#busy && at - this.#saidAt > OUTCOME_MS) {
      this.#say('plain', '');
    }
    this.#draw();
  }

  #show(prefix, starts) {
    this.#prefix = prefix;
    this.#starts = starts;
    this.#ask();
  }

  async #ask() {
    const leader = this.#leader;
    if (leader?.sight !== 'direct' || leader.id === this.#offersNone) {
      return;
    }
    const asked = ++this.#asked;
    const url = new URL('elections', this.#base(leader.id));
    url.search = new URLSearchParams({ prefix: this.#prefix, after: this.#starts.at(-1), limit: PAGE });
    // What fails is asked again soon, perhaps of the next leader.
    const answer = await getJson(url, TIMEOUT_MS).catch(({ status }) => {
      this.#offersNone = NOT_OFFERED.includes(status) ? leader.id : null;
      return null;
    });
    if (answer === null || asked !== this.#asked) {
      return;
    }
    if (answer.elections.length === 0 && this.#starts.length > 1) {
      this.#show(this.#prefix, ['']); // All that was on this page is gone.
      return;
    }
    this.#answer = answer;
    this.#table.show(answer.elections);
    this.#draw();
  }

  #draw() {
    const { elections, next, names } = this.#answer ?? { elections: [], next: null, names: 0 };
    const state = this.#state(elections.length, names);
    this.#place.hidden = state === null;
    if (state === null) {
      return;
    }
    const isFirst = this.#starts.length === 1;
    const before = (this.#starts.length - 1) * PAGE;
    this.#place.dataset.empty = names === 0 && this.#prefix === '';
    write(this.#part('count'), names === 0 ? '' : `${COUNT.format(names)} ${verb(names, 'name', 'names')}`);
    this.#part('words').hidden = state === '';
    write(this.#part('state'), state);
    this.#part('pages').hidden = isFirst && next === null;
    write(this.#part('shown'), `${COUNT.format(before + 1)} to ${COUNT.format(before + elections.length)}`);
    this.#part('back').setAttribute('aria-disabled', isFirst);
    this.#part('next').setAttribute('aria-disabled', next === null);
    const isElsewhere = this.#leader !== null && this.#leader.sight !== 'direct';
    const link = this.#part('link');
    link.hidden = !isElsewhere;
    if (isElsewhere) {
      link.href = this.#base(this.#leader.id);
      write(link, `Open the page of node ${this.#leader.id}`);
    }
  }

  /** What there is to say beside the table; null if nothing is to be said or shown at all. */
  #state(shown, names) {
    if (this.#leader === null) {
      return this.#answer === null ? null : names === 0 ? '' : 'Nobody leads the cluster at the moment. This is how it was.';
    }
    const { id, sight } = this.#leader;
    if (sight !== 'direct') {
      return `Only node ${id}, which leads, knows who leads which name, and this browser does not reach it.`;
    }
    if (this.#answer === null || id === this.#offersNone) {
      return null;
    }
    if (this.#answer.inheritingMs > 0) {
      return `Node ${id} has just become the leader. It is still hearing who led which name.`;
    }
    if (shown > 0) {
      return '';
    }
    return this.#prefix === ''
      ? 'Nobody leads one yet. Any program can: election run --election NAME'
      : `No name begins with “${this.#prefix}”.`;
  }

  async #release({ name, holder }) {
    if (this.#busy) {
      return;
    }
    this.#busy = true;
    try {
      const question = {
        title: `Release ${shownName(name)}?`,
        text: `${holder.name} leads it and is told to stop. The next one leads as soon as it has stopped, or its lease is over.`,
        yes: 'Release',
      };
      if (await confirm(this.#question, question)) {
        this.#say('plain', `Releasing ${shownName(name)}…`);
        await sendJson('POST', new URL(`elections/${encodeURIComponent(name)}/release`, this.#base(this.#leader.id)), {}, TIMEOUT_MS);
        this.#say('good', `${shownName(name)} was taken from ${holder.name}.`);
      }
    } catch (failure) {
      this.#say('bad', `${shownName(name)} was not released: ${sentence(failure.message)}`);
    } finally {
      this.#busy = false;
      this.#ask();
    }
  }

  #say(tone, text) {
    const outcome = this.#part('outcome');
    outcome.dataset.tone = tone;
    this.#saidAt = performance.now();
    write(outcome, text);
  }

  #part(name) {
    return this.#place.querySelector(`[data-part=${name}]`);
  }
}

function write(element, text) {
  if (element.textContent !== text) {
    element.textContent = text;
  }
}
