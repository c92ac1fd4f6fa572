/** Cuts, leaders, supervisors and messages. Agents are numbers, times are seconds, and an end of null is never. */

import { isUpIn, type Playback } from './playback';
import { listedAgents } from './subjects';

export interface Cut {
  from: number;
  until: number | null;
  side: number[];
  /** Null for all others. */
  others: number[] | null;
  isOneWay: boolean;
}

export interface Lead {
  role: number;
  holder: number;
  term: number;
  from: number;
  until: number | null;
  isInterim: boolean;
  /** What it leads, if that is not the swarm: `the formation`. Its role is then its holder. */
  of?: string | null;
}

export type Directive = 'restart' | 'stop' | 'escalate';

/** With a decider, the user's code chooses the directive for each failure. */
export type Policy = Directive | 'restartThenEscalate' | 'decider';

export interface Crash {
  agent: number;
  at: number;
  until: number | null;
  directive: Directive;
  cause: string;
  /** Who has ended the outage of a leader by taking over its role. */
  successor: number | null;
}

export interface Mechanics {
  cuts: Cut[];
  leads: Lead[];
  /** In the order of the header's names. A policy that was not stored is null. */
  squads: { parent: string | null; directive: Policy | null; onEscalation: Policy | null }[];
  crashes: Crash[];
}

/** A message, or with one agent as both ends something that happens to it. */
export interface SequenceLine {
  at: number;
  from: number;
  to: number;
  text: string;
  kind: 'message' | 'award' | 'lost' | 'timeout' | 'note';
  received?: number | null;
}

export interface Sequence {
  from: number;
  until: number | null;
  lines: SequenceLine[];
  folded: number;
  foldedLost: number;
}

export interface Contact {
  agent: number;
  heard: number | null;
  isSuspected: boolean;
}

export interface TaskBelief {
  task: string;
  holder: number;
  isDone: boolean;
  /** Who truly holds it, and who has done it. */
  holders: number[];
  doneBy: number[];
  isWrong: boolean;
}

/** The network at an instant, and what one agent believes then. */
export interface Instant {
  since: number;
  /** With brief texts, and the names of the tasks that they are about. */
  flying: (SequenceLine & { tasks: string[] })[];
  /** Whom each agent follows; -1 for nobody. */
  leaders: number[];
  contacts: Contact[];
  tasks: TaskBelief[];
}

/** Simulated time has microseconds; this makes up for the rounding of seconds. */
export const SAME_INSTANT = 1e-7;

const NONE: Mechanics = { cuts: [], leads: [], squads: [], crashes: [] };

export function mechanicsOf(run: Playback): Mechanics {
  return run.header.mechanics ?? NONE;
}

function holdsAt({ from, until }: Cut | Lead, time: number): boolean {
  return from <= time + SAME_INSTANT && time < (until ?? Infinity);
}

export function cutsAt(run: Playback, time: number): Cut[] {
  return mechanicsOf(run).cuts.filter((cut) => holdsAt(cut, time));
}

export function isUp(run: Playback, agent: number, time: number): boolean {
  return isUpIn(run.statusAt(agent, time).status);
}

/** Who leads, and is up. */
export function leadsAt(run: Playback, time: number): Lead[] {
  return mechanicsOf(run).leads
    .filter((lead) => holdsAt(lead, time) && isUp(run, lead.isInterim ? lead.holder : lead.role, time));
}

/** The agent on whose machine another runs: the holder of a role, and else that agent itself. */
export function machineOf(run: Playback, agent: number, time: number): number {
  const own = mechanicsOf(run).leads.find((lead) => lead.role === agent && !lead.isInterim && !lead.of
    && holdsAt(lead, time));
  return own?.holder ?? agent;
}

export function othersOf(run: Playback, { side, others }: Cut): number[] {
  const inside = new Set(side);
  return others ?? listedAgents(run).filter((agent) => !inside.has(agent));
}

export function isWrongAbout(run: Playback, { agent, isSuspected }: Contact, time: number): boolean {
  return machineOf(run, agent, time) === agent && isSuspected === isUp(run, agent, time);
}
