import assert from 'node:assert/strict';
import { test } from 'node:test';
import { HoldTimes } from '../../main/resources/io/election/framework/dashboard/page/dashboard/holds.js';
import { countInWords, readNames } from '../../main/resources/io/election/framework/dashboard/page/dashboard/names.js';

async function read(...names) {
  const page = { elections: names.map((name) => ({ name, state: 'HELD', holder: { name: 'ada' } })), next: null };
  const { elections, groups } = await readNames(async () => page, 'http://localhost/', '', '');
  return [elections, groups].map((all) => all.map(({ name }) => name));
}

test('a name that only looks like a slot is no group', async () => {
  assert.deepEqual(await read('import/9', 'import/workers/8/2'), [['import/9', 'import/workers/8/2'], []]);
  assert.deepEqual(await read('import/7', 'import/workers/8/2'), [[], ['import']]);
});

test('the count follows the filter', () => {
  assert.equal(countInWords(5_000, null), '5,000 names');
  assert.equal(countInWords(5_000, { count: 1, isComplete: true }), '1 name matches');
  assert.equal(countInWords(5_000, { count: 3_000, isComplete: false }), 'At least 3,000 names match');
});

test('a fail-over makes no hold look new', () => {
  const hold = (term, since) => ({ token: String((BigInt(term) << 32n) + 1n), since });
  const [granted, reasserted] = [hold(5, '09:00'), hold(5, '10:00')];
  assert.deepEqual(new HoldTimes().date([reasserted], 6, true), [{ ...reasserted, isOlder: true }]);

  const times = new HoldTimes();
  times.date([granted], 5, true);
  times.date([], 6, false);
  const later = hold(6, '10:01');
  assert.deepEqual(times.date([reasserted, later], 6, true), [granted, later].map((each) => ({ ...each, isOlder: false })));
});
