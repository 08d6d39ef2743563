import { who } from './name-words.js';
import { shown, verb } from './words.js';

/** More moves between the same two holders are only counted. */
const MOST_LISTED = 4;
const LIST = new Intl.ListFormat('en-GB');

/** Finds the names and partitions that have changed their holder since the previous reading. */
export class Moves {
  /** @type {Map<string, string | undefined>} The latest holder of each, also while there is none. */
  #holders = new Map();

  /**
   * @param {import('./names.js').Election[]} elections
   * @param {import('./partitions.js').Group[]} groups
   * @returns {{ tone: string, text: string }[]}
   */
  note(elections, groups, isComplete = true) {
    const before = this.#holders;
    this.#holders = new Map(isComplete ? [] : before);
    const moves = new Map();
    const compare = (group, name, to) => {
      const key = JSON.stringify([group, name]);
      const from = before.get(key);
      this.#holders.set(key, to ?? from);
      if (from && to && from !== to) {
        const route = JSON.stringify([group, from, to]);
        moves.set(route, moves.get(route) ?? { group, from, to, names: [] }).get(route).names.push(shown(name));
      }
    };
    elections.forEach(({ name, holder }) => compare(null, name, holder?.name));
    groups.forEach(({ name, owners }) => owners.forEach((owner, partition) => compare(name, String(partition), owner)));
    return [...moves.values()].map(({ group, from, to, names }) => ({
      tone: 'plain',
      text: `${subject(group, names)} moved from ${who(from)} to ${who(to)}.`,
    }));
  }
}

/**
 * @param {string | null} group
 * @param {string[]} names
 */
function subject(group, names) {
  const isMany = names.length > MOST_LISTED;
  if (group === null) {
    return isMany ? `${names.length} names` : LIST.format(names);
  }
  const partitions = isMany ? `${names.length} partitions` : `${verb(names.length, 'Partition', 'Partitions')} ${LIST.format(names)}`;
  return `${partitions} of ${shown(group)}`;
}
