import type { Playback } from '../run/playback';

/** A value of a scenario and the path by which `--set` names it. */
export interface Setting {
  path: string;
  value: string;
}

/** A list of a scenario whose entries became the run's tasks. */
export interface TaskList {
  path: string;
  entries: Record<string, unknown>[];
}

const MOST_SETTINGS = 20_000;

/** What a scenario is, and what all that has happened so far follows from: a fork cannot change it. */
const FIXED = new Set(['taskswarm', 'kind', 'name', 'description', 'seed']);

/** All single values of a scenario that can be changed, in its order. */
export function listSettings(document: unknown): Setting[] {
  const settings: Setting[] = [];
  const visit = (value: unknown, path: string) => {
    if (settings.length >= MOST_SETTINGS) {
      return;
    }

    if (Array.isArray(value) && value.some((item) => typeof item === 'object')) {
      value.forEach((item, index) => visit(item, `${path}[${index}]`));
    } else if (typeof value === 'object' && value !== null && !Array.isArray(value)) {
      for (const [name, item] of Object.entries(value)) {
        visit(item, path === '' ? name : `${path}.${name}`);
      }
    } else if (!FIXED.has(path)) {
      settings.push({ path, value: writeYaml(value) });
    }
  };
  visit(document, '');
  return settings;
}

/**
 * The lists that tasks can be added to. No kind of scenario is known here: the entries of such a list have the names of
 * the run's tasks, or names with which those begin (`chat` of `chat-17`); what others refer to, such as models, is
 * no task.
 */
export function findTaskLists(document: unknown, run: Playback): TaskList[] {
  const agents = new Set(run.header.agents);
  const tasks = run.header.tasks;
  const names = new Set(tasks);
  const lists: (TaskList & { share: number })[] = [];
  for (const [path, value] of Object.entries((document ?? {}) as Record<string, unknown>)) {
    if (!Array.isArray(value) || value.some((item) => typeof item !== 'object' || item === null)) {
      continue;
    }

    const entries = value as Record<string, unknown>[];
    const named = entries.map(({ name }) => name).filter((name): name is string => typeof name === 'string');
    const found = named.filter((name) => names.has(name) || tasks.some((task) => task.startsWith(name)));
    if (found.length > 0 && !named.some((name) => agents.has(name)) && !refersTo(document, path, new Set(found))) {
      lists.push({ path, entries, share: found.length / entries.length });
    }
  }

  return lists.sort((a, b) => b.share - a.share);
}

/** Whether something refers to an entry of a list, as `model: chat` does to `models`. */
function refersTo(value: unknown, list: string, names: ReadonlySet<string>): boolean {
  return typeof value === 'object' && value !== null && Object.entries(value).some(([key, item]) => (
    typeof item === 'string' ? list === `${key}s` && names.has(item) : refersTo(item, list, names)));
}

/** A value in YAML on one line. */
export function writeYaml(value: unknown): string {
  if (Array.isArray(value)) {
    return `[${value.map(writeYaml).join(', ')}]`;
  }

  if (typeof value === 'object' && value !== null) {
    return `{ ${Object.entries(value).map(([name, item]) => `${writeYaml(name)}: ${writeYaml(item)}`).join(', ')} }`;
  }

  if (typeof value !== 'string') {
    return String(value);
  }

  // Quoted is what YAML would read as something else, or what has a meaning within lists and maps.
  const isOther = /^([-+]?[\d.]+(e[-+]?\d+)?|true|false|null|yes|no|~)$|^- |\s$/i.test(value);
  return !isOther && /^[\w./+-][\w ./+*?%^-]*$/.test(value) ? value : JSON.stringify(value);
}

/** A name that no entry of a list has yet: `order-12` becomes `order-65`, `chat` becomes `chat-2`. */
export function freeName(name: string, taken: ReadonlySet<string>): string {
  const [, before, digits] = /^(.*?)(\d*)$/.exec(name)!;
  const stem = digits === '' ? `${before}-` : before;
  for (let number = Math.max(Number(digits) + 1, 2); ; number++) {
    const candidate = `${stem}${String(number).padStart(digits!.length, '0')}`;
    if (!taken.has(candidate)) {
      return candidate;
    }
  }
}

/** A length of time as scenarios write it, rounded so that it reads well: `20min`, `1.5s`. */
export function writeDuration(seconds: number): string {
  const units: [number, string][] = [[3600, 'h'], [60, 'min'], [1, 's'], [1e-3, 'ms'], [1e-6, 'us']];
  const [size, name] = units.find(([unit]) => seconds >= 1.5 * unit) ?? [1e-6, 'us'];
  const count = seconds / size;
  const step = count >= 30 ? 10 : count >= 10 ? 5 : 1;
  return `${Math.max(Math.round(count / step) * step, 1)}${name}`;
}

/** An instant as scenarios write it, exact to the microsecond. */
export function writeInstant(seconds: number): string {
  return `${Number(seconds.toFixed(6))}s`;
}
