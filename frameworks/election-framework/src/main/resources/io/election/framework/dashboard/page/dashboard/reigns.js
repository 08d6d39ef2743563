// Reads what one node has recorded about each leader.

/**
 * @typedef {{ event: string, term?: number, leaderId?: number | null, reason: string, at: string }} NodeEvent
 * @typedef {object} End Why and when the node no longer knew the leader.
 * @property {string} at
 * @property {string} [reason] the leader's own, such as LOST_MAJORITY
 * @property {number} [target] to whom the leader began to hand over
 * @property {number} [heir] who was told to stand, by the leader or after its death
 * @property {boolean} [died] without an heir, the death may have ended a later reign of the same leader
 * @property {number} [silenceMs] for how long the node had not heard the leader by then
 * @typedef {object} Reign
 * @property {number} nodeId who has recorded it
 * @property {number} id of the leader
 * @property {number} term
 * @property {string} at when the node first knew it
 * @property {End | null} end
 * @property {string} [nextAt] when the node first knew a later leader
 * @property {string[]} gaps when the node heard the same leader again after a silence
 */

const SILENCE = /^node (\d+) was not heard for (\d+) ms$/;
const BEGUN = /^node (\d+) hands over to node (\d+)$/;
const HANDED = /^node (\d+) handed over to node (\d+)$/;
const DIED = /^node (\d+) died, and node (\d+) stands$/;

/**
 * @param {NodeEvent[]} events oldest first
 * @param {number} nodeId whose they are
 * @returns {Reign[]} one for each term in which the node knew a leader, oldest first
 */
export function reignsOf(events, nodeId) {
  /** @type {Reign[]} */
  const reigns = [];
  for (const { event, term = 0, leaderId, reason, at } of events) {
    const reign = reigns.findLast((each) => each.term === term);
    if (event === 'leader-changed' && reign === undefined) {
      reigns.push({ nodeId, id: leaderId ?? nodeId, term, at, end: null, gaps: [] });
    } else if (event === 'leader-changed' && reign !== undefined) {
      if (reign.end?.silenceMs !== undefined) {
        reign.gaps.push(at);
      }
      reign.end = null;
    } else if (event === 'leadership-lost' && reign !== undefined) {
      reign.end = { at, ...reign.end, reason };
    } else if (event === 'leader-lost' && reign !== undefined) {
      reign.end = { at, ...reign.end, ...factsOf(reason.replace('this node', `node ${nodeId}`), reign.id) };
    }
  }
  // A third node's word has no term, and may be about a later reign of the same leader. The next reign confirms it.
  reigns.forEach((reign, index) => {
    const { term, end } = reign;
    const next = reigns[index + 1];
    reign.nextAt = next?.at;
    if (end !== null && end.heir !== nodeId && !(next?.id === end.heir && next?.term === term + 1)) {
      end.heir = undefined;
    }
  });
  return reigns;
}

/**
 * Chooses one record of each reign. The first that is complete stays, so that a node which was frozen or down meanwhile
 * does not replace it. Otherwise the latest witness knows best.
 *
 * @param {Reign[]} reigns those of all witnesses, with the present witness last
 * @returns {Reign[]} oldest first
 */
export function oneOfEach(reigns) {
  return [...Map.groupBy(reigns, ({ term }) => term).values()]
    .map((records) => records.find(({ end, nextAt }) => end !== null && nextAt !== undefined) ?? records[records.length - 1])
    .sort((one, other) => one.term - other.term);
}

/**
 * @param {string} reason
 * @param {number} leaderId
 */
function factsOf(reason, leaderId) {
  const [silenceMs, target, heir, heirOfDead] = [SILENCE, BEGUN, HANDED, DIED].map((pattern) => {
    const [, about, number] = pattern.exec(reason) ?? [];
    return Number(about) === leaderId ? Number(number) : undefined;
  });
  return { silenceMs, target, heir: heir ?? heirOfDead, died: heirOfDead !== undefined };
}
