// Cuts a playback down to what a thumbnail shows. The result is a playback again: see source/run/playback.ts.
import { gzipSync } from 'node:zlib';
import { importSources } from '../tests/sources.mjs';

const { barsOf, isWork, STRIP } = await importSources('charts/bars');

/** The length of an excerpt, so that its times fit a byte. */
const TICKS = 255;
const NEVER = 0xffffffff;

const MAX_CHARACTERS = 24_000;
const MAX_MESSAGES = 300;

/** With more rows of paths, places are rounded to about a pixel, which packs to half the size. */
const MAX_EXACT_ROWS = 1000;

/** How often an agent crosses the world in one loop, at most: faster ones cannot be followed. */
const MAX_CROSSINGS = 4;

/** A figure with fewer values makes no curve. */
const MIN_VALUES = 7;

const range = (from, to) => Array.from({ length: to - from }, (_, index) => from + index);
const pack = (file) => gzipSync(file, { level: 9 }).toString('base64');
const columnsLike = (run, pattern) => Object.keys(run.header.columns).filter((name) => pattern.test(name));

/** A `Thumbnail` of source/gallery/thumbnail.ts. An excerpt that is too large is shortened around its still. */
export function thumbnailOf(run, part = {}) {
  if (run.space === 'graph' && run.taskCount > 0) {
    return { still: 0.999, playback: pack(ganttOf(run)) };
  }

  const { from, to, still = from + (run.space === 'graph' ? 0.999 : 0.6) * (to - from) } = { ...spanOf(run), ...part };
  for (let share = 1; share > 0.001; share *= 0.8) {
    const playback = pack(worldOf(run, still - share * (still - from), still + share * (to - still)));
    if (playback.length <= MAX_CHARACTERS) {
      return { still: Number(((still - from) / (to - from)).toFixed(3)), playback };
    }
  }

  throw new Error(`${run.header.run.name} is too large for a thumbnail`);
}

/** The whole run, or a part from its first half if its agents would be too fast. */
function spanOf(run) {
  const { begin, end } = run.header;
  const [times, x, y] = ['time', 'x', 'y'].map((name) => run.column(`path.${name}`));
  const [width, depth] = run.size.map((length) => length / Math.max(...run.size) / 65535);
  let [crossings, seconds] = [0, 0];
  for (const agent of run.space === 'graph' ? [] : range(0, run.agentCount)) {
    for (const row of range(...run.rows('path', agent)).slice(1)) {
      const way = Math.hypot(width * (x[row] - x[row - 1]), depth * (y[row] - y[row - 1]));
      if (way > 0 && times[row] > times[row - 1]) {
        crossings += way;
        seconds += run.seconds(times[row] - times[row - 1]);
      }
    }
  }

  const span = Math.min(crossings > 0 ? MAX_CROSSINGS * seconds / crossings : Infinity, end - begin);
  const from = begin + 0.35 * (end - begin - span);
  return { from, to: from + span };
}

/** The file of a run's bars, for the agents that work and the time in which they do. */
function ganttOf(run) {
  const bars = barsOf(run);
  const rows = range(0, run.agentCount)
    .map((agent) => range(bars.first[agent], bars.first[agent + 1]).filter((bar) => bars.lane[bar] !== STRIP))
    .filter((row) => row.some((bar) => isWork(bars, bar)));
  const all = rows.flat();
  const ticks = all.filter((bar) => isWork(bars, bar)).flatMap((bar) => [bars.from[bar], bars.to[bar]]);
  const cut = new Cut(run, run.seconds(Math.min(...ticks)), Math.min(run.seconds(Math.max(...ticks)), run.header.end));
  const { barKinds } = run.header;
  return encode({ barKinds, tick: cut.tick, end: cut.to - cut.from, agentCount: rows.length, tasks: [''] }, {
    'activity.looks': run.column('activity.looks'),
    'bar.agent': rows.flatMap((row, agent) => row.map(() => agent)),
    'bar.from': all.map((bar) => cut.tickOf(bars.from[bar])),
    'bar.to': all.map((bar) => cut.tickOf(bars.to[bar])),
    'bar.task': all.map((bar) => Math.min(bars.task[bar], 0)),
    'bar.kind': all.map((bar) => bars.kind[bar]),
    'bar.activity': all.map((bar) => bars.activity[bar]),
  });
}

/** The file of a run's world between two times in seconds. Its own time begins at 0. */
function worldOf(run, from, to) {
  const cut = new Cut(run, from, to);
  const { header } = run;
  // The signs of slots would blur a formation, and those of trips would pile up at the gates.
  const hasTasks = run.space === 'map' && run.column('road.x').length === 0 && run.column('task.placed').some(Boolean);
  const isPresent = (agent) => range(0, TICKS + 1).some((tick) => !run.isAbsent(agent, from + tick * cut.tick));
  cut.copy(/^(squad|role|coordinates|(link|road|outline)\..*)$/);
  cut.paths(isPresent);
  ['status', 'absent', 'light'].forEach((table) => cut.steps(table, isPresent));
  ['speed', 'signal'].forEach((table) => cut.steps(table));
  cut.events();
  cut.columns.curve = run.space === 'graph' ? cut.curve() : [];
  if (hasTasks) {
    cut.copy(/^task\.(placed|due|[xyz]|to[XYZ])$/);
    cut.steps('change');
  }

  const { space, box, marks, scenery, agentCount, squads, changeKinds, momentKinds, messageRoles } = header;
  return encode({
    space, box, marks, agentCount, squads, changeKinds, momentKinds, messageRoles,
    tick: cut.tick, begin: 0, end: to - from, planned: to - from, texts: [],
    scenery: scenery && { ...scenery, picture: null },
    areas: header.areas.map((area) => ({ ...area, during: area.during?.map((time) => time - from) })),
    // No names are shown, but their stems decide the shapes of agents.
    agents: header.agents.map((name) => name.replace(/\d+$/, '0')),
    tasks: hasTasks ? header.tasks.map(() => '') : [],
  }, cut.columns);
}

/** Collects the columns of an excerpt. */
class Cut {
  columns = {};

  constructor(run, from, to) {
    Object.assign(this, { run, from, to, tick: (to - from) / TICKS });
  }

  /** Takes some rows of columns, or all, with their times converted. */
  copy(pattern, rows) {
    for (const name of columnsLike(this.run, pattern)) {
      const values = rows?.map((row) => this.run.column(name)[row]) ?? [...this.run.column(name)];
      this.columns[name] = /\.(time|sent|received|due)$/.test(name) ? values.map((tick) => this.tickOf(tick)) : values;
    }
  }

  /** Takes a table of values that hold until the next row: for each owner the last row of each tick. */
  steps(table, isKept = () => true) {
    const times = this.run.column(`${table}.time`);
    this.take(table, isKept, (rows) => rows.filter((row) => this.run.seconds(times[row]) <= this.to)
      .filter((row, _, kept) => row === kept.at(-1) || this.tickOf(times[row]) < this.tickOf(times[row + 1])));
  }

  /** Takes the rows of paths within the excerpt, and moves those next to it along their legs to its ends. */
  paths(isKept) {
    const { run, from, to } = this;
    const timeOf = (row) => run.seconds(run.column('path.time')[row]);
    const paths = this.take('path', isKept, (rows) => rows.filter(
      (row) => (row === rows.at(-1) || timeOf(row + 1) > from) && (row === rows[0] || timeOf(row - 1) < to)));
    const step = paths.flat().length > MAX_EXACT_ROWS ? 257 : 1;
    for (const name of columnsLike(run, /^path\.[xyz]$/)) {
      const values = run.column(name);
      this.columns[name] = paths.flatMap((rows) => rows.map((row, index) => {
        const time = Math.min(Math.max(timeOf(row), from), to);
        const other = rows[index + Math.sign(time - timeOf(row))] ?? row;
        const share = other === row ? 0 : (time - timeOf(row)) / (timeOf(other) - timeOf(row));
        return step * Math.round((values[row] + share * (values[other] - values[row])) / step);
      }));
    }
  }

  /** Takes a sample of the messages, and the crashes and recoveries: earlier ones, too, since wrecks stay. */
  events() {
    const { run } = this;
    const rowsSince = (name, since) => [...run.column(name)].map((tick) => run.seconds(tick))
      .flatMap((time, row) => time >= since && time <= this.to ? [row] : []);
    const sent = rowsSince('message.sent', this.from);
    const count = Math.min(sent.length, MAX_MESSAGES);
    this.copy(/^message\./, range(0, count).map((index) => sent[Math.floor(index * sent.length / count)]));
    this.copy(/^moment\.(time|kind|agent)$/, rowsSince('moment.time', 0)
      .filter((row) => ['crash', 'recovery'].includes(run.header.momentKinds[run.column('moment.kind')[row]])));
  }

  /** The first key figure that changes enough, or else such a metric: for each tick, in percent of its range. */
  curve() {
    const { run } = this;
    const { figures, metrics } = run.header;
    const sample = ({ times, values }) => range(0, TICKS + 1).map((tick) => run.column(values).findLast(
      (value, row) => Number.isFinite(value) && this.tickOf(run.column(times)[row]) <= tick,
    ) ?? run.column(values).find(Number.isFinite));
    // Figures without a unit are counts, which only rise in a line.
    const measures = figures.filter(({ unit }) => unit !== '');
    const chosen = [...measures, ...metrics.map(({ column }) => ({ times: figures[0].times, values: column }))]
      .find((figure) => new Set(sample(figure)).size >= MIN_VALUES);
    const values = chosen === undefined ? [] : sample(chosen);
    const [low, high] = [Math.min(...values), Math.max(...values)];
    return values.map((value) => Math.round(100 * (value - low) / (high - low)));
  }

  take(table, isKept, choose) {
    const owners = range(0, this.run.column(`${table}.first`).length - 1);
    const chosen = owners.map((owner) => isKept(owner) ? choose(range(...this.run.rows(table, owner))) : []);
    if (owners.length > 0) {
      let count = 0;
      this.copy(new RegExp(`^${table}\\.`), chosen.flat());
      this.columns[`${table}.first`] = [0, ...chosen.map((rows) => count += rows.length)];
    }

    return chosen;
  }

  tickOf(stored) {
    const tick = Math.round((this.run.seconds(stored) - this.from) / this.tick);
    return stored === NEVER ? NEVER : Math.min(Math.max(tick, 0), TICKS);
  }
}

/** Writes each column in the smallest type that holds it. */
function encode(header, columns) {
  const types = Object.entries({ u8: Uint8Array, u16: Uint16Array, i32: Int32Array, u32: Uint32Array });
  const aligned = (bytes) => 4 * Math.ceil(bytes / 4);
  // The header names the offsets of the columns behind it, so it gets spare room.
  const room = aligned(Buffer.byteLength(JSON.stringify(header)) + 100 * (Object.keys(columns).length + 1));
  const [places, parts] = [{}, []];
  let offset = 12 + room;
  for (const [name, values] of Object.entries(columns)) {
    const [type, Type] = types.find(([, Type]) => Type.from(values).every((value, row) => value === values[row]))
      ?? ['f32', Float32Array];
    const bytes = Buffer.from(Type.from(values).buffer);
    places[name] = { type, offset, length: values.length };
    parts.push(Buffer.concat([bytes], aligned(bytes.length)));
    offset += parts.at(-1).length;
  }

  const text = Buffer.alloc(room, ' ');
  text.write(JSON.stringify({ ...header, columns: places }));
  return Buffer.concat([Buffer.from('TSPB'), Buffer.from(Uint32Array.of(1, room).buffer), text, ...parts]);
}
