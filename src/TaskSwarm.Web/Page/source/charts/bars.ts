import { activitiesOf, DOWN, DOWN_KIND, GONE, PLAIN_WORK, WORK_KIND, type Activity } from './activities';
import { finalCrashesOf } from '../run/moments';
import { lastUpTo, Status, type Playback } from '../run/playback';

/** The bars of a run's Gantt chart, arranged so that bars of one agent at the same time do not cover each other. */
export interface Bars {
  from: Uint32Array;
  to: Uint32Array;
  /** The task's number; -1 for none. */
  task: Int32Array;
  /** The number among `header.barKinds`; STATE for a state that is no work, such as a set-up. */
  kind: Uint8Array;
  /** The number among `activities`. */
  activity: Uint8Array;
  activities: Activity[];
  /** The activities that have bars, in the order of a legend. */
  used: Activity[];
  /** The bars of agent i are `first[i]` up to, but not including, `first[i + 1]`. */
  first: Uint32Array;
  /** Place of each bar among those of its agent that overlap, or WHOLE_ROW, or STRIP. */
  lane: Uint8Array;
  /** How many lanes each agent needs: 1 or more. */
  lanes: Uint8Array;
  /** The latest end of an agent's bars up to this one: it ascends, so that the first visible bar is found at once. */
  reach: Uint32Array;
  /** Seconds of work for each agent. */
  load: Float64Array;
  /** The tick of each agent's first failure; Infinity if it had none. */
  failure: Float64Array;
  /** The tick at which each agent left the run; Infinity if it did not. */
  gone: Float64Array;
  /** How the time after that is drawn: an agent that crashed for good stays down, as on the map. */
  afterwards: Activity[];
  /** The most bars at once of each agent, and of any. */
  peak: Uint32Array;
  highestPeak: number;
  /** Whether the run's own bars have no tasks, and lie in a strip below those of its tasks. */
  hasStrips: boolean;
}

/** The lane of times down and of closed shifts. */
export const WHOLE_ROW = 255;

/** The lane of activities without a task, such as the work on a batch: below the bars of tasks. */
export const STRIP = 254;

/** Beyond so many tasks at once, all take the last lane. */
const MOST_LANES = 250;
const STATE = 255;
const COLUMNS = ['agent', 'from', 'to', 'task', 'kind', 'activity'] as const;

/** Bars by agent and start. */
type Listed = Pick<Bars, 'from' | 'to' | 'task' | 'kind' | 'activity'> & { agent: Int32Array };

const arranged = new WeakMap<Playback, Bars>();

export function barsOf(run: Playback): Bars {
  let bars = arranged.get(run);
  if (bars === undefined) {
    bars = arrange(run);
    arranged.set(run, bars);
  }

  return bars;
}

/** Whether its agent is busy during a bar, also in vain. Standing, set-up, times down and closed shifts are no work. */
export function isWork(bars: Bars, bar: number): boolean {
  const { role } = bars.activities[bars.activity[bar]!]!;
  return role === 'work' || role === 'waste';
}

function arrange(run: Playback): Bars {
  const activities = activitiesOf(run);
  const { agent, from, to, task, kind, activity } = listBars(run);
  const isTask = (number: number) => number >= 0;
  const areApart = task.some(isTask) && !run.column<Int32Array>('bar.task').some(isTask);
  const used = new Set(activity);
  const now = run.ticks(run.header.end);
  const { agentCount } = run;
  const bars: Bars = {
    from, to, task, kind, activity, activities,
    used: activities.filter((_, number) => used.has(number)),
    first: new Uint32Array(agentCount + 1),
    lane: new Uint8Array(from.length),
    lanes: new Uint8Array(agentCount).fill(1),
    reach: new Uint32Array(from.length),
    load: new Float64Array(agentCount),
    failure: new Float64Array(agentCount).fill(Infinity),
    gone: findLeaving(run),
    afterwards: Array.from(finalCrashesOf(run), (time) => Number.isFinite(time) ? DOWN : GONE),
    peak: new Uint32Array(agentCount),
    highestPeak: 0,
    hasStrips: false,
  };
  let bar = 0;
  for (let owner = 0; owner < agentCount; owner++) {
    bars.first[owner] = bar;
    const ends: number[] = [];
    let reach = 0;
    for (; bar < from.length && agent[bar] === owner; bar++) {
      reach = Math.max(reach, to[bar]!);
      bars.reach[bar] = reach;
      if (kind[bar] === DOWN_KIND) {
        bars.lane[bar] = WHOLE_ROW;
        bars.failure[owner] = Math.min(bars.failure[owner]!, from[bar]!);
      } else if (activities[activity[bar]!]!.role === 'closed') {
        bars.lane[bar] = WHOLE_ROW;
      } else if (areApart && task[bar]! < 0) {
        bars.lane[bar] = STRIP;
        bars.hasStrips = true;
      } else {
        bars.lane[bar] = takeLane(ends, from[bar]!, to[bar]!);
        const seconds = Math.max(Math.min(to[bar]!, now) - from[bar]!, 0) * run.header.tick;
        bars.load[owner]! += isWork(bars, bar) ? seconds : 0;
      }
    }

    bars.lanes[owner] = Math.min(Math.max(ends.length, 1), MOST_LANES);
    bars.peak[owner] = ends.length;
    bars.highestPeak = Math.max(bars.highestPeak, ends.length);
  }

  bars.first[agentCount] = bar;
  return bars;
}

/** The first lane that is free from a tick on. */
function takeLane(ends: number[], from: number, to: number): number {
  const free = ends.findIndex((end) => end <= from);
  const lane = free >= 0 ? free : ends.length;
  ends[lane] = to;
  return Math.min(lane, MOST_LANES - 1);
}

/** The run's own bars and states, and the time from start to end of tasks that have none, as the activity `work`. */
function listBars(run: Playback): Listed {
  const has = (name: string) => run.column(name).length > 0;
  const stated = Object.fromEntries(COLUMNS.map((name) => [
    name, run.column(name === 'activity' && !has('bar.activity') ? 'bar.kind' : `bar.${name}`),
  ])) as Listed;
  const added = Object.fromEntries(COLUMNS.map((name) => [
    name, name === 'kind' ? Array.from(run.column('state.from'), () => STATE) : [...run.column(`state.${name}`)],
  ])) as Record<keyof Listed, number[]>;
  const isDrawn = new Uint8Array(run.taskCount);
  [stated.task, added.task].forEach((tasks) => tasks.forEach((task) => task >= 0 && (isDrawn[task] = 1)));
  for (let task = 0; task < run.taskCount; task++) {
    if (isDrawn[task] === 0) {
      addWork(run, task, (agent, from, to) => {
        const bar = { agent, from, to, task, kind: WORK_KIND, activity: PLAIN_WORK };
        COLUMNS.forEach((name) => added[name].push(bar[name]));
      });
    }
  }

  if (added.task.length === 0) {
    return stated;
  }

  const all = (name: keyof Listed) => [...stated[name], ...added[name]];
  const [agent, from] = [all('agent'), all('from')];
  const order = agent.map((_, bar) => bar).sort((a, b) => agent[a]! - agent[b]! || from[a]! - from[b]! || a - b);
  const sorted = (column: number[]) => order.map((bar) => column[bar]!);
  return {
    agent: Int32Array.from(sorted(agent)),
    from: Uint32Array.from(sorted(from)),
    to: Uint32Array.from(sorted(all('to'))),
    task: Int32Array.from(sorted(all('task'))),
    kind: Uint8Array.from(sorted(all('kind'))),
    activity: Uint8Array.from(sorted(all('activity'))),
  };
}

/** The times from each start of a task until its end, or until its agent loses it. */
function addWork(run: Playback, task: number, add: (agent: number, from: number, to: number) => void): void {
  const [times, kinds] = [run.column('change.time'), run.column('change.kind')];
  const agents = run.column<Int32Array>('change.agent');
  const [from, to] = run.rows('change', task);
  let [agent, since] = [-1, 0];
  const stop = (at: number) => {
    if (agent >= 0) {
      add(agent, since, at);
    }

    agent = -1;
  };
  for (let row = from; row < to; row++) {
    const word = run.header.changeKinds[kinds[row]!];
    const isSame = agents[row] === agent;
    if (word === 'started' && !isSame) {
      stop(times[row]!);
      [agent, since] = [agents[row]!, times[row]!];
    } else if (word !== 'started' && !(word === 'awarded' && isSame)) {
      stop(times[row]!);
    }
  }

  stop(run.ticks(run.header.end));
}

/** The tick from which on each agent has left the run; Infinity if it has not. */
function findLeaving(run: Playback): Float64Array {
  const [first, times, values] = ['first', 'time', 'value'].map((name) => run.column(`status.${name}`));
  const gone = new Float64Array(run.agentCount).fill(Infinity);
  for (let agent = 0; agent + 1 < first!.length; agent++) {
    for (let row = first![agent + 1]! - 1; row >= first![agent]! && values![row] === Status.Gone; row--) {
      gone[agent] = times![row]!;
    }
  }

  return gone;
}

/** The bars of an agent that touch a span of ticks, as a range of rows; a few within it may lie before the span. */
export function visibleBars(bars: Bars, agent: number, from: number, to: number): [first: number, end: number] {
  const start = bars.first[agent]!;
  const end = bars.first[agent + 1]!;
  return [lastUpTo(bars.reach, start, end, from - 1) + 1, lastUpTo(bars.from, start, end, to) + 1];
}

/** When an agent's work in two runs begins to differ, in seconds; Infinity if it never does. */
export function partingOf(first: Playback, agent: number, second: Playback, other: number): number {
  const [one, two] = [barsOf(first), barsOf(second)];
  const tolerance = 2 * Math.max(first.header.tick, second.header.tick);
  const end = Math.min(first.header.end, second.header.end);
  const [aEnd, bEnd] = [one.first[agent + 1]!, two.first[other + 1]!];
  // States are known only when they end, so those of a run that goes on would differ too early.
  const next = ({ kind }: Bars, bar: number) => {
    while (kind[bar] === STATE) {
      bar++;
    }

    return bar;
  };
  let [a, b] = [next(one, one.first[agent]!), next(two, two.first[other]!)];
  for (; a < aEnd || b < bEnd; a = next(one, a + 1), b = next(two, b + 1)) {
    const at = a < aEnd ? first.seconds(one.from[a]!) : Infinity;
    const otherAt = b < bEnd ? second.seconds(two.from[b]!) : Infinity;
    if (Math.min(at, otherAt) >= end) {
      return Infinity;
    }

    const isSame = Math.abs(at - otherAt) <= tolerance && nameAt(first, one, a) === nameAt(second, two, b);
    if (!isSame) {
      return Math.min(at, otherAt);
    }

    const stop = Math.min(first.seconds(one.to[a]!), end);
    const otherStop = Math.min(second.seconds(two.to[b]!), end);
    if (Math.abs(stop - otherStop) > tolerance) {
      return Math.min(stop, otherStop);
    }
  }

  return Infinity;
}

function nameAt(run: Playback, bars: Bars, bar: number): string {
  return `${run.header.barKinds[bars.kind[bar]!]} ${run.header.tasks[bars.task[bar]!] ?? ''}`;
}
