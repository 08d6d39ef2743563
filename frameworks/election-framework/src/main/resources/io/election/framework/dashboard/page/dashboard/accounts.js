// Keeps the events that the page has read. A node forgets its own when it restarts, and its oldest as new ones come.

/**
 * @typedef {import('./reigns.js').NodeEvent & { id?: string }} NodeEvent
 * @typedef {object} Account The events of one process, oldest first.
 * @property {number} nodeId
 * @property {NodeEvent[]} events
 * @property {boolean} isWitness whether the page has listened to it; the others only explain what a witness has seen
 */

export const MOST_EVENTS = 1_000;
export const MOST_ACCOUNTS = 30;

/** @param {NodeEvent} event */
const keyOf = ({ id, event, at }) => `${id} ${event} ${at}`;

/**
 * Adds a reading to the account with which it shares an event, or else begins a new account.
 *
 * @param {Account[]} accounts the last witness among them is the present one
 * @param {Account} reading
 * @returns {Account[]}
 */
export function merged(accounts, { nodeId, events, isWitness }) {
  const places = new Map(events.map((event, index) => [keyOf(event), index]));
  const sharedWith = (/** @type {Account} */ account) => account.events.flatMap((event) => places.get(keyOf(event)) ?? []);
  const known = accounts.find((account) => account.nodeId === nodeId && sharedWith(account).length > 0);
  const shared = known ? sharedWith(known) : [];
  const all = known ? [...events.slice(0, Math.min(...shared)), ...known.events, ...events.slice(Math.max(...shared) + 1)] : events;
  const account = { nodeId, events: all.slice(-MOST_EVENTS), isWitness: isWitness || known?.isWitness === true };
  if (known && !isWitness) {
    return accounts.map((each) => (each === known ? account : each));
  }
  const next = [...accounts.filter((each) => each !== known), account];
  const dropped = next.length > MOST_ACCOUNTS ? next.find((each) => each !== next.findLast((last) => last.isWitness)) : null;
  return next.filter((each) => each !== dropped);
}
