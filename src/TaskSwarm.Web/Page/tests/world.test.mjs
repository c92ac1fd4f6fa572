// Tests of what the world is drawn from: positions, statuses and moments of a recorded run.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { importSources } from './sources.mjs';

const page = await importSources('common/format', 'run/moments', 'run/troubles', 'run/playback', 'world/snapshot');
const types = { Int32Array: 'i32', Uint32Array: 'u32', Uint16Array: 'u16', Uint8Array: 'u8' };

/** A recorded run as the program writes it, with ticks of one second and a world of 65535 m. */
function encode(header, columns) {
  const room = 8192;
  const file = new Uint8Array(room + Object.values(columns).reduce((sum, column) => sum + column.byteLength + 8, 0));
  const places = {};
  let offset = room;
  for (const [name, column] of Object.entries(columns)) {
    places[name] = { type: types[column.constructor.name], offset, length: column.length };
    file.set(new Uint8Array(column.buffer), offset);
    offset += Math.ceil(column.byteLength / 8) * 8;
  }

  const text = new TextEncoder().encode(JSON.stringify({
    run: { id: 'test' }, tick: 1, end: 1000, planned: 1000, space: 'map', marks: [], areas: [], squads: ['swarm'],
    box: { min: [0, 0, 0], max: [65535, 65535, 0] }, tasks: [], changeKinds: [], momentKinds: [], texts: [],
    ...header, columns: places,
  }).padEnd(room - 12));
  const view = new DataView(file.buffer);
  [0x42505354, 1, text.length].forEach((value, index) => view.setUint32(4 * index, value, true));
  file.set(text, 12);
  return file;
}

/** Agents with random ways and statuses. */
function randomRun(random, count) {
  const [first, time, x, y, statuses] = [[0], [], [], [], []];
  for (let agent = 0; agent < count; agent++) {
    for (let at = 0; at < 1000; at += 1 + Math.floor(random() * 90)) {
      time.push(at);
      x.push(Math.floor(random() * 65536));
      y.push(Math.floor(random() * 65536));
      statuses.push(Math.floor(random() * 4));
    }

    first.push(time.length);
  }

  const agents = Array.from({ length: count }, (_, index) => `agent-${index}`);
  return page.Playback.decode(encode({ agentCount: count, agents }, {
    'path.first': Uint32Array.from(first), 'path.time': Uint32Array.from(time), 'path.x': Uint16Array.from(x),
    'path.y': Uint16Array.from(y), 'status.first': Uint32Array.from(first), 'status.time': Uint32Array.from(time),
    'status.value': Uint8Array.from(statuses), 'status.held': Uint16Array.from(statuses),
  }).buffer);
}

function generator(seed) {
  return () => (seed = seed * 48271 % 2147483647) / 2147483647;
}

test('Positions are the same whether time runs, jumps or goes back', () => {
  const random = generator(7);
  const [run, other] = [randomRun(generator(3), 20), randomRun(generator(3), 20)];
  const [positions, expected] = [new Float32Array(60), new Float32Array(60)];
  for (let step = 0; step < 300; step++) {
    const time = step % 3 === 0 ? random() * 1100 : Math.min(step * 4, 1000);
    run.positionsAt(time, positions);
    // From the start there is nothing to remember.
    other.positionsAt(0, expected);
    other.positionsAt(time, expected);
    assert.deepEqual(positions, expected);
  }
});

test('Statuses of all agents are those of each', () => {
  const run = randomRun(generator(5), 20);
  const [status, held] = [new Uint8Array(20), new Uint16Array(20)];
  for (const time of [0, 1, 500, 37.5, 999, 2000]) {
    run.statusesAt(time, status, held);
    status.forEach((value, agent) => assert.deepEqual(run.statusAt(agent, time), { status: value, held: held[agent] }));
  }
});

test('A file that is cut off anywhere is refused in words', () => {
  const file = encode({ agentCount: 0, agents: [] }, { 'event.time': Uint32Array.from([1, 2, 3, 4]) });
  for (let length = 0; length < file.length - 8; length += length < 64 ? 1 : 97) {
    assert.throws(() => page.Playback.decode(file.slice(0, length).buffer), page.PlaybackError);
  }
});

test('An agent that crashed for good stays as a wreck, one that left does not', () => {
  const run = page.Playback.decode(encode({
    agentCount: 2, agents: ['one', 'two'], momentKinds: ['crash', 'stop'], texts: ['', 'breakdown'],
  }, {
    'path.first': Uint32Array.from([0, 1, 2]), 'path.time': new Uint32Array(2), 'path.x': new Uint16Array(2),
    'path.y': new Uint16Array(2), 'status.first': Uint32Array.from([0, 1, 2]),
    'status.time': Uint32Array.from([10, 10]), 'status.value': Uint8Array.from([3, 3]),
    'status.held': new Uint16Array(2),
    'moment.time': Uint32Array.from([10, 10, 10]), 'moment.kind': Uint8Array.from([0, 1, 1]),
    'moment.agent': Int32Array.from([0, 0, 1]), 'moment.task': Int32Array.from([-1, -1, -1]),
    'moment.text': Uint32Array.from([1, 1, 0]),
  }).buffer);
  const vector = (...values) => ({ toArray: () => values });
  const world = new page.Snapshot(run, { middle: vector(0, 0, 0), size: vector(1, 1, 0) });
  world.moveTo(5);
  assert.deepEqual([...world.status], [0, 0]);
  world.moveTo(20);
  assert.deepEqual([...world.status], [page.Status.Down, page.Status.Gone]);
  assert.deepEqual(page.marksOf(run).map((mark) => page.tellMoment(run, mark)), ['one crashed: breakdown', 'two left']);
});

test('Instants are written with their units', () => {
  assert.deepEqual(
    [4.25, 59.999, 724, 4984.5, 183000].map((time) => page.formatTime(time, time === 4.25 ? 0.01 : 1)),
    ['4.25 s', '59 s', '12 min 04 s', '1 h 23 min 04 s', '2 d 02 h 50 min']);
});

test('a light is dark before its first change, and then has the colour of its last one', () => {
  const run = page.Playback.decode(encode({ agentCount: 2, agents: ['a', 'b'] }, {
    'light.first': Uint32Array.of(0, 2, 2), 'light.time': Uint32Array.of(10, 20),
    'light.rgb': Int32Array.of(0xffcc00, 0x0000ff),
  }).buffer);
  assert.deepEqual([9, 10, 19, 500].map((time) => run.lightAt(0, time)), [0, 0xffcc00, 0xffcc00, 0x0000ff]);
  assert.equal(run.lightAt(1, 500), 0);
});
