// Tests of the page's words that need no browser: npm test.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { importSources } from './sources.mjs';

const page = await importSources('run/forks', 'common/format', 'panels/links', 'run/states', 'run/troubles');

/** What went wrong in a run of 10,000 s with the moments [time, kind, agent, task, text, brief]. */
function troublesWith(moments) {
  const cellsOf = ([time, , agent, task], row) =>
    ({ time, kind: row, agent, task, text: row, brief: moments.length + row });
  const run = {
    header: {
      run: { noun: 'order' },
      end: 10_000, agents: ['van', 'bike', 'car'], tasks: [...'abcdef'],
      momentKinds: moments.map((moment) => moment[1]),
      texts: [...moments.map((moment) => moment[4]), ...moments.map((moment) => moment[5] ?? moment[4])],
    },
    seconds: (tick) => tick,
    column: (name) => moments.map((moment, row) => cellsOf(moment, row)[name.replace('moment.', '')]),
  };
  return page.troublesOf(run).map((trouble) => page.tellTrouble(trouble));
}

test('Tasks are told together only for one reason and one agent, and each is counted once', () => {
  const silent = (task, agent = 0) => [100, 'return', agent, task, '{agent} stopped answering'];
  assert.deepEqual(troublesWith([
    silent(0), silent(1), silent(2), silent(0), silent(3, 1), [101, 'return', 0, 4, 'no room'],
    [101, 'loss', -1, 5, 'no room'],
  ]), [
    '3 orders taken back: van stopped answering (a, b, c)', 'd taken back: bike stopped answering',
    'e taken back: no room', 'f not done: no room',
  ]);
});

test('A task that goes on waiting is told once, and details that differ are left out', () => {
  const wait = (time, task, refused) =>
    [time, 'wait', -1, task, `nobody made a bid (${refused} refused)`, 'nobody made a bid'];
  assert.deepEqual(
    troublesWith([wait(1, 0, 3), wait(2, 1, 4), wait(5000, 0, 5)]), ['a and b still waiting: nobody made a bid']);
});

test('The reasons of a user are told whole, whatever their words', () => {
  assert.deepEqual(
    troublesWith([[1, 'loss', -1, 0, 'jam (north)'], [1, 'loss', -1, 1, 'jam (south)']]),
    ['a not done: jam (north)', 'b not done: jam (south)']);
});

test('One name is never left out for "and 1 more"', () => {
  const late = (count) => troublesWith(Array.from({ length: count }, (_, task) => [task, 'late', -1, task, '5 s']));
  assert.deepEqual(
    [1, 4, 5].flatMap(late), ['a late by 5 s', '4 orders late (a, b, c, d)', '5 orders late (a, b, c and 2 more)']);
});

test('The faults of a kind are among what went wrong, and recoveries are not', () => {
  assert.deepEqual(
    troublesWith([[1, 'fault', 0, -1, 'drops out'], [1, 'fault', 1, -1, 'drops out'], [9, 'recovery', 2, -1, '']]),
    ['each of van and bike drops out']);
});

test('Numbers and lengths of time have one format', () => {
  assert.deepEqual(
    [0, 0.02, 1.23456, 59.999, 76, 3599.7, 4260, 7500, 180_000, -200].map(page.formatSpan),
    ['0 s', '20 ms', '1.235 s', '1 min', '1 min 16 s', '1 h', '1 h 11 min', '2 h 05 min', '2 d 02 h', '-3 min 20 s']);
  assert.deepEqual(
    [-0, 0.0001234, 3.14159, 31.4159, 314.159, 3141.59, -1_234_567].map(page.formatNumber),
    ['0', '1.23e-4', '3.142', '31.42', '314.2', '3,142', '-1,234,567']);
});

test('Instants carry their units, and a running clock keeps its width', () => {
  assert.deepEqual(
    [480, 4800, 3600, 3600.4, 3605, 86_400].map((time) => page.formatTime(time)),
    ['8 min', '1 h 20 min', '1 h', '1 h 00 min 00 s', '1 h 00 min 05 s', '24 h']);
});

test('Instants have the labels of the terminal, which RunClockTests checks against the same file', () => {
  for (const { clock, labels } of JSON.parse(readFileSync('tests/labels.json', 'utf8'))) {
    assert.deepEqual(labels.map(([at]) => [at, page.formatInstant({ clock }, at)]), labels);
  }
});

test('An instant keeps its label when it is rounded down to a tick', () => {
  const tick = 2 ** -20;
  assert.equal(page.formatInstant({ runs: [{ header: { tick } }] }, Math.floor(45.15 / tick) * tick), '45.2 s');
});

test('States of tasks have plain names', () => {
  assert.deepEqual(
    ['announced', 'reannounced', 'awarded', 'started', 'completed', 'expired'].map(page.stateWord),
    ['waiting', 'waiting', 'assigned', 'in progress', 'done', 'not done']);
});

test('The changes of a fork are sentences', () => {
  const tell = (path, after, before = null) => page.tellForkChange({ path, before, after }, (at) => `${at}s`);
  assert.deepEqual([
    tell('faults[]', '{ at: 1h30min, crash: "van, old", permanent: true }'),
    tell('faults[]', '{ at: 60s, cut: { between: [a], and: [b, c] }, for: 90min }'),
    tell('faults[]', '{ at: 60s, slow: [a, b], factor: 0.5 }'),
    tell('requests[]', '{ pickup: { name: dock }, name: order-65 }'),
    tell('allocation.strategy', 'cbba', 'contract-net'), tell('network.latency', '76s', '20ms'),
  ], [
    'van, old crashes at 5400s and does not come back',
    'no message passes between a and b, c from 60s for 1 h 30 min',
    'each of a, b goes at 50 % of its speed from 60s on', 'order-65 is added to the requests',
    'tasks are assigned by cbba instead of contract-net', 'network.latency is 1 min 16 s instead of 20 ms',
  ]);
});
