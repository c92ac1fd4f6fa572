// The thumbnail of a run whose agents move: see Thumbnail in source/thumbnail.ts.

const FRAMES = 256;
const USUAL_STILL = 170;
const MOST_AGENTS = 300;
const MOST_TASKS = 250;

/** So many agents can be told apart, by their colours or their ways. */
const FEW = 25;

/** How often an agent crosses the world in one loop, at most: faster ones cannot be followed. */
const CROSSINGS = 2.5;

/** From so many on, agents that stand in one place wait to enter the world, or have left it. */
const PILE = 12;

/** The colours of series that stand out on a light ground: all but yellow. */
export const TONES = 6;

export const range = (count) => Array.from({ length: count }, (_, index) => index);
const sum = (values) => values.reduce((total, value) => total + value, 0);
const distance = (a, b) => Math.hypot(...a.map((value, axis) => value - b[axis]));
const quantile = (values, share) => [...values].sort((a, b) => a - b)[Math.round(share * (values.length - 1))];
const spread = (values) => quantile(values, 0.95) - quantile(values, 0.05);

/** So many of some things, evenly taken. */
export const some = (all, most) =>
  all.length <= most ? all : range(most).map((i) => all[Math.floor(i * all.length / most)]);

/** A share from 0 to 1 as a byte. */
export const byte = (share) => Math.round(255 * Math.min(Math.max(share, 0), 1));

/** Null if nothing moves in the run. */
export function worldOf(run, page) {
  const moves = run.header.space === 'graph' ? [] : movesOf(run);
  if (moves.length === 0) {
    return null;
  }

  const [from, to] = spanOf(run, moves);
  const movers = new Set(moves.map(({ agent }) => agent));
  const all = tracksOf(run, from, to).filter(({ agent, seen }) => movers.has(agent) && seen.length > 1);
  const isFlight = run.header.space === 'volume';
  const closer = isFlight ? followed(all) : null;
  const tracks = some(isFlight ? fromBestSide(closer ?? all) : all, MOST_AGENTS);
  const tasks = isFlight ? [] : tasksOf(run, from, to);
  const places = [...tracks.flatMap(({ at, seen }) => seen.map((frame) => at[frame])), ...tasks.map(({ at }) => at)];
  const [left, bottom] = [0, 1].map((axis) => quantile(places.map((at) => at[axis]), 0));
  const [width, height] = [left, bottom].map((low, axis) => quantile(places.map((at) => at[axis]), 1) - low || 1);
  const pixel = ([x, y]) => [byte((x - left) / width), byte(1 - (y - bottom) / height)];
  // A show is best known by its widest figure.
  const widths = range(FRAMES).map((frame) => spread(tracks.map(({ at }) => at[frame][0])));
  return {
    aspect: Number((width / height).toPrecision(3)),
    hasWays: !isFlight || (closer === null && tracks.length <= FEW),
    still: isFlight && tracks.length > FEW ? widths.indexOf(Math.max(...widths)) : USUAL_STILL,
    paths: tracks.flatMap(({ at, seen }, index) => {
      const points = simplified(seen.map((frame) => [frame, ...pixel(at[frame])]), tracks.length > 50 ? 2 : 1, page);
      return [tracks.length <= FEW && !isFlight ? index % TONES : 0, points.length, ...points.flat()];
    }),
    tasks: tasks.flatMap(({ at, times }) => [...pixel(at), ...times]),
  };
}

/** Every stretch on which an agent moves. */
function movesOf(run) {
  const [times, ...axes] = ['time', 'x', 'y', 'z'].map((name) => run.column(`path.${name}`));
  const at = (row) => axes.map((values, axis) => run.place(values[row] ?? 0, axis));
  return range(run.agentCount).flatMap((agent) => {
    const [first, end] = run.rows('path', agent);
    return range(Math.max(end - first - 1, 0)).map((row) => first + row).map((row) => ({
      agent, from: run.seconds(times[row]), to: run.seconds(times[row + 1]), length: distance(at(row), at(row + 1)),
    })).filter(({ from, to, length }) => length > 0 && to > from);
  });
}

/** The seconds that a loop shows: all in which anything moves, or a part from their first half. */
function spanOf(run, moves) {
  const [first, last] = [quantile(moves.map(({ from }) => from), 0), quantile(moves.map(({ to }) => to), 0.99)];
  const lives = new Map();
  moves.forEach(({ agent, from, to }) => lives.set(agent, [lives.get(agent)?.[0] ?? from, to]));
  const speed = sum(moves.map(({ length }) => length)) / sum([...lives.values()].map(([from, to]) => to - from));
  const span = Math.min(CROSSINGS * Math.max(...run.size) / speed, last - first);
  const from = first + 0.4 * (last - first - span);
  // To see all of a run is worth some haste.
  return last - first < 2.5 * span ? [first, last] : [from, from + span];
}

/** Where each agent is in each frame, and the frames in which it is seen. */
function tracksOf(run, from, to) {
  const positionsAt = (time) => {
    const positions = new Float32Array(3 * run.agentCount);
    run.positionsAt(time, positions);
    return range(run.agentCount).map((agent) => [...positions.subarray(3 * agent, 3 * agent + 3)]);
  };
  const piled = new Map();
  for (const at of [...positionsAt(0), ...positionsAt(run.header.end)]) {
    piled.set(at.join(), (piled.get(at.join()) ?? 0) + 1);
  }

  const frames = range(FRAMES).map((frame) => positionsAt(from + (to - from) * frame / (FRAMES - 1)));
  return range(run.agentCount).map((agent) => {
    const at = frames.map((positions) => positions[agent]);
    const isOutside = (place) => Number.isNaN(place[0]) || (run.agentCount > 100 && piled.get(place.join()) >= PILE);
    return { agent, at, seen: range(FRAMES).filter((frame) => !isOutside(at[frame])) };
  });
}

/** A swarm that is small against its way is followed, as by a camera; null for any other. */
function followed(tracks) {
  const along = (frame, axis) => tracks.map(({ at }) => at[frame][axis]);
  const middles = range(FRAMES).map((frame) => range(3).map((axis) => sum(along(frame, axis)) / tracks.length));
  const size = Math.max(...range(2).map((axis) => quantile(range(FRAMES).map((f) => spread(along(f, axis))), 0.5)));
  const way = Math.max(...range(2).map((axis) => spread(middles.map((middle) => middle[axis]))));
  if (size > 0.4 * way) {
    return null;
  }

  const share = 1 - 0.6 * size / way;
  // The camera would lose agents that stay behind for good; they are seen until then.
  const isNear = (at, frame) => distance(at[frame], middles[frame]) < size;
  return tracks.map(({ at, seen }) => ({
    at: at.map((place, frame) => place.map((value, axis) => value - share * middles[frame][axis])),
    seen: seen.slice(0, seen.findLastIndex((frame) => isNear(at, frame)) + 1),
  })).filter(({ seen }) => seen.length > 1);
}

/** From above; from the south if the swarm often stands upright, as a word does. */
function fromBestSide(tracks) {
  const extent = (frame, axis) => spread(tracks.map(({ at }) => at[frame][axis]));
  const isUpright = range(FRAMES).filter((frame) => extent(frame, 2) > extent(frame, 1)).length > FRAMES / 5;
  return isUpright ? tracks.map(({ at, seen }) => ({ seen, at: at.map(([x, , z]) => [x, z]) })) : tracks;
}

/** The tasks that have a place and are open at some time of the loop. */
function tasksOf(run, from, to) {
  const tasks = range(run.taskCount).filter((task) => run.column('task.placed')[task] > 0).map((task) => {
    const [first, end] = run.rows('change', task);
    const [begins, ends] = [first, end - 1].map((row) => run.seconds(run.column('change.time')[row]));
    return {
      at: ['x', 'y'].map((name, axis) => run.place(run.column(`task.${name}`)[task], axis)),
      times: [begins, ends].map((time) => byte((time - from) / (to - from))),
    };
  });
  // Tasks that share a few places, as trips share their gates, would only be blots.
  const isSpread = new Set(tasks.map(({ at }) => at.join())).size > tasks.length / 10;
  return isSpread ? some(tasks.filter(({ times }) => times[0] < 255 && times[1] > 0), MOST_TASKS) : [];
}

/** Douglas and Peucker, with the distance at equal times, so that waiting is kept. */
function simplified(points, tolerance, page) {
  const ends = [points[0], points.at(-1)];
  const errors = points.map(([time, ...at]) => distance(at, page.pointAt(ends.flat(), time)));
  const worst = errors.indexOf(Math.max(...errors));
  return errors[worst] <= tolerance ? ends : [
    ...simplified(points.slice(0, worst + 1), tolerance, page),
    ...simplified(points.slice(worst), tolerance, page).slice(1),
  ];
}
