import { create } from '../common/dom';
import { freeName, writeDuration, writeInstant, writeYaml, type Setting, type TaskList } from './document';

/** What the fields of changes offer. */
export interface Choices {
  agentCount: number;
  /** The agent that the user is looking at. */
  agent: string;
  /** Whether an agent is down at an instant. */
  isDown(agent: string, at: number): boolean;
  /** A length of time that suits the run, in seconds. */
  span: number;
  settings: Setting[];
  tasks: TaskList[];
  taskNames: ReadonlySet<string>;
  /** The task that the user is looking at. */
  task: string | null;
  strategies: string[];
}

/** A change that a fork makes: its fields, what it does in words, and the `--set` values that do it. */
export interface Change {
  readonly title: string;
  readonly element: HTMLElement;
  summary(): string;
  /** Values as after `--set`; throws a FieldError if a field is not filled in. */
  lines(at: number): string[];
}

export class FieldError extends Error {}

type Make = (choices: Choices) => Change;

/** The changes that the dialog offers, in its order. */
export const CHANGES: { title: string; make: Make; isPossible: (choices: Choices) => boolean }[] = [
  { title: 'Crash', make: crash, isPossible: ({ agentCount }) => agentCount > 0 },
  { title: 'Cut link', make: cut, isPossible: ({ agentCount }) => agentCount > 1 },
  { title: 'Slow down', make: slow, isPossible: ({ agentCount }) => agentCount > 0 },
  { title: 'Add work', make: addTasks, isPossible: ({ tasks }) => tasks.length > 0 },
  { title: 'Strategy', make: strategy, isPossible: ({ strategies }) => strategies.length > 1 },
  { title: 'Setting', make: setting, isPossible: ({ settings }) => settings.length > 0 },
];

function crash(choices: Choices): Change {
  const agent = agentField(choices, 'Agent that crashes');
  const time = textField('For how long', writeDuration(choices.span));
  const forGood = create('input', { type: 'checkbox', change: () => (time.disabled = forGood.checked) });
  return {
    title: 'Crash',
    element: fields(agent, 'for', time, create('label', {}, forGood, ' for good')),
    summary: () => `${agent.value} crashes ${forGood.checked ? 'for good' : `for ${time.value}`}`,
    lines: (at) => [fault(at, `crash: ${writeYaml(working(agent, choices, at))}, ${
      forGood.checked ? 'permanent: true' : `repair: ${filled(time)}`}`)],
  };
}

function cut(choices: Choices): Change {
  const first = agentField(choices, 'Agent on one side');
  const second = textField('Agent on the other side; empty: everyone', '', 'everyone');
  second.setAttribute('list', 'agent-names');
  const time = textField('For how long', writeDuration(choices.span));
  return {
    title: 'Cut link',
    element: fields('between', first, 'and', second, 'for', time),
    summary: () => `nothing passes between ${first.value} and ${second.value || 'everyone'} for ${time.value}`,
    lines: (at) => [fault(at, `cut: { between: [${writeYaml(filled(first))}]${
      second.value.trim() === '' ? '' : `, and: [${writeYaml(second.value.trim())}]`} }, for: ${filled(time)}`)],
  };
}

function slow(choices: Choices): Change {
  const agent = agentField(choices, 'Agent that slows down');
  const speed = textField('Share of its speed', '50%');
  const time = textField('For how long', writeDuration(choices.span));
  const factor = () => (speed.value.trim().endsWith('%') ? Number.parseFloat(speed.value) / 100 : Number(speed.value));
  return {
    title: 'Slow down',
    element: fields(agent, 'to', speed, 'of its speed for', time),
    summary: () => `${agent.value} goes at ${speed.value} of its speed for ${time.value}`,
    lines: (at) => {
      if (!(factor() > 0)) {
        throw new FieldError('Write a share of the speed, such as 50%.');
      }

      const name = writeYaml(working(agent, choices, at));
      const share = Number(factor().toFixed(6));
      return [fault(at, `slow: ${name}, factor: ${share}, for: ${filled(time)}`)];
    },
  };
}

/** Copies of an entry of the scenario's own list of tasks, to be edited. */
function addTasks(choices: Choices): Change {
  const options = choices.tasks.flatMap((list) => list.entries.map((entry) => ({ list, entry })));
  const prefix = ({ path }: TaskList) => (choices.tasks.length > 1 ? `${path}: ` : '');
  const like = create('select', { 'aria-label': 'Task to copy' }, ...options.map(({ list, entry }, index) => create(
    'option', { value: index }, prefix(list) + String(entry['name']))));
  const count = create('input', { type: 'number', min: 1, max: 100, value: 1, 'aria-label': 'Number of tasks' });
  const text = create('textarea', { rows: 5, spellcheck: 'false', 'aria-label': 'The new task' });
  const chosen = () => options[Number(like.value)]!;
  const copy = () => {
    const { entry } = chosen();
    const name = typeof entry['name'] === 'string' ? { name: freeName(entry['name'], choices.taskNames) } : {};
    text.value = writeYaml({ ...entry, ...name, ...('count' in entry ? { count: 1 } : {}) });
  };
  const selected = options.findIndex(({ entry }) => entry['name'] === choices.task);
  like.value = String(Math.max(selected, 0));
  like.addEventListener('change', copy);
  copy();
  return {
    title: 'Add work',
    element: fields(count, 'like', like, text),
    summary: () => `${count.value} more in ${chosen().list.path}, like ${String(chosen().entry['name'])}`,
    lines: () => {
      const number = Math.min(Math.max(Math.floor(Number(count.value)), 1), 100);
      const first = filled(text);
      const taken = new Set(choices.taskNames);
      const name = /\bname: ("[^"]*"|[^,{}]+?)(?=\s*[,}])/.exec(first);
      return Array.from({ length: number }, (_, index) => {
        const own = name?.[1] === undefined ? '' : name[1].replaceAll('"', '');
        const next = index === 0 || own === '' ? own : freeName(own, taken);
        taken.add(next);
        return `${chosen().list.path}[]=${name === null ? first : first.replace(name[0], `name: ${writeYaml(next)}`)}`;
      });
    },
  };
}

function strategy({ strategies, settings }: Choices): Change {
  const present = settings.find(({ path }) => path === 'allocation.strategy')?.value;
  const select = create('select', { 'aria-label': 'Strategy' }, ...strategies.map((name) => create(
    'option', { value: name, disabled: name === present }, name === present ? `${name} (now)` : name)));
  select.value = strategies.find((name) => name !== present) ?? '';
  return {
    title: 'Strategy',
    element: fields('allocate by', select),
    summary: () => `tasks are allocated by ${select.value}${present === undefined ? '' : ` instead of ${present}`}`,
    lines: () => [`allocation.strategy=${select.value}`],
  };
}

/** Any value of the scenario, found by its path. */
function setting({ settings }: Choices): Change {
  const path = textField('Setting', '', 'search, such as network.loss');
  path.classList.add('wide');
  path.type = 'search';
  const value = textField('New value', '', 'new value');
  const now = create('span', { class: 'faint' });
  const found = create('ul', { class: 'found', 'aria-label': 'Settings' });
  const show = () => {
    const words = path.value.toLowerCase().split(/\s+/);
    const known = settings.find((candidate) => candidate.path === path.value);
    now.textContent = known === undefined ? '' : `now ${known.value}`;
    const matches = known !== undefined ? [] : settings
      .filter((candidate) => words.every((word) => `${candidate.path} ${candidate.value}`.toLowerCase().includes(word)))
      .sort((a, b) => depth(a.path) - depth(b.path));
    found.replaceChildren(...matches.slice(0, 8).map((match) => create('li', {}, create('button', {
      type: 'button', class: 'link', click: () => {
        path.value = match.path;
        value.value = match.value;
        show();
        value.select();
        value.focus();
      },
    }, match.path, ' ', create('span', { class: 'value' }, match.value)))));
  };
  path.addEventListener('input', show);
  show();
  return {
    title: 'Setting',
    element: fields(path, found, '=', value, now),
    summary: () => (path.value === '' ? 'a setting changes' : `${path.value} becomes ${value.value || '…'}`),
    lines: () => [`${filled(path)}=${filled(value)}`],
  };
}

function fault(at: number, text: string): string {
  return `faults[]={ at: ${writeInstant(at)}, ${text} }`;
}

function agentField({ agent }: Choices, label: string): HTMLInputElement {
  const field = textField(label, agent);
  field.setAttribute('list', 'agent-names');
  field.dataset['agent'] = '';
  return field;
}

function textField(label: string, value: string, placeholder = ''): HTMLInputElement {
  return create('input', {
    type: 'text', value, placeholder, 'aria-label': label, spellcheck: 'false', autocomplete: 'off',
  });
}

function filled(field: HTMLInputElement | HTMLTextAreaElement): string {
  const value = field.value.trim();
  if (value === '') {
    throw new FieldError(`Fill in: ${field.ariaLabel ?? 'this field'}.`);
  }

  return value;
}

/** A fault of an agent that is down would change nothing. */
function working(field: HTMLInputElement, choices: Choices, at: number): string {
  const name = filled(field);
  if (choices.isDown(name, at)) {
    throw new FieldError(`${name} is already down then. Choose another agent or an earlier time.`);
  }

  return name;
}

function fields(...parts: (Node | string)[]): HTMLElement {
  return create('div', { class: 'fields' }, ...parts.map(
    (part) => (typeof part === 'string' ? create('span', {}, part) : part)));
}

function depth(path: string): number {
  return path.split(/[.[]/).length;
}

/** The command that makes the same fork in a terminal. */
export function commandOf(run: string, at: number, set: string[]): string {
  const quote = (text: string) => (/^[\w.=/%:-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`);
  const options = [`--at ${writeInstant(at)}`, ...set.map((line) => `--set ${quote(line)}`)];
  return [`taskswarm fork ${run}`, ...options].join(' \\\n  ');
}
