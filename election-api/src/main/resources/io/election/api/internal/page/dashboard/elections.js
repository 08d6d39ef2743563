import { confirm } from './dialogs.js';
import { ElectionsTable, time } from './elections-table.js';
import { getJson, sendJson } from './http.js';
import { sentence, shown as shownName, verb, write } from './words.js';

/** There may be a hundred thousand names: a person looks through some, and searches for the others. */
const PAGE = 20;
const ASK_MS = 2_000;
const TIMEOUT_MS = 5_000;
/** After so long without an answer, the table no longer counts as the present. */
const STALE_MS = ASK_MS + TIMEOUT_MS;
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
  /** The last answer, with the request that it belongs to: term, prefix, page, date, and at (by performance.now). */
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
    this.#part('back').addEventListener('click', () => this.#turn(this.#starts.length > 1, this.#starts.slice(0, -1)));
    this.#part('next').addEventListener('click', () => this.#turn(this.#answer.next !== null, [...this.#starts, this.#answer.next]));
    setInterval(() => document.hidden || this.#ask(), ASK_MS);
  }

  /** @param present what is known of the cluster now, also while the page shows an election that is over */
  update({ leader: leading, draining, at }) {
    const leader = leading ?? draining;
    const before = this.#leader;
    this.#leader = leader;
    if (leader?.id !== before?.id || leader?.term !== before?.term || leader?.sight !== before?.sight) {
      this.#ask();
    }
    if (!this.#busy && at - this.#saidAt > OUTCOME_MS) {
      this.#say('plain', '');
    }
    this.#draw();
  }

  #turn(isPossible, starts) {
    if (isPossible && !this.#isStale()) {
      this.#show(this.#prefix, starts);
    }
  }

  /** Whether the table shows anything but a recent answer of the present leader. */
  #isStale() {
    const [leader, answer] = [this.#leader, this.#answer];
    return leader?.sight !== 'direct' || answer?.term !== leader.term || performance.now() - answer.at > STALE_MS;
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
    this.#answer = { ...answer, term: leader.term, prefix: this.#prefix, page: this.#starts.length - 1, at: performance.now(), date: new Date() };
    this.#draw();
  }

  #draw() {
    const { elections, next, names, prefix, page } = this.#answer ?? { elections: [], next: null, names: 0, prefix: '', page: 0 };
    const state = this.#state(elections.length, names);
    this.#place.hidden = state === null;
    // The card keeps its place once it has it: a job that holds a name for a moment must not rearrange the page each time.
    const layout = this.#place.parentElement.dataset;
    layout.names = state !== null && (names > 0 || layout.names === 'true');
    if (state === null) {
      return;
    }
    const isStale = this.#isStale();
    const isFirst = page === 0;
    const before = page * PAGE;
    this.#place.dataset.empty = names === 0 && prefix === '';
    this.#place.dataset.stale = isStale && names > 0;
    this.#table.show(elections, isStale);
    write(this.#part('holder'), isStale ? 'Last holder' : 'Holder');
    write(this.#part('count'), names === 0 ? '' : `${COUNT.format(names)} ${verb(names, 'name', 'names')}`);
    this.#part('words').hidden = state === '';
    write(this.#part('state'), state);
    this.#part('pages').hidden = isFirst && next === null;
    write(this.#part('shown'), `${COUNT.format(before + 1)} to ${COUNT.format(before + elections.length)}`);
    this.#part('back').setAttribute('aria-disabled', isStale || isFirst);
    this.#part('next').setAttribute('aria-disabled', isStale || next === null);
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
    const outdated = names === 0 ? '' : ` The table is from ${time(this.#answer.date)}.`;
    if (this.#leader === null) {
      return this.#answer === null ? null : `The cluster has no leader, so no lease is renewed. Holders stop when their leases expire.${outdated}`;
    }
    const { id, sight } = this.#leader;
    if (sight !== 'direct') {
      return `Only the leader, node ${id}, knows the holders, and this browser cannot reach it.${outdated}`;
    }
    if (this.#answer === null || id === this.#offersNone) {
      return null;
    }
    if (this.#isStale()) {
      return `Waiting for node ${id} to list the holders.${outdated}`;
    }
    if (this.#answer.inheritingMs > 0) {
      return `Node ${id} has just become the leader. It is still waiting for earlier holders to reconnect.`;
    }
    if (shown > 0) {
      return '';
    }
    return this.#answer.prefix === ''
      ? 'No name is in use. Any program can hold one: election run --election NAME'
      : `No name begins with “${this.#answer.prefix}”.`;
  }

  async #release({ name, holder }) {
    if (this.#busy) {
      return;
    }
    this.#busy = true;
    const label = shownName(name);
    try {
      this.#requireLeader();
      const question = {
        title: `Release ${label}?`,
        text: `${shownName(holder.name)} holds this name and will be told to stop. The next candidate gets it when the holder has stopped or its lease has expired.`,
        yes: 'Release',
      };
      if (await confirm(this.#question, question)) {
        this.#requireLeader();
        this.#say('plain', `Releasing ${label}…`);
        const url = new URL(`elections/${encodeURIComponent(name)}/release`, this.#base(this.#leader.id));
        // The holder may have changed while the dialog was open.
        const { holder: told } = await sendJson('POST', url, {}, TIMEOUT_MS);
        if (told === null) {
          throw new Error('it has no known holder');
        }
        this.#say('good', `${shownName(told.name)} was told to release ${label}.`);
      }
    } catch (failure) {
      this.#say('bad', `${label} was not released: ${sentence(failure.message)}`);
    } finally {
      this.#busy = false;
      this.#ask();
    }
  }

  #requireLeader() {
    if (this.#isStale()) {
      throw new Error(this.#leader === null ? 'the cluster has no leader' : 'the leader does not answer this page');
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
