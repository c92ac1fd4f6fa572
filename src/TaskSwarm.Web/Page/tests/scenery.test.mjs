// Tests of where orders, piles of vehicles and queues are drawn.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { importSources } from './sources.mjs';

const page = await importSources(
  'world/layers/piles', 'run/playback', 'world/layers/queues', 'world/snapshot', 'world/layers/ways');

/** Three agents that stand at x = 1000, 1000 and 9000 m, in a world of 65535 m with ticks of one second. */
function worldOf(header, columns) {
  const run = new page.Playback({
    tick: 1, end: 100, space: 'map', marks: [], areas: [], tasks: [], momentKinds: [], agentCount: 3,
    changeKinds: ['awarded', 'started', 'completed'], box: { min: [0, 0, 0], max: [65535, 65535, 0] }, ...header,
  }, new Map(Object.entries({
    'path.first': [0, 1, 2, 3], 'path.time': [0, 0, 0], 'path.x': [1000, 1000, 9000], 'path.y': [0, 0, 0], ...columns,
  }).map(([name, values]) => [name, Int32Array.from(values)])));
  const vector = (...values) => ({ toArray: () => values });
  return new page.Snapshot(run, { middle: vector(0, 0, 0), size: vector(65535, 65535, 0) });
}

test('An order is at its pickup until it is loaded, then at its delivery; its route lasts until it is done', () => {
  const world = worldOf({ tasks: ['order'] }, {
    'task.placed': [2], 'task.x': [200], 'task.toX': [700],
    'change.first': [0, 3], 'change.time': [10, 20, 50], 'change.kind': [0, 1, 2], 'change.agent': [2, 2, 2],
  });
  const seen = [15, 30, 90].map((time) => {
    world.moveTo(time);
    return [world.taskPositions[0], ...page.carriageOf(world, 0, time)];
  });
  assert.deepEqual(seen, [[200, 15, 50], [700, 20, 50], [700, 20, 50]]);
});

test('Two vehicles in a depot are a pile, and one is not', () => {
  const world = worldOf({ marks: [1000, 9000].map((x) => ({ name: 'yard', kind: 'depot', at: [x, 0, 0] })) }, {});
  const piles = new page.Piles(world);
  world.moveTo(0);
  piles.update();
  assert.deepEqual([...piles.counts], [2, 0]);
  assert.deepEqual([0, 1, 2].map((agent) => piles.has(agent)), [true, true, false]);
});

test('Assigned tasks wait in a row before their machine, and the one in progress does not', () => {
  const world = worldOf({ space: 'graph', tasks: ['a', 'b', 'c'] }, {
    'change.first': [0, 1, 2, 3], 'change.time': [0, 0, 0], 'change.kind': [0, 1, 0], 'change.agent': [2, 2, 2],
  });
  const queues = new page.Queues(world);
  world.moveTo(1);
  queues.update({ scale: 150, stretch: 1 }, 30);
  assert.deepEqual(queues.tasks, [0, 2]);
  assert.ok(world.taskPositions[6] < world.taskPositions[0] && world.taskPositions[0] < 9000);
});
