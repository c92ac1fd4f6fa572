import type { Rgb } from './batches';
import type { Outline } from './glyphs';
import { isOccupiedIn, Status, type Playback } from '../run/playback';
import type { Snapshot } from './snapshot';
import type { Palette } from './view';

/** The shapes of roles after the ordinary one, in turn: see `glyphs.ts`. */
const ROLE_SHAPES = [2, 3, 1];

/** The shape of an agent of a role. */
export function shapeOfRole(role: number): number {
  return role === 0 ? 0 : ROLE_SHAPES[(role - 1) % ROLE_SHAPES.length]!;
}

/** The colour of an agent of a role while it is busy. */
export function tintOfRole(run: Playback, role: number, palette: Palette): Rgb {
  return run.header.scenery?.roles[role]?.isProminent ? palette.prominent : role === 0 ? palette.busy : palette.ink;
}

/** Agents with one silhouette: a squad, or those whose names have one stem. */
export interface AgentType extends Outline {
  name: string;
  count: number;
}

/** How the agents of a run look: their shapes and colours. */
export class Looks {
  /** Which shape each agent has: that of its role, or of its squad, or by its name if there is one squad. */
  readonly shapes: Uint8Array;
  /** Agents that must be seen among many others. */
  readonly prominent: ReadonlySet<number>;
  private readonly roles: Uint8Array;
  /** The number of each agent's own colour; -1 if it has none. */
  private readonly own: Int32Array;

  constructor(private readonly world: Snapshot) {
    const { run, moves, status: { length } } = world;
    const { scenery } = run.header;
    this.roles = run.column<Uint8Array>('role');
    this.shapes = this.roles.length > 0 ? this.roles.map(shapeOfRole) : shapesOf(run, length);
    this.prominent = new Set([...this.roles.keys()].filter((agent) => scenery?.roles[this.roles[agent]!]?.isProminent));
    // Not by who has moved: an agent keeps its colour while a run goes on, and in a fork.
    let count = 0;
    this.own = Int32Array.from(moves, (_, agent) => run.isFleet && !run.coordinates(agent) ? count++ : -1);
  }

  /** Whether an agent has the silhouette of one that moves. An unused van looks like the other vans. */
  isMobile(agent: number): boolean {
    return this.world.moves[agent]! || this.own[agent]! >= 0;
  }

  /** The types of the agents that do the work, the most frequent first. */
  types(): AgentType[] {
    const { run } = this.world;
    const { squads, agents } = run.header;
    const types = new Map<number, AgentType>();
    this.shapes.forEach((shape, agent) => {
      const [from, to] = run.rows('path', agent);
      if (run.coordinates(agent) || from === to) {
        return;
      }

      const name = squads.length > 1 ? squads[shape] ?? '' : stemOf(agents[agent] ?? '');
      const type = types.get(shape) ?? { name, shape, moves: false, count: 0 };
      type.moves ||= this.isMobile(agent);
      type.count++;
      types.set(shape, type);
    });
    return [...types.values()].sort((a, b) => b.count - a.count);
  }

  /** Whether an agent has a role other than the ordinary one. */
  isSpecial(agent: number): boolean {
    return (this.roles[agent] ?? 0) > 0;
  }

  /** The colour that an agent shares with its tasks and its way. */
  ownTint(agent: number, palette: Palette): Rgb {
    const own = this.own[agent] ?? -1;
    return own >= 0 ? palette.own[own % palette.own.length]!
      : tintOfRole(this.world.run, this.roles[agent] ?? 0, palette);
  }

  /** The colour of an agent's sign as things stand. */
  tint(agent: number, palette: Palette): Rgb {
    const { run, isWork, lights } = this.world;
    const status = this.world.status[agent]!;
    const light = lights[agent];
    return status === Status.Down ? palette.bad : status === Status.Gone || light === 0 ? palette.faint
      : light !== undefined ? [(light >> 16) / 255, ((light >> 8) & 255) / 255, (light & 255) / 255]
      : !isWork ? palette.squads[this.shapes[agent]! % palette.squads.length]!
      : run.coordinates(agent) ? palette.faint
      : isOccupiedIn(status) || this.own[agent]! >= 0 ? this.ownTint(agent, palette) : palette.faint;
  }
}

/** The part of a name before its number: `van` of `van-2`. */
function stemOf(name: string): string {
  return name.replace(/[-_ ]?\d+$/, '');
}

/** Numbers the shapes of agents by squad, or by the stems of their names. */
function shapesOf(run: Playback, count: number): Uint8Array {
  const squads = run.column('squad');
  if (run.header.squads.length > 1 || run.header.agents.length === 0) {
    return Uint8Array.from({ length: count }, (_, agent) => squads[agent] ?? 0);
  }

  const roles = new Map<string, number>();
  const shapes = run.header.agents.map((name) => {
    const role = stemOf(name);
    roles.set(role, roles.get(role) ?? roles.size);
    return roles.get(role)!;
  });
  // Names that nearly all differ say nothing about roles.
  return roles.size > Math.min(count / 2, 8) ? new Uint8Array(count) : Uint8Array.from(shapes);
}
