import assert from 'node:assert/strict';
import { test } from 'node:test';
import { importSources } from './sources.mjs';

const page = await importSources('run/calls', 'run/states');

const BID = { agent: 'anna', outcome: 'won', bid: '7', note: '' };

/** Anna wins at 1 s and passes the task to ben at 5 s. It is taken from him at 20 s; calls follow at 21 and 30 s. */
const CALLS = [
  { at: 1, answers: [BID], award: { winner: 'anna' }, former: null },
  { at: 5, answers: [], award: { winner: 'ben' }, former: { agent: 'anna', until: 5, why: '' } },
  { at: 21, answers: [], award: null, former: { agent: 'ben', until: 20, why: 'crashed' } },
  { at: 30, answers: [BID], award: { winner: 'anna' }, former: { agent: 'ben', until: 20, why: 'crashed' } },
];

test('A task shows its last call, or the one that it waits for', () => {
  const shown = [0, 1, 4.9, 5, 19, 20, 29, 30, 99].map((time) => page.callAt(CALLS, time, 0.001));
  assert.deepEqual(shown, [0, 0, 0, 1, 1, 2, 2, 3, 3]);
});

test('A dropped task is neither done nor lost', () => {
  assert.deepEqual(['completed', 'failed', 'dropped'].map(page.stateWord), ['done', 'not done', 'dropped']);
});
