import { whyNoLeader } from './captions.js';
import { confirm } from './dialogs.js';
import { ElectionsTable } from './elections-table.js';
import { HoldTimes } from './holds.js';
import { failed, getJson, sendJson } from './http.js';
import { Moves } from './moves.js';
import { countInWords, readNames } from './names.js';
import { PartitionGrids } from './partitions.js';
import { sentence, shown as shownName, time, write } from './words.js';

/** There may be a hundred thousand names: a person looks through some, and searches for the others. */
const PAGE = 20;
/** So many names leave room for the members below them. */
const FEW = 4;
const ASK_MS = 1_000;
/** For each so many names read, the next reading waits one more interval. */
const NAMES_AN_INTERVAL = 500;
const TIMEOUT_MS = 5_000;
/** The table no longer counts as the present once a reading is this late. */
const STALE_MS = ASK_MS + TIMEOUT_MS;
const FIRST = [{ after: '', offset: 0, before: 0 }];
/** What is done stays to be read for so long. */
const OUTCOME_MS = 20_000;
const COUNT = new Intl.NumberFormat('en');
/** An application with an election of its own holds no names, and answers with one of these. */
const NOT_OFFERED = [404, 501];

/** The named elections: who leads which. Of all members, only the leader knows. */
export class Elections {
  #place;
  #question;
  #base;
  #table;
  #onMoves;
  #grids = new PartitionGrids();
  #moves = new Moves();
  #holdTimes = new HoldTimes();
  #askAt = 0;
  /** The number of names that belong to groups of partitions. */
  #grouped = 0;
  #leader = null;
  #present = null;
  #prefix = '';
  /** For each page up to the shown one: the name after which its reading begins, its offset there, and the rows before it. */
  #starts = FIRST;
  /** The last answer, with the request that it belongs to: term, prefix, starts, date, and until (by performance.now). */
  #answer = null;
  #offersNone = null;
  #asked = 0;
  #busy = false;
  #saidAt = 0;

  /**
   * @param place its elements are known by data-part
   * @param question the dialog that asks before something is done
   * @param base where a member can be asked, by its id
   * @param onMoves hears which names and partitions have moved
   */
  constructor(place, question, base, onMoves) {
    this.#onMoves = onMoves;
    this.#place = place;
    this.#question = question;
    this.#base = base;
    this.#table = new ElectionsTable(place.querySelector('tbody'), (election) => this.#release(election));
    this.#part('search').addEventListener('input', ({ target }) => this.#show(target.value, FIRST));
    this.#part('back').addEventListener('click', () => this.#turn(this.#answer.starts.slice(0, -1)));
    this.#part('next').addEventListener('click', () => this.#turn(this.#nextStarts()));
  }

  /** @param present what is known of the cluster now, also while the page shows an election that is over */
  update(present) {
    const { leader: leading, draining, at } = present;
    this.#present = present;
    const leader = leading ?? draining;
    const before = this.#leader;
    this.#leader = leader;
    if (at >= this.#askAt || leader?.id !== before?.id || leader?.term !== before?.term || leader?.sight !== before?.sight) {
      this.#ask();
    }
    if (!this.#busy && at - this.#saidAt > OUTCOME_MS) {
      this.#say('plain', '');
    }
    this.#draw();
  }

  #turn(starts) {
    if (starts.length === 0 || this.#isStale() || this.#answer.prefix !== this.#prefix) {
      return;
    }
    this.#place.querySelector('.rows').scrollTop = 0;
    if (this.#place.getBoundingClientRect().top < 0) {
      this.#place.scrollIntoView();
    }
    if ([this.#starts, this.#answer.starts].every((others) => others.at(-1).after === starts.at(-1).after)) {
      this.#starts = this.#answer.starts = starts;
      this.#draw();
    } else {
      this.#show(this.#prefix, starts);
    }
  }

  /** Is empty on the last page. */
  #nextStarts() {
    const { elections, next, starts } = this.#answer ?? { elections: [], next: null, starts: FIRST };
    const { after, offset, before } = starts.at(-1);
    if (offset + PAGE < elections.length) {
      return [...starts, { after, offset: offset + PAGE, before: before + PAGE }];
    }
    return next === null ? [] : [...starts, { after: next, offset: 0, before: before + elections.length - offset }];
  }

  /** Whether the table shows anything but a recent answer of the present leader. */
  #isStale() {
    const [leader, answer] = [this.#leader, this.#answer];
    return leader?.sight !== 'direct' || answer?.term !== leader.term || performance.now() > answer.until;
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
    this.#askAt = Infinity;
    // What fails is asked again soon, perhaps of the next leader.
    const answer = await readNames((url) => getJson(url, TIMEOUT_MS), this.#base(leader.id), this.#prefix, this.#starts.at(-1).after).catch(({ status }) => {
      this.#offersNone = NOT_OFFERED.includes(status) ? leader.id : null;
      return null;
    });
    if (asked !== this.#asked) {
      return;
    }
    this.#askAt = performance.now() + ASK_MS * (1 + Math.floor((answer?.read ?? 0) / NAMES_AN_INTERVAL));
    if (answer === null) {
      return;
    }
    const { after, offset } = this.#starts.at(-1);
    if (offset > 0 ? offset >= answer.elections.length : after !== '' && answer.read === 0) {
      this.#show(this.#prefix, FIRST); // All that was on this page is gone.
      return;
    }
    const isComplete = !(answer.inheritingMs > 0);
    const elections = this.#holdTimes.date(answer.elections, leader.term, isComplete);
    this.#answer = { ...answer, elections, term: leader.term, prefix: this.#prefix, starts: this.#starts, until: this.#askAt + STALE_MS, date: new Date() };
    if (this.#prefix === '' && after === '') {
      this.#grouped = answer.read - answer.elections.length;
    }
    this.#onMoves(this.#moves.note(answer.elections, answer.groups, isComplete));
    this.#draw();
  }

  #draw() {
    const { elections: all = [], groups = [], next = null, names = 0, prefix = '', starts = FIRST } = this.#answer ?? {};
    const { offset, before } = starts.at(-1);
    const elections = all.slice(offset, offset + PAGE);
    const state = this.#state(elections.length, names);
    this.#place.hidden = state === null;
    // The card keeps its place once it has it: a job that holds a name for a moment must not rearrange the page each time.
    const layout = this.#place.parentElement.dataset;
    layout.names = state !== null && (names > 0 || layout.names === 'true');
    layout.many = names > FEW || groups.length > 0 || layout.many === 'true';
    layout.groups = groups.length > 0;
    this.#grids.show(groups, this.#isStale(), next === null ? '' : 'There may be more groups. Filter the named elections to find one.');
    if (state === null) {
      return;
    }
    const isStale = this.#isStale();
    const isFirst = starts.length === 1;
    const isLast = this.#nextStarts().length === 0;
    const matches = prefix === '' ? null : { count: before - offset + all.length, isComplete: next === null };
    this.#place.dataset.empty = names === 0 && prefix === '';
    this.#place.dataset.stale = isStale && names > 0;
    this.#table.show(elections, isStale);
    write(this.#part('count'), countInWords(names - this.#grouped, matches));
    this.#part('words').hidden = state === '';
    write(this.#part('state'), state);
    this.#part('pages').hidden = isFirst && isLast;
    write(this.#part('shown'), `${COUNT.format(before + 1)} to ${COUNT.format(before + elections.length)}`);
    this.#part('back').setAttribute('aria-disabled', isStale || isFirst);
    this.#part('next').setAttribute('aria-disabled', isStale || isLast);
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
      const effect = this.#present.isCutOff || this.#present.outsider !== null ? '' : ' Without one, no lease is renewed, and holders stop when their leases expire.';
      return this.#answer === null ? null : `${sentence(whyNoLeader(this.#present))}${effect}${outdated}`;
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
    if (this.#answer.groups.length > 0) {
      return 'There are only partitions here.';
    }
    if (this.#answer.prefix === '' && names > 0) {
      return 'Only keys are in use. Their names need a login that may lock them or control the cluster.';
    }
    return this.#answer.prefix === ''
      ? 'No name is in use. Any program can hold one: election run --election NAME'
      : `No name begins with “${this.#answer.prefix}”.`;
  }

  async #release({ name, holder, token }) {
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
        // The leader refuses if the holder has changed while the dialog was open.
        await sendJson('POST', url, { token }, TIMEOUT_MS);
        this.#say('good', `${shownName(holder.name)} was told to release ${label}.`);
      }
    } catch (failure) {
      this.#say('bad', failed(`${label} was not released`, failure));
    } finally {
      this.#busy = false;
      this.#ask();
    }
  }

  #requireLeader() {
    if (this.#isStale()) {
      throw new Error(this.#leader === null ? whyNoLeader(this.#present) : 'the leader does not answer this page');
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
