// Verdicts and tables, without a browser.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { importSources } from './sources.mjs';

const page = await importSources('run/figures', 'panels/sheets');

const FIGURES = {
  done: ['orders done', 'done', '', 'higher'],
  late: ['late orders', 'late', '', 'lower'],
  delay: ['delay', 'measure', 's', 'lower'],
  accuracy: ['accuracy', 'measure', '1', 'higher'],
  loss: ['loss', 'measure', '', 'lower'],
  faults: ['faults', 'faults', '', 'lower'],
};

/** A run of 100 s whose figures are 0 until 50 s, and then have these values. */
function runWith(values, run = {}) {
  const figures = Object.keys(values).map((name) => {
    const [label, role, unit, better] = FIGURES[name];
    return { label, role, unit, better, times: 'times', values: name, total: null };
  });
  return {
    header: {
      tick: 1, end: 100, figures, run: { state: 'completed', shortfall: '', findings: [], undone: [], ...run },
    },
    column: (name) => name === 'times' ? [0, 50] : [0, values[name]],
  };
}

const verdict = (values, run) => page.verdictOf(runWith(values, run))?.sentence;

test('a figure changes at its instant', () => {
  const run = runWith({ done: 7 });
  assert.deepEqual([49.9, 50, 100].map((time) => page.valueOf(run, run.header.figures[0], time)), [0, 7, 7]);
});

test('a verdict says "in time" only of tasks that are due', () => {
  assert.equal(verdict({ done: 64, late: 0, faults: 1 }), 'All 64 orders done in time, despite 1 fault.');
  assert.equal(verdict({ done: 64, faults: 0 }), 'All 64 orders done.');
  assert.equal(verdict({ done: 64, accuracy: 0.5 }), 'All 64 orders done; 50 % accuracy.');
  assert.equal(verdict({ done: 64, late: 2, faults: 0 }), 'All 64 orders done, 2 of them late.');
  assert.equal(verdict({ accuracy: 0.8, loss: 1, faults: 2 }), 'Ended with 80 % accuracy, 1 loss and 2 faults.');
});

test('a verdict begins with what was not achieved', () => {
  const undone = [{ reason: 'too heavy', count: 2 }, { reason: 'too far', count: 1 }];
  assert.match(
    verdict({ done: 61, late: 1 }, { shortfall: '3 of 64 tasks not done', undone }),
    /^3 of 64 tasks not done \(most often: too heavy\); 61 orders done and 1 late order\.$/);
  assert.equal(verdict({ done: 5 }, { state: 'interrupted' }), 'The run was interrupted; 5 orders done.');
  assert.equal(verdict({ done: 5 }, { state: 'failed', endReason: 'a bug' }), 'The run failed: a bug; 5 orders done.');
  assert.equal(verdict({ done: 5 }, { state: 'running' }), undefined);
});

test('a comparison tells what got worse first', () => {
  const first = runWith({ accuracy: 0.8, late: 1, delay: 600, faults: 1 });
  const compare = (values, run) => page.comparisonOf(first, runWith(values, run));
  assert.deepEqual(compare({ accuracy: 0.83, late: 3, delay: 4860, faults: 2 }), {
    sentence: 'B: 2 more late orders, 1 h 11 min more delay, 3 points more accuracy, 1 more fault.', tone: 'mixed',
  });
  assert.deepEqual(
    compare({ accuracy: 0.8, late: 0, delay: 600, faults: 1 }), { sentence: 'B: 1 fewer late order.', tone: 'good' });
  assert.equal(compare({ accuracy: 0.8, late: 1, delay: 600, faults: 1 }).sentence, 'B: the same figures as A.');
  assert.equal(compare({ late: 0 }, { shortfall: '9 of 9 tasks not done' }).sentence,
    'B: 9 of 9 tasks not done; 1 fewer late order.');
});

test('names stay text in a spreadsheet', () => {
  assert.equal(
    page.toCsv([{ title: 'task', type: 'text' }, { title: 'due', type: 'instant' }],
      [['=1+1', -1.5], ['Müller, "Süd"', null]]),
    'task,due (s)\r\n\'=1+1,-1.5\r\n"Müller, ""Süd""",\r\n');
});

test('findings of the audit come before all else', () => {
  const run = { shortfall: '2 findings', findings: ['van has no break', 'a is served twice'] };
  assert.equal(verdict({ done: 5, late: 0 }, run), 'van has no break. 2 findings; 5 orders done.');
  assert.deepEqual(
    page.shortfallLines({ ...run, noun: 'order', undone: [{ reason: 'too far', count: 1 }] }),
    [...run.findings, '1 order: too far']);
});
