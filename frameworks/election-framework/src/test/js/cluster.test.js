import assert from 'node:assert/strict';
import { test } from 'node:test';
import { headline, summary } from '../../main/resources/io/election/framework/dashboard/page/dashboard/captions.js';
import { Cluster, endOfHandOver } from '../../main/resources/io/election/framework/dashboard/page/dashboard/cluster.js';
import { look } from '../../main/resources/io/election/framework/dashboard/page/dashboard/roles.js';

function status(nodeId, ids, version) {
  const members = ids.map((id) => ({ id, address: `n${id}:7101`, self: id === nodeId, reachable: id === nodeId, lastContactMs: null }));
  return { nodeId, members, role: 'FOLLOWER', term: 5, leaderId: null, isLeader: false, configuration: { term: 5, version } };
}

test('a removed node reports no outage', () => {
  const cluster = new Cluster();
  cluster.answered(status(1, [1, 2, 3], 1), 0);
  assert.equal(headline(cluster.view(0), null).text, 'No majority answers');
  cluster.answered(status(1, [2, 3], 2), 1);
  const view = cluster.view(1);
  assert.equal(headline(view, null).text, 'Node 1 was removed');
  assert.equal(summary(view), 'The state of the cluster is unknown');
  assert.deepEqual(view.members.map((member) => look(member).name), ['Unknown', 'Unknown']);
});

test('a node that this page has removed need not know it, and can be added again', () => {
  const cluster = new Cluster();
  cluster.answered(status(1, [1, 2, 3], 1), 0);
  cluster.view(0);
  cluster.removed(1, { term: 5, version: 2 });
  cluster.answered(status(1, [1, 2, 3], 1), 1);
  assert.equal(headline(cluster.view(1), null).text, 'Node 1 was removed');
  cluster.answered(status(1, [1, 2, 3], 3), 2);
  assert.equal(cluster.view(2).outsider, null);
});

test('a follower names the new leader before that leader has answered again', () => {
  const cluster = new Cluster();
  cluster.answered(status(2, [1, 2, 3], 1), 0);
  cluster.answered({ ...status(1, [1, 2, 3], 1), term: 6, leaderId: 2 }, 1);
  assert.equal(headline(cluster.view(1), null).text, 'Node 2 leads');
  cluster.answered({ ...status(2, [1, 2, 3], 1), term: 6 }, 2);
  assert.equal(cluster.view(2).leader, null);
});

test('a node that waits to be added is not called removed', () => {
  const cluster = new Cluster();
  cluster.answered(status(4, [], 0), 0);
  assert.equal(headline(cluster.view(0), null).text, 'Node 4 is not a member');
});

test('a hand-over ends with a later leader, or after a long silence', () => {
  const from = { id: 3, term: 10 };
  const silent = (silentForMs) => [{ id: 3, silentForMs }];
  assert.equal(endOfHandOver(from, { leader: from, members: [{ id: 3 }] }), null);
  assert.equal(endOfHandOver(from, { leader: { id: 3, term: 11 }, members: [{ id: 3 }] }), null);
  assert.equal(endOfHandOver(from, { leader: null, members: silent(3_000) }), null);
  assert.deepEqual(endOfHandOver(from, { leader: { id: 2, term: 11 }, members: silent(3_000) }), { leaderId: 2, term: 11 });
  assert.equal(endOfHandOver(from, { leader: null, members: silent(16_000) })?.leaderId, null);
});
