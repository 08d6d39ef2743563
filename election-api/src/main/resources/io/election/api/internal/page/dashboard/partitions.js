import { getJson } from './http.js';
import { shown, verb, write } from './words.js';

/**
 * @typedef {{ name: string }} Holder
 * @typedef {{ name: string, holder: Holder | null }} Election
 * @typedef {{ name: string, slot: number | null, partitions: number[] }} Worker A slot of null: it is leaving.
 * @typedef {{ name: string, workers: Worker[], owners: (Worker | null)[] }} Group
 * @typedef {{ id: number, term: number, sight: string }} Leader
 */

const ASK_MS = 1_000;
/** For each so many names read, the next reading waits one more interval. */
const NAMES_AN_INTERVAL = 200;
const TIMEOUT_MS = 5_000;
const MOST_PAGES = 3;
const MOST_PARTITIONS = 1_024;
/** The cells of a larger group are too small for their numbers. */
const MOST_NUMBERED = 256;
/** Consecutive slots get hues that lie far apart. */
const GOLDEN_ANGLE = 137.5;
const SLOT = /^(.+)\/workers\/([1-9]\d{0,3})\/(\d{1,9})$/;

/** The groups of partitions, each as a grid that is coloured by worker. A group is found by its workers' slots. */
export class PartitionGrids {
  #place;
  #search;
  #base;
  /** @type {Leader | null} */
  #leader = null;
  /** @type {{ term: number, until: number, note: string } | null} */
  #answer = null;
  #askAt = 0;
  #busy = false;
  #drawn = '';

  /**
   * @param {HTMLElement} place
   * @param {HTMLInputElement} search the filter of the named elections, which applies here too
   * @param {(id: number) => URL | string} base where a member can be asked
   */
  constructor(place, search, base) {
    this.#place = place;
    this.#search = search;
    this.#base = base;
    search.addEventListener('input', () => {
      this.#askAt = 0;
    });
  }

  /** @param {{ leader: Leader | null, draining: Leader | null }} present what is known of the cluster now */
  update({ leader, draining }) {
    this.#leader = leader ?? draining ?? null;
    const now = performance.now();
    if (this.#leader?.sight === 'direct' && !this.#busy && now >= this.#askAt) {
      this.#ask(this.#leader);
    }
    const answer = this.#answer;
    const isStale = answer === null || answer.term !== this.#leader?.term || now > answer.until;
    this.#place.dataset.stale = String(isStale);
    write(this.#part('note'), isStale ? 'These are the last known owners.' : answer.note);
  }

  /** @param {Leader} leader */
  async #ask({ id, term }) {
    this.#busy = true;
    // All names of a group begin with the text before the first slash.
    const [prefix] = this.#search.value.split('/');
    try {
      const { elections, note } = await read(this.#base(id), prefix);
      const pause = ASK_MS * (1 + Math.floor(elections.length / NAMES_AN_INTERVAL));
      this.#askAt = performance.now() + pause;
      this.#answer = { term, until: this.#askAt + TIMEOUT_MS, note };
      this.#draw(groupsOf(elections));
    } catch {
      // The table of named elections says why the leader does not answer.
      this.#askAt = performance.now() + TIMEOUT_MS;
    } finally {
      this.#busy = false;
    }
  }

  /** @param {Group[]} groups */
  #draw(groups) {
    const drawn = JSON.stringify(groups.map(({ name, workers, owners }) => [name, workers, owners.length]));
    if (drawn !== this.#drawn) {
      this.#drawn = drawn;
      this.#place.hidden = groups.length === 0;
      this.#part('groups').replaceChildren(...groups.map(drawGroup));
    }
  }

  /** @param {string} name */
  #part(name) {
    return /** @type {HTMLElement} */ (this.#place.querySelector(`[data-part=${name}]`));
  }
}

/**
 * @param {URL | string} base
 * @param {string} prefix
 * @returns {Promise<{ elections: Election[], note: string }>}
 */
async function read(base, prefix) {
  /** @type {Election[]} */
  const elections = [];
  let after = '';
  for (let pages = 0; pages < MOST_PAGES; pages++) {
    const url = new URL('elections', base);
    url.search = new URLSearchParams({ prefix, after, limit: '1000' }).toString();
    const page = await getJson(url, TIMEOUT_MS);
    elections.push(...page.elections);
    if (page.next === null) {
      return { elections, note: page.inheritingMs > 0 ? 'The new leader is still waiting for owners to reconnect.' : '' };
    }
    after = page.next;
  }
  return { elections, note: 'There may be more groups. Filter the named elections to find one.' };
}

/**
 * @param {Election[]} elections
 * @returns {Group[]}
 */
function groupsOf(elections) {
  const holders = new Map(elections.map(({ name, holder }) => [name, holder]));
  /** @type {Map<string, { count: number, slots: { slot: number, holder: Holder }[] }>} */
  const found = new Map();
  for (const { name, holder } of elections) {
    const [, group, count, slot] = SLOT.exec(name) ?? [];
    if (group !== undefined && holder !== null && Number(count) <= MOST_PARTITIONS) {
      const known = found.get(group) ?? { count: 0, slots: [] };
      known.count = Math.max(known.count, Number(count));
      known.slots.push({ slot: Number(slot), holder });
      found.set(group, known);
    }
  }
  return [...found].map(([name, { count, slots }]) => {
    /** @type {Map<string, Worker>} */
    const workers = new Map();
    const workerOf = (/** @type {Holder} */ holder, /** @type {number | null} */ slot) => {
      const worker = workers.get(holder.name) ?? { name: holder.name, slot, partitions: [] };
      workers.set(holder.name, worker);
      return worker;
    };
    slots.sort((one, other) => one.slot - other.slot).forEach(({ holder, slot }) => workerOf(holder, slot));
    const owners = Array.from({ length: count }, (_, partition) => {
      const holder = holders.get(`${name}/${partition}`);
      const owner = holder ? workerOf(holder, null) : null;
      owner?.partitions.push(partition);
      return owner;
    });
    return { name, workers: [...workers.values()], owners };
  });
}

/** @param {Group} group */
function drawGroup({ name, workers, owners }) {
  const unowned = owners.filter((owner) => owner === null).length;
  const working = workers.filter(({ slot }) => slot !== null).length;
  const summary = `${owners.length} ${verb(owners.length, 'partition', 'partitions')}, ${working} ${verb(working, 'worker', 'workers')}`
    + (unowned === 0 ? '' : `, ${unowned} without an owner`);
  const heading = element('h3', '', `${shown(name)} `);
  heading.append(element('span', 'muted', summary));

  const grid = element('div', owners.length > MOST_NUMBERED ? 'cells small' : 'cells');
  grid.setAttribute('role', 'img');
  grid.setAttribute('aria-label', `${shown(name)}: ${summary}`);
  const cells = owners.map((owner, partition) => {
    const cell = swatch(owner, owners.length > MOST_NUMBERED ? '' : String(partition));
    cell.title = `${partition}: ${owner === null ? 'no owner' : shown(owner.name)}`;
    return cell;
  });
  grid.append(...cells);

  const legend = element('ul', 'workers');
  for (const worker of workers) {
    const entry = element('li', '');
    const share = `${worker.partitions.length}${worker.slot === null ? ', leaving' : ''}`;
    entry.append(swatch(worker, ''), element('span', '', shown(worker.name)), element('span', 'muted', share));
    entry.title = `Partitions: ${worker.partitions.join(', ') || 'none'}`;
    // Colours alone do not tell many workers apart.
    const mark = (/** @type {boolean} */ isMarked) => worker.partitions.forEach((each) => cells[each].classList.toggle('marked', isMarked));
    entry.addEventListener('pointerenter', () => mark(true));
    entry.addEventListener('pointerleave', () => mark(false));
    legend.append(entry);
  }

  const drawn = element('div', 'group');
  drawn.append(heading, grid, legend);
  return drawn;
}

/**
 * @param {Worker | null} owner
 * @param {string} text
 */
function swatch(owner, text) {
  if (owner === null || owner.slot === null) {
    return element('span', owner === null ? 'cell unowned' : 'cell leaving', text);
  }
  const cell = element('span', 'cell', text);
  cell.style.setProperty('--hue', String((210 + owner.slot * GOLDEN_ANGLE) % 360));
  return cell;
}

/**
 * @param {string} tag
 * @param {string} className
 */
function element(tag, className, text = '') {
  const made = document.createElement(tag);
  made.className = className;
  write(made, text);
  return made;
}
