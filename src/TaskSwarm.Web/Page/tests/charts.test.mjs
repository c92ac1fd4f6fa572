// Tests of the charts' logic that needs no browser: npm test.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { importSources } from './sources.mjs';

const page = await importSources('charts/bars', 'charts/rows', 'charts/series');

const LOOKS = [['driving', 'work'], ['standing', 'pause'], ['lost', 'waste'], ['shift closed', 'closed']]
  .map(([name, role]) => ({ name, role }));

function runWith(columns, header = {}) {
  const all = { 'activity.looks': new TextEncoder().encode(JSON.stringify(LOOKS)), ...columns };
  return {
    header: { tick: 1, end: 100, barKinds: ['work', 'down'], tasks: [], ...header },
    agentCount: 1, taskCount: 0, ticks: (seconds) => seconds, seconds: (tick) => tick,
    column: (name) => all[name] ?? new Uint32Array(0),
  };
}

const DRIVE = {
  'bar.agent': [0], 'bar.from': [10], 'bar.to': [30], 'bar.task': [-1], 'bar.kind': [0], 'bar.activity': [0],
};
const STATES = {
  'state.agent': [0, 0, 0], 'state.from': [0, 30, 35], 'state.to': [10, 35, 90], 'state.task': [-1, -1, -1],
  'state.activity': [1, 2, 3],
};

test('Standing and closed shifts are no work, but work in vain is', () => {
  const bars = page.barsOf(runWith({ ...DRIVE, ...STATES }));
  assert.deepEqual([0, 1, 2, 3].map((bar) => page.isWork(bars, bar)), [false, true, true, false]);
  assert.equal(bars.load[0], 25);
});

test('Two runs do not part because one knows more of its states', () => {
  assert.equal(page.partingOf(runWith({ ...DRIVE, ...STATES }), 0, runWith(DRIVE), 0), Infinity);
});

test('The legend of two runs names each activity that has bars once', () => {
  const legend = (...runs) => page.namedActivities(runs).map(({ name }) => name);
  assert.deepEqual(legend(runWith(DRIVE)), ['driving']);
  assert.deepEqual(
    legend(runWith(DRIVE), runWith({ ...DRIVE, ...STATES })), ['driving', 'standing', 'lost', 'shift closed']);
});

test('Curves begin with the key figures that change', () => {
  const run = runWith({ a: [3, 2], b: [0.1, 0.9], c: [0, 0], d: [0, 1] }, {
    metrics: [{ name: 'model.loss', column: 'a' }, { name: 'model.accuracy', column: 'b' }],
    figures: [{ label: 'accuracy', values: 'b' }, { label: 'late', values: 'c' }, { label: 'faults', values: 'd' }],
  });
  assert.deepEqual(page.chooseFirst(run), ['model.accuracy', 'faults', 'model.loss']);
});

test('Other curves are chosen by their declared keys and groups, not by their words', () => {
  const metrics = [['a.distance', 'a'], ['kernel.events', 'kernel'], ['place.gate.utilisation', 'place'], ['z', 'z']]
    .map(([name, group]) => ({ name, group, template: name.replace('gate', '*'), column: 'moving' }));
  assert.deepEqual(
    page.chooseFirst(runWith({ moving: [1, 2] }, { metrics, figures: [] })),
    ['place.gate.utilisation', 'a.distance', 'z', 'kernel.events']);
});
