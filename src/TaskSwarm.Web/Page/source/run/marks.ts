import type { Header } from './playback';

/** Where a mark is at a time. It moves straight between the points of its path, and stands before and after them. */
export function placeOf({ at, path = [] }: Header['marks'][number], time: number): [number, number, number] {
  const next = path.findIndex(([seconds]) => seconds > time);
  const [from, to] = next < 0 ? [path.at(-1), path.at(-1)] : [path[next - 1], path[next]];
  if (from === undefined || to === undefined) {
    return at;
  }

  const share = from === to ? 0 : (time - from[0]) / (to[0] - from[0]);
  const along = (axis: 1 | 2 | 3) => from[axis] + share * (to[axis] - from[axis]);
  return [along(1), along(2), along(3)];
}
