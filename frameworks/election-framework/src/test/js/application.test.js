import assert from 'node:assert/strict';
import { test } from 'node:test';
import { begun, progressInWords, sendRest } from '../../main/resources/io/election/framework/dashboard/page/dashboard/bulk-progress.js';
import { JobChanges } from '../../main/resources/io/election/framework/dashboard/page/dashboard/job-changes.js';
import { rowsOf } from '../../main/resources/io/election/framework/dashboard/page/dashboard/job-order.js';
import { entryOf, lastRunInWords, nextRunInWords, presentEntryOf, stateOf } from '../../main/resources/io/election/framework/dashboard/page/dashboard/job-state.js';
import { silenceOf } from '../../main/resources/io/election/framework/dashboard/page/dashboard/job-trouble.js';
import { inLocalTime, matches, runInWords } from '../../main/resources/io/election/framework/dashboard/page/dashboard/job-words.js';
import { listInWords, moveHint, notesOf, questionOf } from '../../main/resources/io/election/framework/dashboard/page/dashboard/name-words.js';
import { advice, outageOf, problemsInWords } from '../../main/resources/io/election/framework/dashboard/page/dashboard/problem-words.js';
import { Replicas } from '../../main/resources/io/election/framework/dashboard/page/dashboard/replicas.js';
import { time } from '../../main/resources/io/election/framework/dashboard/page/dashboard/words.js';

const NOON = '2026-03-01T12:00:00Z';
const JOBS = [...'abcdef'].map((label) => ({ label }));
const plain = (text) => text.replaceAll('\u00a0', ' ');
const held = (name, fields) => ({ name, holder: { name: 'web-1' }, token: '7', mayRelease: true, mayTransfer: true, ...fields });

/** Notes each job that is sent, and fails those that have a failure. */
const sender = (sent, failures = {}) => async ({ label }) => {
  sent.push(label);
  if (failures[label]) {
    throw Object.assign(new Error('no'), failures[label]);
  }
};

test('a second try of a bulk run repeats no job, also not one whose answer was lost', async () => {
  const sent = [];
  const cut = await sendRest(begun('run', JOBS), sender(sent, { c: { isUnanswered: true } }));
  assert.equal(progressInWords(cut), 'Asked for a run of 2 of 6 jobs. c: no. The request may have reached c; see its history.');
  const end = await sendRest(cut, sender(sent));
  assert.equal(sent.join(''), 'abcdef');
  assert.equal(progressInWords(end), 'Asked for a run of 5 of 6 jobs. The request may have reached c; see its history.');
});

test('a pause whose answer was lost is sent again', async () => {
  const cut = await sendRest(begun('pause', JOBS), sender([], { c: { status: 503 } }));
  assert.equal(progressInWords(await sendRest(cut, sender([]))), 'Paused 6 jobs.');
});

test('refused jobs do not stop a second try before the others', async () => {
  const send = sender([], { a: { status: 409 }, b: { status: 409 }, c: { status: 404 } });
  const cut = await sendRest(begun('run', JOBS), send);
  assert.deepEqual([cut.done, (await sendRest(cut, send)).done], [0, 3]);
});

test('the filter matches what a row shows, or a whole id', () => {
  const job = { id: 'orders/org.acme.Billing#send', label: 'Billing#send', failed: true, result: { error: 'no disk' } };
  assert.deepEqual(['acme', 'orders', 'BILL disk', job.id, ''].map((words) => matches(job, words)), [false, false, true, true, true]);
  assert.equal(matches({ ...job, failed: false }, 'disk'), false);
});

test('a note has its times in the zone of the page', () => {
  assert.equal(inLocalTime('is overdue since 2026-03-01T12:00:00.5Z: busy'), `is overdue since ${time(new Date(NOON))}: busy`);
});

test('the row and the history have the same words for a run that finished later', () => {
  const job = { troubles: [], recorded: true, hasRecovered: true, lastFailure: NOON, finishedLater: 'SUCCEEDED', result: { outcome: 'ABANDONED' } };
  assert.deepEqual(stateOf(job, Date.parse(NOON)), { tone: 'wait', name: 'Abandoned, finished later', detail: '' });
  assert.equal(entryOf({ kind: 'ABANDONED', finishedLater: 'SUCCEEDED' }).title, 'Abandoned, finished later');
});

test('a run that nobody renews is not called running', () => {
  assert.match(presentEntryOf({ started: NOON, alive: true }).title, /^Running since /);
  assert.match(presentEntryOf({ started: NOON, alive: false }).title, /^Run lost/);
});

test('a retry is not told as a run that was caught up', () => {
  const changes = new JobChanges();
  const job = (attempt, started) => ({ id: 'a', label: 'a', recorded: true, result: null, lastRun: { replica: 'web-1', due: NOON, started, attempt } });
  changes.note([job(1, NOON)]);
  assert.match(changes.note([job(2, '2026-03-01T12:00:11Z')])[0].text, /^a began a retry on web-1: attempt 2 /);
});

test('buttons, rows and figures stay when another replica answers', () => {
  const replicas = new Replicas();
  const calls = (count) => ({ count, busy: 2, longestWaitMs: 4 });
  const first = { replica: 'web-1', jobs: [], elections: [held('orders'), held('stock', { onDemand: true, calls: calls(5) }), held('own')] };
  const second = { replica: 'web-2', jobs: [], elections: [held('orders', { mayRelease: false }), held('stock', { onDemand: true, calls: calls(9) })] };
  const table = (overview, now) => replicas.join(overview, now).map((row) => [row.name, row.mayRelease, row.mayTransfer && row.to, ...notesOf(row).map(plain)]);
  table(first, 0);
  const expected = [
    ['orders', true, 'web-2'],
    ['stock', true, false, 'web-1: 5 calls, 2 refused since the start, longest wait 4 ms', 'web-2: 9 calls, 2 refused since the start, longest wait 4 ms'],
    ['own', true, false],
  ];
  assert.deepEqual(table(second, 1_000), expected);
  assert.deepEqual(table(first, 2_000), expected);
  assert.deepEqual(table(first, 40_000)[0], ['orders', true, false]);
});

test('a drain that only its replica knows is shown until that hold ends', () => {
  const replicas = new Replicas();
  const of = (replica, fields) => replicas.join({ replica, jobs: [], elections: [held('orders', fields)] }, 0)[0].handOver;
  of('web-1', { handOver: { to: null } });
  assert.deepEqual(of('web-2'), { to: null });
  assert.equal(of('web-2', { token: '8' }), null);
});

test('a lock that a run holds offers to abandon it, and no release', () => {
  const jobs = [{ id: 'stock/count', label: 'count', running: { id: 'run-1' } }];
  const [row] = new Replicas().join({ replica: 'web-2', jobs, elections: [held('stock', { onDemand: true, runningJobs: ['stock/count'] })] }, 0);
  assert.deepEqual([row.mayAbandon, row.mayRelease, notesOf(row)], [true, false, ['Held by the run of count']]);
});

test('the question before a release tells of the limit and of the overlap', () => {
  assert.match(plain(questionOf(held('stock', { onDemand: true }), 25_000).text), /interrupted if it has not ended after 25 s\..*overlap/);
  assert.match(plain(questionOf(held('orders', { runs: [] }), 5_000, 'web-2').text), /at most 5 s for its work\..*web-2.*overlap/);
});

test('a run that has reached its time limit is told from other abandoned runs', () => {
  const words = (error) => lastRunInWords({ lastRun: { attempt: 1, replica: 'web-1' }, running: null, result: { outcome: 'ABANDONED', error } });
  assert.equal(words('the run reached its time limit of 30m'), 'timed out on web-1');
  assert.equal(words(''), 'abandoned on web-1');
});

test('an outage is blamed on its server, once', () => {
  const problems = ['the leaders cannot be read', 'the job store fails'].map((effect) => `${effect}: the database does not answer: refused`);
  assert.equal(outageOf(problems), 'The database does not answer');
  assert.equal(problemsInWords([...problems, 'a listener has stopped']),
    'The leaders cannot be read, and the job store fails: the database does not answer: refused. A listener has stopped.');
  assert.equal(outageOf(['the job store fails: no such column']), null);
  assert.doesNotMatch(advice(new DOMException('', 'TimeoutError')), /login/);
});

test('a list of keys claims an order only if it knows every age', () => {
  const words = (...exact) => listInWords({ keys: exact.map((ageExact) => ({ ageExact })), count: 71, gap: null }, 'noon').join('. ');
  assert.match(words(true, true), /the oldest 2$/);
  assert.match(words(true, false), /2 of them; .* not in order of age$/);
});

test('a row that keeps its place hides no job on which a button acts', () => {
  const [a, b, c] = [...'abc'].map((id) => ({ id }));
  assert.deepEqual(rowsOf(['a', 'gone'], [b, c, a], [b, c], 2), { rows: [a, b, c], leftOut: 0 });
  assert.deepEqual(rowsOf(['c', 'a'], [a, b, c], [a, b, c], 2), { rows: [c, a], leftOut: 1 });
  assert.deepEqual(rowsOf([], [a, b, c], [b, c], 1), { rows: [b], leftOut: 1 });
});

test('a release is shown with its holder, whichever replica answers, until no key is held', () => {
  const replicas = new Replicas();
  const notes = (replica, count, releasing) => {
    const lock = { name: 'account', onDemand: true, hasKeys: true, holder: null, token: null, heldKeys: { count }, releasing };
    return notesOf(replicas.join({ replica, jobs: [], elections: [lock] }, 0)[0], 25_000).map(plain);
  };
  const expected = ['Releasing a key: web-1 waits at most 25 s for its call'];
  assert.deepEqual([notes('web-1', 1, ['web-1']), notes('web-2', 1, []), notes('web-2', 1, ['web-1'])], [expected, expected, expected]);
  assert.deepEqual(notes('web-2', 0, []), []);
});

test('a run on a silent replica is not green', () => {
  const job = { troubles: [], running: { alive: true }, silentMs: 17_000, lastRun: { replica: 'web-1', started: NOON } };
  const { tone, name, detail } = stateOf(job, Date.parse(NOON));
  assert.deepEqual([tone, name, plain(detail)], ['wait', 'Replica silent', 'web-1 has not renewed its run for 17 s']);
  assert.equal(presentEntryOf({ started: NOON, alive: true, silentMs: 17_000 }).tone, 'wait');
  assert.deepEqual(silenceOf([job, { silentMs: null }]), ['wait', '1 run is on a silent replica']);
  assert.equal(stateOf({ ...job, silentMs: null, running: { alive: null } }, 0).tone, 'plain');
});

test('no run is promised for a job that this replica lacks', () => {
  assert.match(runInWords([{ declared: true }]), /^The leader runs the job once[^.]*\.$/);
  assert.match(runInWords([{ declared: false }]), /^This replica lacks the job\./);
  assert.match(runInWords([{ declared: true }, { declared: false }]), /lacks 1 of these jobs/);
  assert.equal(stateOf({ troubles: [], runRequested: true, declared: false }, 0).detail, 'waits for a leader that has the job');
});

test('a next run is never in the past', () => {
  const words = (seconds, running) => plain(nextRunInWords({ nextRetry: null, nextDue: NOON, running }, Date.parse(NOON) + seconds * 1000));
  assert.deepEqual([words(-5), words(5), words(79, {})], ['in 5 s', 'due, 5 s late', 'due during this run']);
});

test('a member is called a node', () => {
  assert.equal(lastRunInWords({ lastRun: { replica: '1' }, running: null, result: null }), 'on node 1');
  assert.match(plain(questionOf({ name: 'orders', holder: { name: '1' }, runs: [] }, 5_000, '2').text), /^Node 1 starts .* to node 2,/);
});

test('an election without a Move button says where to find one', () => {
  assert.equal(moveHint([held('orders'), held('stock', { onDemand: true, mayTransfer: false })], 'jdbc'), '');
  assert.match(moveHint([held('orders', { mayTransfer: false })], 'jdbc'), /replica that should lead/);
  assert.match(moveHint([held('orders', { mayTransfer: false })], 'raft'), /command/);
});
