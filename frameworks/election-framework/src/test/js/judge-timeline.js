// Compares the timeline with the runs that TimelineTest has recorded, one on each line of a file.
// Every sentence must match a claim below, and every claim must be true of the run.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { tell } from '../../main/resources/io/election/framework/dashboard/page/dashboard/story.js';

const REASONS = {
  'saw a higher term': 'HIGHER_TERM',
  'no longer reached a majority': 'LOST_MAJORITY',
  resigned: 'RESIGNED',
  'could not use its store': 'STORE_FAILED',
  'was suspended': 'SUSPENDED',
  'was stopped': 'STOPPED',
};
const UNIT_MS = { ms: 1, s: 1_000, min: 60_000 };
const SPAN = String.raw`([\d.]+ (?:ms|s|min)(?: \d+ s)?)`;

/** How much faster than true time a clock of the present run may go. */
let fastest = 1;

/** Allows for rounding, and for that rate. */
function isAbout(words, ms) {
  const told = [...words.matchAll(/([\d.]+) (\w+)/g)].reduce((sum, [, count, unit]) => sum + count * UNIT_MS[unit], 0);
  return told >= ms * 0.95 - 2 && told <= ms * fastest * 1.05 + 2;
}

/**
 * The claims about one story, by their patterns.
 *
 * @returns {[string, (...parts: string[]) => unknown][]}
 */
function claims(facts, viewer, story) {
  const { term } = story;
  const ms = Date.parse(story.at);
  const last = (event, test) => facts.findLast((fact) => fact.event === event && test(fact));
  const won = last('leadership-acquired', (fact) => fact.term === term);
  const isElection = story.text.includes('was elected');
  // The reign whose end the story explains: the true one before an election, or the last one that the viewer knew.
  const ended = isElection
    ? last('elected', (fact) => fact.term < term)
    : last('elected', (fact) => fact.term === (term ?? last('leader-changed', ({ node }) => node === viewer).term));
  const led = (id) => ended?.node === Number(id);
  const end = last('leadership-lost', (fact) => fact.term === ended?.term);
  const heard = (node, id, untilMs) => last('heard', (fact) => fact.node === node && fact.leaderId === Number(id) && fact.ms <= untilMs);
  const told = (id) => last('told-to-stand', (fact) => fact.term === ended.term && fact.leaderId === Number(id));
  // Followers hear an elected node before it has its lease, and it may never get one.
  const elected = last('elected', (fact) => fact.term === term);
  const isWinner = (id) => elected?.node === Number(id) && (story.isNoticed ? ms >= elected.ms : ms === won.ms);
  const winnerLost = () => last('leader-lost', (fact) => fact.node === won.node && fact.ms <= won.ms);
  return [
    [String.raw`Node (\d) was elected(?! again)`, isWinner],
    [String.raw`Node (\d) was elected again`, (id) => isWinner(id) && led(id)],
    [String.raw`(?<=node (\d)), which was elected`, isWinner],
    [` in ${SPAN}`, (span) => isAbout(span, won.ms - winnerLost().ms)],
    [String.raw` ${SPAN} after it last heard node (\d)`, (span, id) => {
      const { ms: handledMs, reason: waitedMs } = heard(won.node, id, won.ms);
      return isAbout(span, won.ms - handledMs + waitedMs / fastest);
    }],
    [String.raw`Node (\d) missed heartbeats of node (\d), and then heard it again`, (own, id) =>
      Number(own) === viewer && led(id) && last('heard', (fact) => fact.node === viewer && fact.term === term && fact.ms === ms)],
    [String.raw`Node (\d) no longer heard node (\d)`, (own, id) => Number(own) === viewer && led(id)],
    [String.raw`Node (\d) died`, (id) => led(id) && last('crashed', (fact) => fact.node === ended.node && fact.ms >= ended.ms && fact.ms <= ms)],
    [String.raw`Node (\d) (${Object.keys(REASONS).join('|')})`, (id, words) =>
      led(id) && end?.reason === REASONS[words] && (isElection || end.ms <= ms) && (!isElection || story.isNoticed || end.reason === 'SUSPENDED' || end.ms <= won.ms)],
    [String.raw`(?:Node (\d)| and) handed over to node (\d)`, (id, heir) => (id === undefined || led(id)) && told(heir)],
    [String.raw`(?:Node (\d)| and) began to hand over to node (\d)`, (id) => (id === undefined || led(id)) && ['TRANSFERRED', 'RESIGNED', 'STOPPED'].includes(end?.reason)],
    [String.raw`Node (\d) knew no leader for ${SPAN}`, (own, span) => {
      const next = facts.find((fact) => fact.node === viewer && fact.event === 'leader-changed' && fact.term > term);
      const known = last('leader-changed', (fact) => fact.node === viewer && fact.term === term);
      const lost = facts.slice(facts.indexOf(known)).find((fact) => fact.node === viewer && fact.event.endsWith('-lost'));
      return Number(own) === viewer && isAbout(span, next.ms - lost.ms);
    }],
    ['No new leader is known', () => facts.findLast(({ node, event }) => node === viewer && event.startsWith('leader-')).event === 'leader-lost'],
  ];
}

/** The events that each node's present process remembers. */
function histories(facts) {
  const all = new Map();
  for (const { node, ms, ...event } of facts) {
    if (event.event === 'crashed') {
      all.delete(node);
    } else if (event.event.startsWith('leader')) {
      all.set(node, [...(all.get(node) ?? []), { ...event, at: new Date(ms).toISOString() }]);
    }
  }
  return all;
}

const counts = new Map();
const wrong = [];

function judge(facts, viewer, events, accounts, where) {
  const others = [...accounts].filter(([id]) => id !== viewer).map(([nodeId, each]) => ({ nodeId, events: each, isWitness: false }));
  const { stories } = tell([...others, { nodeId: viewer, events, isWitness: true }]);
  const terms = new Set(events.filter(({ event }) => event === 'leader-changed').map(({ term }) => term));
  assert.deepEqual(stories.filter(({ text }) => text.includes('was elected')).map(({ term }) => term), [...terms], where);
  for (const story of stories) {
    const text = story.text.replaceAll('\u00a0', ' ');
    let rest = text;
    for (const [pattern, isTrue] of claims(facts, viewer, story)) {
      const [match, ...parts] = new RegExp(pattern).exec(text) ?? [];
      counts.set(pattern, (counts.get(pattern) ?? 0) + (match === undefined ? 0 : 1));
      if (match !== undefined && !isTrue(...parts)) {
        wrong.push(`${where}: "${match}" is false in ${JSON.stringify(story)}`);
      }
      rest = rest.replace(match ?? '', '');
    }
    assert.match(rest, /^[. ]*$/, `${where}: nothing checks a part of "${text}"`);
  }
}

readFileSync(process.argv[2], 'utf8').trim().split('\n').forEach((line, seed) => {
  const [drift, ...run] = JSON.parse(line);
  fastest = 1 / (1 - drift);
  for (const share of [0.25, 0.5, 0.75, 1]) {
    const facts = run.filter(({ ms }) => ms <= run.at(-1).ms * share);
    const all = histories(facts);
    for (const [viewer, events] of all) {
      // The browser reaches all other nodes, every second one, or none.
      for (const step of [1, 2, 99]) {
        const reached = new Map([...all].filter(([id]) => id % step === 0));
        judge(facts, viewer, events, reached, `seed ${seed}, share ${share}, node ${viewer}, step ${step}`);
      }
    }
  }
});
const samples = wrong.filter((_, index) => index % Math.ceil(wrong.length / 20) === 0);
assert.ok(wrong.length === 0, `${wrong.length} claims are false:\n${samples.join('\n')}`);
assert.deepEqual([...counts].filter(([, count]) => count === 0), [], 'the runs never led to these claims');
console.log(`${[...counts.values()].reduce((sum, count) => sum + count)} claims of the timeline are true`);
