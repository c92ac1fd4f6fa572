// Tests of the start page's logic that needs no browser: npm test.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { importSources } from './sources.mjs';

const page = await importSources('gallery/runcolumns');

const figure = (label, role, value) => ({ label, role, value, unit: '', better: role === 'done' ? 'higher' : 'lower' });
const run = (id, kind, figures, undone = 0, state = 'completed') => ({
  id, kind, state, outcome: { undone, shortfall: undone > 0 ? 'not done' : '', figures },
});
const idsBy = (runs, order) => page.sortRuns(runs, order, order.descends).map(({ id }) => id).join('');

const tours = [
  run('a', 'logistics', []),
  run('b', 'logistics', [figure('orders done', 'done', 40), figure('cost', 'measure', 900)], 5),
  run('c', 'logistics', [figure('orders done', 'done', 45), figure('cost', 'measure', 1000)]),
];

test('runs of one kind have a column for each figure, which puts the best first and runs without it last', () => {
  const columns = page.figureColumns(tours);
  assert.deepEqual(columns.map((column) => [column.title, idsBy(tours, column)]), [
    ['orders done', 'cba'], ['cost', 'bca'],
  ]);
});

test('runs of several kinds share the figures that mean the same in each', () => {
  const runs = [...tours, run('d', 'traffic', [figure('trips done', 'done', 42), figure('stops', 'measure', 2)])];
  assert.deepEqual(page.figureColumns(runs).map((column) => [column.title, idsBy(runs, column)]), [['done', 'cdba']]);
});

test('by outcome, failed runs come first, and then those with the most left undone', () => {
  const runs = [...tours, run('d', 'logistics', [], 17), run('e', 'logistics', [], 0, 'failed')];
  assert.equal(idsBy(runs, page.BY_OUTCOME), 'edbac');
});
