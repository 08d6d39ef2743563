import assert from 'node:assert/strict';
import { test } from 'node:test';
import { duration, printable, shown, time } from '../../main/resources/io/election/framework/dashboard/page/dashboard/words.js';

test('a duration is not rounded to another one', () => {
  const seconds = [0.412, 0.9996, 1.3, 9.96, 34, 59.6, 90, 1_510, 5_400, 86_399.6, 129_600, 1_000_000];
  assert.deepEqual(
    seconds.map((each) => duration(each * 1000).replaceAll('\u00a0', ' ')),
    ['412 ms', '1.0 s', '1.3 s', '10 s', '34 s', '1 min', '1 min 30 s', '25 min', '1 h 30 min', '1 d', '1 d 12 h', '11 d'],
  );
});

test('a time of another day has its date, and one of another year its year', () => {
  const now = new Date(2026, 2, 17, 0, 5);
  assert.doesNotMatch(time(new Date(2026, 2, 17, 0, 1), now), /,/);
  assert.match(time(new Date(2026, 2, 16, 23, 59), now), /16.*, 23/);
  assert.doesNotMatch(time(new Date(2026, 2, 16), now), /2026/);
  assert.match(time(new Date(2025, 2, 17), now), /2025/);
});

test('a character that shapes its neighbours is no escape', () => {
  for (const name of ['می\u200cخواهم', 'deploy ❤\ufe0f prod', '👩🏽\u200d💻', '🏳\ufe0f\u200d🌈', '1\ufe0f\u20e3', 'क्\u200dष', '注文/é']) {
    assert.equal(shown(name), name);
    assert.equal(printable(name), name);
  }
});

test('only the characters that can deceive are escaped', () => {
  assert.equal(shown('pay\u200croll'), '"pay\\u200croll"');
  assert.equal(shown('注文\u202e'), '"注文\\u202e"');
  assert.equal(shown('pay\ufe0f'), '"pay\\ufe0f"');
  assert.equal(shown('😀\ufe0f'), '"😀\\ufe0f"');
  assert.equal(shown('در\u200cها'), '"در\\u200cها"');
  assert.equal(shown('می\u200c'), '"می\\u200c"');
  assert.equal(shown('می\u200c\u200cخ'), '"می\\u200c\\u200cخ"');
  assert.equal(shown('a\u00a0b'), '"a\\u00a0b"');
  assert.equal(shown('e\u0301'), '"e\\u0301"');
  assert.equal(shown('é '), '"é "');
  assert.equal(shown('a b'), 'a b');
  assert.equal(shown('a  b'), '"a \\u0020b"');
  assert.equal(shown('"a"'), '"\\"a\\""');
  assert.equal(printable('disk\u202e\u200d'), 'disk\\u202e\\u200d');
});
