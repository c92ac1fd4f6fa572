/** What the start page asks the program; the types are those of TaskSwarm.Web/Start. */

import { askJson, type RunEntry } from '../run/backend';
import type { Figure } from '../run/playback';
import type { Thumbnail } from './thumbnail';

export interface Scenario {
  name: string;
  description: string;
}

export interface Kind {
  name: string;
  description: string;
  scenarios: Scenario[];
}

export interface Slider {
  name: string;
  label: string;
  steps: { text: string }[];
  /** The index of the scenario's own value. */
  own: number;
}

/** What can be chosen for a run, with the scenario's own strategy and seed. */
export interface Choices {
  sliders: Slider[];
  strategies: { name: string; description: string }[];
  strategy: string;
  seed: string;
}

/** What was chosen; the rest is as in the scenario. */
export interface Choice {
  /** The texts of steps by the names of their sliders. */
  sliders?: Record<string, string>;
  strategy?: string;
  seed?: string;
}

/** How a run ended. */
export interface Outcome {
  /** What it did not achieve; empty if it did everything. */
  shortfall: string;
  /** The number of tasks that are not done. */
  undone: number;
  figures: (Pick<Figure, 'label' | 'role' | 'unit' | 'better'> & { value: number })[];
}

export const program = {
  kinds: () => askJson<Kind[]>('api/scenarios'),
  thumbnails: () => askJson<Record<string, Thumbnail>>('thumbnails.json'),
  choices: (scenario: string) => askJson<Choices>(`api/scenarios/${scenario}/choices`),
  command: (scenario: string, choice: Choice) =>
    askJson<{ command: string }>(`api/scenarios/${scenario}/command`, choice),
  run: (scenario: string, choice: Choice) => askJson<{ id: string }>(`api/scenarios/${scenario}/runs`, choice),
  /** Newest first. */
  runs: () => askJson<RunEntry[]>('api/runs'),
  outcome: (run: string) => askJson<Outcome>(`api/runs/${run}/outcome`),
};

/** The address of the page that plays a run. */
export function addressOf(run: string): string {
  return `run#run=${run}`;
}
