import type { Call } from './calls';
import { lastUpTo, Playback } from './playback';

/** A run in the list of the store. */
export interface RunEntry {
  id: string;
  name: string;
  kind: string;
  strategy: string;
  seed: string;
  state: string;
  /** Start in real time, ISO 8601. */
  started: string;
}

/** The history of an agent or a task, as `taskswarm explain` tells it. */
export interface Story {
  subject: string;
  lines: { at: number; kind: string; agent: string | null; text: string }[];
  /** `done`, `late`, `not-done`, `unknown` or `agent`. */
  outcome: string;
  conclusion: string;
  /** Where the time of a late task went, the longest part first. */
  parts?: { use: string; seconds: number }[];
  tree?: TaskTree | null;
  /** The calls for a task, by time. */
  calls?: Call[];
  job?: Job | null;
}

/** The job of which a task is a step. Times are seconds of the run. */
export interface Job {
  outcome: string;
  from: number;
  until: number;
  /** Its critical path by `queueing`, `computing`, `tools` and `lost`. */
  parts: { use: string; label: string; seconds: number }[];
  spans: {
    name: string; step: string; remark: string; intervals: { use: string; from: number; until: number }[];
    critical?: [from: number, until: number] | null;
  }[];
  leftOut: number;
}

/** A task and its parts, each behind its parent. A line without a task counts the parts that are left out. */
export interface TaskTree {
  parent?: string | null;
  lines: { depth: number; task?: string | null; state: string; values: string }[];
}

/** How two runs differ, as `taskswarm diff` tells it. */
export interface Difference {
  /** Set if two versions of the program have made the runs; `command` repeats the earlier one. */
  versionWarning?: { message: string; command: string } | null;
  /** The first event that differs; null if none does. */
  event: {
    at: number; agent: string;
    /** The name and fields of each run's event; null for a run that has none. */
    first: string | null; second: string | null;
    firstSentence: string | null; secondSentence: string | null;
    areCrashes: [first: boolean, second: boolean];
  } | null;
  /** `better` says which direction is an improvement, if the program knows it. */
  metrics: {
    name: string; label: string; unit: string; first: number | null; second: number | null;
    better?: 'lower' | 'higher' | null; isOfAgent: boolean;
  }[];
}

/** A committed event as text. */
export interface EventLine {
  at: number;
  agent: string;
  text: string;
}

/** An answer that is no success, with messages for the user. */
export class BackendError extends Error {
  constructor(readonly messages: string[], readonly isGone = false) {
    super(messages.join('\n'));
  }
}

/** Where the page gets runs from: the program that opened it, or the file itself. */
export interface Backend {
  /** The runs to show at first: one, or two beside each other. */
  readonly initial: string[];

  /** Whether runs can be forked and others opened. */
  readonly isServer: boolean;

  runs(): Promise<RunEntry[]>;

  /** A run so far; null if it has not gone on since `known`, the last one received. */
  playback(run: string, known: Playback | null): Promise<Playback | null>;

  /** The next committed events after a time, or the last ones before it if `count` is negative. */
  events(run: string, after: number, count: number): Promise<EventLine[]>;

  story(run: string, kind: 'agent' | 'task', name: string): Promise<Story>;

  difference(first: string, second: string): Promise<Difference>;

  /** The run's scenario, for the paths that a fork can change. */
  scenario(run: string): Promise<{ document: unknown; strategies: string[] }>;

  /** The file that plays one or two runs from disk. */
  report(runs: string[]): Promise<Blob>;

  /** Forks a run with changes such as `network.loss=1%` or `faults[]={ at: 2h, crash: van-2 }`; gives the new id. */
  fork(run: string, at: number, set: string[]): Promise<string>;
}

/** Asks the program that opened the page; with a body by POST. Addresses are relative, to keep the page's token. */
export async function ask(address: string, body?: object): Promise<Response> {
  let response: Response;
  try {
    response = await fetch(address, body && {
      method: 'POST',
      headers: { 'content-type': body instanceof Blob ? 'application/octet-stream' : 'application/json' },
      body: body instanceof Blob ? body : JSON.stringify(body),
    });
  } catch {
    throw new BackendError(['The program that opened this page has ended.'], true);
  }

  if (!response.ok) {
    const refusal = await response.json().catch(() => null) as { messages?: string[] } | null;
    throw new BackendError(refusal?.messages ?? [`The program answered ${response.status}.`]);
  }

  return response;
}

export async function askJson<T>(address: string, body?: object): Promise<T> {
  return (await ask(address, body)).json() as Promise<T>;
}

/** Runs that the program that opened the page reads from its store. */
export class ServerBackend implements Backend {
  readonly isServer = true;

  constructor(readonly initial: string[]) {}

  runs(): Promise<RunEntry[]> {
    return askJson('api/runs');
  }

  async playback(run: string, known: Playback | null): Promise<Playback | null> {
    const { innerWidth: width, innerHeight: height } = window;
    const after = known === null ? '' : `&after=${known.header.end}-${known.header.run.state}`;
    const response = await ask(`api/runs/${run}/playback?width=${width}&height=${height}${after}`);
    return response.status === 204 ? null : Playback.decode(await response.arrayBuffer());
  }

  events(run: string, after: number, count: number): Promise<EventLine[]> {
    return askJson(`api/runs/${run}/events?after=${after}&count=${count}`);
  }

  story(run: string, kind: 'agent' | 'task', name: string): Promise<Story> {
    return askJson(`api/runs/${run}/story?${kind}=${encodeURIComponent(name)}`);
  }

  difference(first: string, second: string): Promise<Difference> {
    return askJson(`api/runs/${first}/difference?to=${second}`);
  }

  scenario(run: string): Promise<{ document: unknown; strategies: string[] }> {
    return askJson(`api/runs/${run}/scenario`);
  }

  async report([run, other]: string[]): Promise<Blob> {
    return (await ask(`api/runs/${run}/report${other === undefined ? '' : `?with=${other}`}`)).blob();
  }

  async fork(run: string, at: number, set: string[]): Promise<string> {
    return (await askJson<{ id: string }>(`api/runs/${run}/forks`, { at, set })).id;
  }
}

/** What the file of `taskswarm report` contains. */
interface ReportData {
  runs: string[];
  /** For each run its playback (gzip, base64) and stories by `agent:NAME` and `task:NAME`. */
  files: Record<string, { playback: string; stories: Record<string, Story> }>;
  difference: Difference | null;
}

/** Runs that are in the page itself, opened from disk. */
export class FileBackend implements Backend {
  readonly isServer = false;
  readonly initial: string[];
  private readonly playbacks = new Map<string, Promise<Playback>>();

  constructor(private readonly data: ReportData) {
    this.initial = data.runs;
  }

  async runs(): Promise<RunEntry[]> {
    const runs = await Promise.all(this.data.runs.map((id) => this.load(id)));
    return runs.map(({ header: { run } }) => ({ ...run, started: '' }));
  }

  playback(run: string, known: Playback | null): Promise<Playback | null> {
    return known === null ? this.load(run) : Promise.resolve(null);
  }

  /** The file has no log, only the moments that stand on the bar of time. */
  async events(run: string, after: number, count: number): Promise<EventLine[]> {
    const playback = await this.load(run);
    const { header } = playback;
    const times = playback.column<Uint32Array>('moment.time');
    const last = lastUpTo(times, 0, times.length, after / header.tick);
    const first = count > 0 ? last + 1 : Math.max(last + 1 + count, 0);
    return Array.from({ length: Math.min(Math.abs(count), times.length - first) }, (_, index) => ({
      at: playback.seconds(times[first + index]!),
      agent: header.agents[playback.column<Int32Array>('moment.agent')[first + index]!] ?? '',
      text: [
        header.momentKinds[playback.column('moment.kind')[first + index]!],
        header.tasks[playback.column<Int32Array>('moment.task')[first + index]!],
        header.texts[playback.column('moment.text')[first + index]!],
      ].filter(Boolean).join('  '),
    }));
  }

  async story(run: string, kind: 'agent' | 'task', name: string): Promise<Story> {
    const story = this.data.files[run]?.stories[`${kind}:${name}`];
    if (story === undefined) {
      throw new BackendError([`This file has no history of ${name}: it keeps those of what went wrong first.`]);
    }

    return story;
  }

  async difference(): Promise<Difference> {
    if (this.data.difference === null) {
      throw new BackendError(['This file has no comparison of these runs.']);
    }

    return this.data.difference;
  }

  async scenario(): Promise<never> {
    throw new BackendError(['This file does not contain the scenario.']);
  }

  async report(): Promise<never> {
    throw new BackendError(['This file is the report.']);
  }

  async fork(): Promise<never> {
    throw new BackendError(['A file cannot continue a run. Open the run with "taskswarm view".']);
  }

  private load(run: string): Promise<Playback> {
    let loading = this.playbacks.get(run);
    if (loading === undefined) {
      loading = this.decode(run);
      this.playbacks.set(run, loading);
    }

    return loading;
  }

  private async decode(run: string): Promise<Playback> {
    const file = this.data.files[run];
    if (file === undefined) {
      throw new BackendError([`This file does not contain run ${run}.`]);
    }

    return Playback.unpack(file.playback);
  }
}

/** The backend that the page's data block names. */
export function openBackend(): Backend {
  const data = JSON.parse(document.getElementById('taskswarm')?.textContent ?? '{}') as
    { mode: 'server'; runs: string[] } | ({ mode: 'file' } & ReportData);
  return data.mode === 'file' ? new FileBackend(data) : new ServerBackend(data.runs ?? []);
}
