import assert from 'node:assert/strict';
import { test } from 'node:test';
import { merged, MOST_ACCOUNTS, MOST_EVENTS } from '../../main/resources/io/election/framework/dashboard/page/dashboard/accounts.js';
import { tell } from '../../main/resources/io/election/framework/dashboard/page/dashboard/story.js';

const at = (second) => new Date(second * 1000).toISOString();
const leads = (second, term, leaderId) => ({ event: 'leader-changed', term, leaderId, reason: '', at: at(second) });
const lost = (second, term, reason) => ({ event: 'leader-lost', term, reason, at: at(second) });
const steppedDown = (second, term, reason) => ({ event: 'leadership-lost', term, reason, at: at(second) });
const silence = (second, term, id) => lost(second, term, `node ${id} was not heard for 600 ms`);
const witness = (nodeId, ...events) => ({ nodeId, events, isWitness: true });
const asked = (nodeId, ...events) => ({ nodeId, events, isWitness: false });

/** The stories of node 1 after the first, each with its second. */
function told(events, accounts = {}) {
  return toldAfter(witness(1, ...events), ...Object.entries(accounts).map(([id, each]) => asked(Number(id), ...each)));
}

/** The same after these readings. */
function toldAfter(...readings) {
  const { stories } = tell(readings.reduce(merged, []));
  return stories.slice(1).map((story) => `${story.isNoticed ? 'noticed ' : ''}${Date.parse(story.at) / 1000}: ${story.text.replaceAll('\u00a0', ' ')}`);
}

test('a leader that lost its majority is not blamed', () => {
  const own = [leads(0, 5, 2), silence(10, 5, 2)];
  assert.deepEqual(told(own), ['noticed 10: Node 1 no longer heard node 2. No new leader is known.']);
  assert.deepEqual(told(own, { 2: [leads(0, 5, 2), steppedDown(9, 5, 'LOST_MAJORITY')] }), [
    'noticed 9: Node 2 no longer reached a majority. No new leader is known.',
  ]);
});

test('an election during a freeze has its own time, or is marked as noticed', () => {
  const own = [leads(0, 5, 1), steppedDown(40, 5, 'LOST_MAJORITY'), leads(40, 6, 2)];
  assert.deepEqual(told(own), ['noticed 40: Node 1 no longer reached a majority. Node 2 was elected.']);
  assert.deepEqual(told(own, { 2: [leads(0, 5, 1), silence(10, 5, 1), leads(11, 6, 2)] }), ['11: Node 2 was elected 1.6 s after it last heard node 1.']);
});

test('missed heartbeats are no election', () => {
  assert.deepEqual(told([leads(0, 5, 2), silence(10, 5, 2), leads(11, 5, 2)]), ['noticed 11: Node 1 missed heartbeats of node 2, and then heard it again.']);
});

test('a word about a later term of the same leader explains no earlier one', () => {
  assert.deepEqual(told([leads(0, 5, 2), lost(10, 5, 'node 2 handed over to node 3'), leads(11, 7, 3)]), ['noticed 11: Node 3 was elected.']);
});

test('a removed node reports no lost leader', () => {
  const removal = { event: 'members-changed', term: 5, reason: '2, 3', at: at(9) };
  assert.deepEqual(told([leads(0, 5, 2), removal, silence(10, 5, 2)]), ['noticed 9: The members are now nodes 2 and 3.']);
});

test('the terms stay in order when a clock is behind', () => {
  const { stories } = tell([witness(1, leads(100, 5, 1), leads(110, 6, 2)), asked(2, leads(10, 6, 2))]);
  assert.deepEqual(stories.map(({ term }) => term), [5, 6]);
});

const death = lost(10, 5, 'node 2 died, and node 3 stands');

test('a death and its outage stay when a leader is elected', () => {
  assert.deepEqual(told([leads(0, 5, 2), death]), ['noticed 10: Node 2 died. No new leader is known.']);
  for (const [term, id] of [[6, 3], [6, 4], [7, 3]]) {
    assert.deepEqual(told([leads(0, 5, 2), death, leads(44, term, id)]), [
      'noticed 10: Node 2 died. Node 1 knew no leader for 34 s.',
      `noticed 44: Node ${id} was elected.`,
    ]);
  }
});

test('a death stays if its heir loses the election', () => {
  assert.deepEqual(told([leads(0, 5, 2), death, leads(11, 6, 4)]), ['noticed 10: Node 2 died.', 'noticed 11: Node 4 was elected.']);
  assert.deepEqual(told([leads(0, 5, 2), death, leads(11, 6, 3)]), ['noticed 11: Node 2 died. Node 3 was elected.']);
});

test('elections keep their times when the witness and the winner restart', () => {
  const before = [witness(1, leads(0, 5, 2), death, leads(12, 6, 3)), asked(3, leads(11, 6, 3))];
  const restarted = [lost(20, 6, 'the node started'), leads(21, 7, 3)];
  assert.deepEqual(toldAfter(...before, witness(3, ...restarted)), ['11: Node 2 died. Node 3 was elected.', '20: Node 3 started.', '21: Node 3 was elected again.']);
});

test('an outage stays if the next witness was frozen or down meanwhile', () => {
  const outage = 'noticed 10: Node 1 no longer heard node 2. Node 1 knew no leader for 50 s.';
  const survivor = [leads(0, 5, 2), silence(10, 5, 2)];
  assert.equal(toldAfter(witness(1, ...survivor, leads(60, 6, 4)), witness(3, leads(0, 5, 2), silence(59, 5, 2), leads(60, 6, 4)))[0], outage);
  assert.equal(toldAfter(witness(1, ...survivor), witness(3, leads(60, 6, 4)))[0], outage);
});

test('the present witness says whether a leader is known', () => {
  assert.deepEqual(toldAfter(witness(1, leads(0, 5, 2), silence(10, 5, 2)), witness(3, leads(0, 5, 2))), []);
  assert.deepEqual(toldAfter(witness(1, leads(0, 5, 2)), asked(3, leads(0, 5, 2), silence(10, 5, 2))), []);
});

test('two witnesses tell a change of the members once', () => {
  const joined = (second) => ({ event: 'members-changed', term: 5, reason: '1, 2, 3', at: at(second) });
  assert.deepEqual(toldAfter(witness(1, leads(0, 5, 2), joined(8)), witness(3, leads(0, 5, 2), joined(9))), ['noticed 8: The members are now nodes 1, 2 and 3.']);
});

test('the readings of one process are merged, within bounds', () => {
  const events = Array.from({ length: MOST_EVENTS + 5 }, (_, term) => leads(term, term, 1));
  const read = (...ranges) => ranges.map(([from, to]) => witness(1, ...events.slice(from, to))).reduce(merged, []);
  assert.deepEqual(read([3, 6], [5, 9], [0, 4]), read([0, 9]));
  assert.deepEqual(read([0, Infinity], [0, Infinity]), read([5, Infinity]));

  const present = witness(1, events[0]);
  const accounts = events.map((event) => asked(2, event)).reduce(merged, [present]);
  assert.equal(accounts.length, MOST_ACCOUNTS);
  assert.deepEqual([accounts[0], accounts.at(-1)], [present, asked(2, events.at(-1))]);
});
