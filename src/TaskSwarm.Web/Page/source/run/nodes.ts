/** Which node of a cluster had which agents. */

import { SAME_INSTANT } from './mechanics';
import type { Playback } from './playback';

export interface NodeAgents {
  node: string;
  count: number;
  /** Empty if the run has too many agents to list. */
  agents: number[];
}

/** It holds from a simulated second on, until the next one. */
export interface Placement {
  from: number;
  nodes: NodeAgents[];
}

export function placementsOf(run: Playback): Placement[] {
  return run.header.placements ?? [];
}

/** Undefined without a cluster, and before the first that was recorded. */
export function placementAt(run: Playback, time: number): Placement | undefined {
  return placementsOf(run).filter(({ from }) => from <= time + SAME_INSTANT).pop();
}

export function nodeOf(run: Playback, agent: number, time: number): string | undefined {
  return placementAt(run, time)?.nodes.find(({ agents }) => agents.includes(agent))?.node;
}
