// Tests of where orders, routes, crashes, names, piles of vehicles and queues are drawn.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { importSources } from './sources.mjs';

const page = await importSources(
  'world/layers/piles', 'run/playback', 'world/layers/queues', 'world/snapshot', 'world/layers/ways', 'run/legs',
  'world/layers/routes', 'world/layers/labels', 'world/looks', 'charts/rows', 'run/moments', 'run/opening');

/** Three agents that stand at x = 1000, 1000 and 9000 m, in a world of 65535 m with ticks of one second. */
function worldOf(header, columns) {
  const run = new page.Playback({
    tick: 1, end: 100, space: 'map', marks: [], areas: [], tasks: [], momentKinds: [], agentCount: 3,
    barKinds: ['drive'], texts: [], squads: ['swarm'], agents: ['van-1', 'van-2', 'bike-1'],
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

/** The first van turns a corner at 10 s, stands from 20 to 30 s, and has a stop without service time at 40 s. */
const TOUR = {
  'path.first': [0, 6, 7, 8], 'path.time': [0, 10, 20, 30, 40, 50, 0, 0],
  'path.x': [0, 100, 100, 100, 200, 0, 0, 0], 'path.y': [0, 0, 100, 100, 100, 0, 0, 0],
  'bar.agent': [0, 0, 0], 'bar.from': [0, 30, 40], 'bar.to': [20, 40, 50], 'bar.task': [-1, -1, -1],
  'bar.kind': [0, 0, 0],
};

test('A leg goes around corners, and ends at a stop even if that takes no time', () => {
  const { run } = worldOf({}, TOUR);
  const legsAt = (time) => page.nextLegs(run, 0, time, 2).map(({ from, until }) => [from, until]);
  assert.deepEqual([5, 25, 45, 50].map(legsAt), [[[5, 20], [30, 40]], [[30, 40], [40, 50]], [[45, 50]], []]);
  assert.deepEqual(page.nextLegs(run, 1, 5, 2), []);
});

test('A vehicle shows two legs with orders, one on its way home, and none if it is down or has no work', () => {
  const { Busy, Idle, Down } = page.Status;
  const ends = [[Idle, 1], [Busy, 0], [Down, 1], [Idle, 0]].map(([status, held]) => {
    const world = worldOf({}, {
      ...TOUR, 'status.first': [0, 1, 1, 1], 'status.time': [0], 'status.value': [status], 'status.held': [held],
    });
    world.moveTo(5);
    return page.drawNextLegs({ add() {} }, world, 0, [0, 0, 0]);
  });
  assert.deepEqual(ends, [40, 20, 5, 5]);
});

test('An order that is loaded in a depot is at its customer from the start', () => {
  const world = worldOf({ tasks: ['order'], marks: [{ kind: 'depot', at: [200, 0, 0] }] }, {
    'task.placed': [2], 'task.x': [200], 'task.toX': [700],
  });
  world.moveTo(0);
  assert.equal(world.taskPositions[0], 700);
});

test('A task is late once it is done, and undone at the end if the verdict counts it', () => {
  const statesAt = (time, state, undone) => {
    const world = worldOf({ tasks: ['a', 'b', 'c'], run: { state } }, {
      'task.placed': [1, 1, 1], 'task.late': [7, 0, 0], 'task.undone': undone,
      'change.first': [0, 1, 2, 2], 'change.time': [50, 10], 'change.kind': [2, 0], 'change.agent': [0, 0],
    });
    world.moveTo(time);
    return world.taskStates.map((one, task) => world.isLate(task) ? 'late' : one).join(' ');
  };
  assert.equal(statesAt(20, 'completed', [1, 2]), 'future awarded future');
  assert.equal(statesAt(100, 'completed', [1, 2]), 'late lost lost');
  assert.equal(statesAt(100, 'completed', [1]), 'late lost future');
  assert.equal(statesAt(100, 'completed', []), 'late awarded future');
  assert.equal(statesAt(100, 'running', [1, 2]), 'late awarded future');
});

test('A permanent crash is down in the Gantt chart, and is found as what a fork adds', () => {
  const [crashed, left] = ['crash', 'stop'].map((kind) => worldOf({ momentKinds: [kind] }, {
    'status.first': [0, 1, 1, 1], 'status.time': [10], 'status.value': [page.Status.Gone],
    'moment.time': [10], 'moment.kind': [0], 'moment.agent': [0],
  }).run);
  assert.deepEqual(page.namedActivities([crashed, left]).map(({ name }) => name), ['down', 'gone']);
  assert.equal(page.addedCrashes(crashed, left, 10).length, 1);
  assert.deepEqual(page.addedCrashes(crashed, left, 20), []);
  assert.deepEqual(page.addedCrashes(crashed, crashed, 10), []);
});

test('The key names the types of vehicles, even unused ones, but not the dispatcher', () => {
  const world = worldOf({ squads: ['swarm', 'vans'], scenery: { coloursAgents: true } }, {
    squad: [0, 1, 1], coordinates: [1, 0, 0],
  });
  assert.deepEqual(new page.Looks(world).types(), [{ name: 'vans', shape: 1, moves: true, count: 2 }]);
});

test('A name takes the emptiest side, covers an agent only if it must be shown, and never a name', () => {
  const [task, agent, name] = [1, 100, 10_000];
  assert.equal(page.chooseSide([agent, task, 0], true, false), 2);
  assert.equal(page.chooseSide([agent, 0], false, true), 0);
  assert.equal(page.chooseSide([name, agent], false, false), -1);
  assert.equal(page.chooseSide([name, agent], true, true), 1);
  assert.equal(page.chooseSide([name], true, true), -1);
});

test('Planning counts as waiting, unless it is nearly the whole run or agents travel meanwhile', () => {
  const endOf = (space, starts) =>
    page.endOfWaiting(worldOf({ space }, { 'change.time': [2], 'bar.from': starts }).run);
  assert.deepEqual([[80, 70], [95], []].map((starts) => endOf('graph', starts)), [70, 2, 2]);
  assert.equal(endOf('map', [70]), 2);
});

test('The axis of time leaves out a long preparation, unless something goes wrong in it or the run goes on', () => {
  const beginOf = (task, moments, state = 'completed') => page.beginOf(
    worldOf({ space: 'graph', begin: 0, run: { state } }, { 'change.time': [99, task], 'moment.time': moments }).run);
  assert.deepEqual([beginOf(95, []), beginOf(95, [97]), beginOf(95, [93])], [95, 95, 93]);
  assert.deepEqual([beginOf(60, []), beginOf(95, [10]), beginOf(95, [], 'running')], [0, 0, 0]);
});

test('The name of a narrow group stands for its agents until one zooms in', () => {
  const world = worldOf({ space: 'graph', areas: [{ low: [500, -1, 0], high: [1500, 1, 0] }] }, {});
  world.positions.set([1000, 0, 0, 9000, 0, 0]);
  const isGrouped = (agent, scale) => page.isInNarrowGroup(world, agent, { scale, stretch: 1 });
  assert.deepEqual([isGrouped(0, 0.1), isGrouped(0, 0.2), isGrouped(1, 0.1)], [true, false, false]);
});
