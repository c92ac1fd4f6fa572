// The thumbnail of a run in which nothing moves: its work, or else its messages beside a figure that they change.
// See Thumbnail in source/thumbnail.ts.
import { byte, range, some, TONES } from './world.mjs';

const MOST_ROWS = 12;

/** Above so many bars in a row, or side by side, the row shows how many there are at a time. */
const MOST_BARS = 70;
const MOST_LANES = 4;
const CELLS = 64;

const MOST_MESSAGES = 240;

/** How long a message is seen on its way, in the time of thumbnails: its real flight is too short to be seen. */
const FLIGHT = 12;

/** The shares of the width at which the network ends and the curve begins. */
const NETWORK_END = 0.5;
const CURVE_BEGIN = 0.58;

/** A figure with fewer values makes no curve. */
const LEAST_VALUES = 7;

export function chartOf(run, page) {
  const rows = some(rowsOf(run, page), MOST_ROWS);
  return rows.length > 0 ? workOf(rows, page) : networkOf(run);
}

function workOf(rows, page) {
  const ticks = rows.flat().filter(({ isDown }) => !isDown).flatMap(({ from, to }) => [from, to]);
  const [first, last] = [Math.min, Math.max].map((pick) => ticks.reduce((a, b) => pick(a, b)));
  const timeOf = (tick) => byte((tick - first) / (last - first));
  const height = Math.min(1 / rows.length, 0.2);
  const start = (1 - height * rows.length) / 2;
  const toneOf = tonesOf(rows.flat());
  const bars = rows.flatMap((bars, row) => {
    const isCrowded = bars.length > MOST_BARS || bars.some(({ lanes }) => lanes > MOST_LANES);
    const shapes = isCrowded ? loadOf(bars, first, last, row)
      : bars.map((bar) => shapeOf(bar, bar.isDown ? page.DOWN : toneOf(bar), timeOf));
    const yOf = (part) => byte(start + height * (row + 0.1 + 0.8 * part));
    return shapes.flatMap(([tone, from, to, upper, lower]) => [tone, from, to, yOf(upper), yOf(lower)]);
  });
  return { bars };
}

/** The bars of each agent that works. */
function rowsOf(run, page) {
  const bars = page.barsOf(run);
  const end = run.ticks(run.header.end);
  return Array.from({ length: run.agentCount }, (_, agent) => Array.from(
    { length: bars.first[agent + 1] - bars.first[agent] }, (_, index) => bars.first[agent] + index)
    .filter((bar) => bars.lane[bar] !== page.STRIP)
    .map((bar) => ({
      from: bars.from[bar],
      to: Math.min(bars.to[bar], end),
      lane: bars.lane[bar],
      lanes: bars.lanes[agent],
      isDown: bars.lane[bar] === page.WHOLE_ROW,
      name: run.header.tasks[bars.task[bar]] ?? run.header.barKinds[bars.kind[bar]],
    })))
    .filter((row) => row.some(({ isDown }) => !isDown));
}

/** Tasks whose names begin alike, such as the operations of a job, have one tone. */
function tonesOf(bars) {
  const stemsBy = (end) => [...new Set(bars.filter(({ isDown }) => !isDown).map(({ name }) => name.replace(end, '')))];
  const end = [/[^a-z]*\d.*$/i, /[^a-z\d][a-z]*\d*$/i].find((pattern) => stemsBy(pattern).length > 1) ?? /$/;
  const stems = stemsBy(end);
  return ({ name }) => stems.indexOf(name.replace(end, '')) % TONES;
}

/** Tone, times, and top and bottom as shares of the row. */
function shapeOf({ from, to, lane, lanes, isDown }, tone, timeOf) {
  return [tone, timeOf(from), timeOf(to), ...isDown ? [0.42, 0.58] : [lane / lanes, (lane + 0.9) / lanes]];
}

/** Columns as high as a row is busy. */
function loadOf(bars, first, last, row) {
  const width = (last - first) / CELLS;
  const within = ({ from, to }, begin) => Math.max(Math.min(to, begin + width) - Math.max(from, begin), 0);
  const loads = Array.from({ length: CELLS }, (_, cell) => bars.filter(({ isDown }) => !isDown)
    .reduce((load, bar) => load + within(bar, first + cell * width), 0));
  const most = Math.max(...loads);
  return loads.map((load, cell) => [row % TONES, byte(cell / CELLS), byte((cell + 1) / CELLS), 1 - load / most, 1])
    .filter(([, , , top]) => top < 0.97);
}

function networkOf(run) {
  const timeOf = (tick) => byte(run.seconds(tick) / run.header.end);
  const curve = curveOf(run, timeOf);
  const places = placesOf(run, curve.length > 0 ? [0, NETWORK_END] : [0.21, 0.79]);
  const [sent, from, to, kind] = ['sent', 'from', 'to', 'kind'].map((name) => run.column(`message.${name}`));
  const messages = some(range(sent.length).filter((row) => from[row] >= 0 && to[row] >= 0), MOST_MESSAGES);
  const paths = messages.flatMap((row) => {
    const time = Math.min(timeOf(sent[row]), 255 - FLIGHT);
    return [kind[row] % TONES, 2, time, ...places[from[row]], time + FLIGHT, ...places[to[row]]];
  });
  return { hasWays: true, paths, tasks: places.flatMap((place) => [...place, 0, 255]), curve };
}

/** The places of agents between two shares of the width; in a circle unless the run lays them out as a graph. */
function placesOf(run, [left, right]) {
  const positions = new Float32Array(3 * run.agentCount);
  run.positionsAt(0, positions);
  const given = range(run.agentCount).map((agent) => [positions[3 * agent], positions[3 * agent + 1]]);
  const places = run.header.space === 'graph' ? given : given.map(
    (_, agent) => [Math.cos, Math.sin].map((part) => part(2 * Math.PI * agent / run.agentCount)));
  const [xs, ys] = [0, 1].map((axis) => sharesOf(places.map((place) => place[axis])));
  return xs.map((x, agent) => [byte(left + x * (right - left)), byte(1 - ys[agent])]);
}

/** The first key figure that changes enough, or else such a metric. */
function curveOf(run, timeOf) {
  const { figures, metrics } = run.header;
  const points = [...figures, ...metrics.map(({ column }) => ({ times: figures[0].times, values: column }))]
    .map(({ times, values }) => [...run.column(values)].map((value, row) => [timeOf(run.column(times)[row]), value]))
    .map((all) => [...new Map(all.filter(([, value]) => Number.isFinite(value)))])
    .find((all) => new Set(all.map(([, value]) => value)).size >= LEAST_VALUES) ?? [];
  const heights = sharesOf(points.map(([, value]) => value));
  return points.flatMap(
    ([time], row) => [time, byte(CURVE_BEGIN + (1 - CURVE_BEGIN) * time / 255), byte(0.85 - 0.7 * heights[row])]);
}

/** Values from 0 for the least to 1 for the greatest; a half if they hardly differ. */
function sharesOf(values) {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  return values.map((value) => high - low > 1e-6 ? (value - low) / (high - low) : 0.5);
}
