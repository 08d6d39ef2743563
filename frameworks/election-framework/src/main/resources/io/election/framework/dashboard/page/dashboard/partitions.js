import { element, find } from './elements.js';
import { who } from './name-words.js';
import { shown, verb, write } from './words.js';

/**
 * @typedef {object} Group
 * @property {string} name
 * @property {number} workers
 * @property {[string, number][]} slots the name and number of each worker; an owner without a slot is leaving
 * @property {(string | null)[]} owners
 */

/** The cells of a larger group are too small for their numbers. */
const MOST_NUMBERED = 256;
/** Consecutive slots get hues that lie far apart. */
const GOLDEN_ANGLE = 137.5;

/** The groups of partitions, each as a grid. A letter and a colour mark the owner of each cell. */
export class PartitionGrids {
  #place = find('#partitions');
  #drawn = '';

  /**
   * @param {Group[]} groups
   * @param {boolean} isStale
   * @param {string} note
   */
  show(groups, isStale, note) {
    this.#place.hidden = groups.length === 0;
    this.#place.dataset.stale = String(isStale);
    write(find('#partitions [data-part=note]'), isStale ? 'These are the last known owners.' : note);
    const drawn = JSON.stringify(groups);
    if (drawn !== this.#drawn) {
      this.#drawn = drawn;
      find('#partitions [data-part=groups]').replaceChildren(...groups.map(drawGroup));
    }
  }
}

/** @param {Group} group */
function drawGroup({ name, workers, slots, owners }) {
  const slotOf = new Map(slots);
  const unowned = owners.filter((owner) => owner === null).length;
  const summary = `${owners.length} ${verb(owners.length, 'partition', 'partitions')}, ${workers} ${verb(workers, 'worker', 'workers')}`
    + (unowned === 0 ? '' : `, ${unowned} without an owner`);
  const heading = element('h3', '', `${shown(name)} `);
  heading.append(element('span', 'muted', summary));

  const grid = element('div', owners.length > MOST_NUMBERED ? 'cells small' : 'cells');
  grid.setAttribute('role', 'img');
  grid.setAttribute('aria-label', `${shown(name)}: ${summary}`);
  const cells = owners.map((owner, partition) => {
    const number = owners.length > MOST_NUMBERED ? '' : String(partition);
    const cell = owner === null ? element('span', 'cell unowned', number) : swatch(slotOf.get(owner), number);
    cell.title = `${partition}: ${owner === null ? 'no owner' : who(owner)}`;
    return cell;
  });
  grid.append(...cells);

  const legend = element('ul', 'workers');
  for (const worker of new Set([...slotOf.keys(), ...owners.flatMap((owner) => owner ?? [])])) {
    const partitions = [...owners.keys()].filter((partition) => owners[partition] === worker);
    const entry = element('li', '');
    const share = `${partitions.length}${slotOf.has(worker) ? '' : ', leaving'}`;
    entry.append(swatch(slotOf.get(worker), ''), element('span', '', who(worker)), element('span', 'muted', share));
    entry.title = `Partitions: ${partitions.join(', ') || 'none'}`;
    const mark = (/** @type {boolean} */ isMarked) => partitions.forEach((each) => cells[each].classList.toggle('marked', isMarked));
    entry.addEventListener('pointerenter', () => mark(true));
    entry.addEventListener('pointerleave', () => mark(false));
    legend.append(entry);
  }

  const drawn = element('div', 'group');
  drawn.append(heading, legend, grid);
  return drawn;
}

/**
 * @param {number | undefined} slot
 * @param {string} text
 */
function swatch(slot, text) {
  const cell = element('span', slot === undefined ? 'cell leaving' : 'cell', text);
  cell.append(element('b', '', slot === undefined ? '→' : letters(slot)));
  cell.style.setProperty('--hue', String((210 + (slot ?? 0) * GOLDEN_ANGLE) % 360));
  return cell;
}

/** @type {(slot: number) => string} A to Z, and then AA. */
const letters = (slot) => (slot < 26 ? '' : letters(Math.floor(slot / 26) - 1)) + String.fromCharCode(65 + (slot % 26));
