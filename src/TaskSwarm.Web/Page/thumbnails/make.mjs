// Makes thumbnails.json from real runs of the start page's scenarios, by the program as it is built in Release:
//   npm run thumbnails                    all of them
//   npm run thumbnails -- NAME...         some, beside those that the file has
//   npm run thumbnails -- --store FILE    keeps the runs there, and takes those that it has instead of making them
import { execFile, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { parseArgs, promisify } from 'node:util';
import { importSources } from '../tests/sources.mjs';
import { thumbnailOf } from './excerpt.mjs';

const FILE = 'thumbnails.json';

/** Long trainings and searches are cut short. fedavg-mnist needs its data: taskswarm data get mnist. */
const SHORTER = {
  'changing-load': ['--duration', '10min'],
  'fedavg-mnist': ['--duration', '1s'],
  'learning': ['--set', 'learning.episodes=300'],
};

/** The seconds to show, and the one to stand still at, where the usual choice misses what a scenario is known by. */
const PARTS = {
  'consensus-ring': { to: 25, still: 22 },
  'grid-to-circle': { still: 14 },
  'split-and-join': { to: 110, still: 45 },
  'word-show': { still: 22 },
};

const { values: options, positionals: wanted } = parseArgs({
  allowPositionals: true,
  options: {
    store: { type: 'string' },
    program: { type: 'string', default: '../../TaskSwarm.Cli/bin/Release/net11.0/TaskSwarm.Cli.dll' },
  },
});

const { Playback } = await importSources('run/playback');

/** The address of a program that serves the page, once it has told it. */
async function addressOf(server) {
  const said = [];
  for await (const line of createInterface({ input: server.stderr })) {
    said.push(line);
    if (line.includes('http://')) {
      return line.slice(line.indexOf('http://'));
    }
  }

  throw new Error(said.join('\n'));
}

async function playbackOf(name, address, store) {
  const find = async () => (await (await fetch(`${address}api/runs`)).json()).find((run) => run.name === name);
  if (await find() === undefined) {
    // The server closes idle connections after seconds. A blocked event loop would miss that, and reuse a closed one.
    await promisify(execFile)('dotnet', [options.program, 'run', name, ...SHORTER[name] ?? [], '--store', store]);
  }

  // The program thins out paths for a small screen.
  const file = await fetch(`${address}api/runs/${(await find()).id}/playback?width=100&height=100`);
  return Playback.decode(await file.arrayBuffer());
}

const thumbnails = existsSync(FILE) ? JSON.parse(readFileSync(FILE, 'utf8')) : {};
const folder = mkdtempSync(join(tmpdir(), 'taskswarm-thumbnails-'));
const store = options.store ?? join(folder, 'runs.db');
const server = spawn('dotnet', [options.program, 'view', '--no-browser', '--store', store]);
let names;
try {
  const address = await addressOf(server);
  const kinds = await (await fetch(`${address}api/scenarios`)).json();
  names = kinds.flatMap((kind) => kind.scenarios).map((scenario) => scenario.name).sort();
  for (const name of wanted.length > 0 ? wanted : names) {
    thumbnails[name] = thumbnailOf(await playbackOf(name, address, store), PARTS[name]);
    console.log(`${name}: ${JSON.stringify(thumbnails[name]).length} bytes`);
  }
} finally {
  server.kill();
  rmSync(folder, { recursive: true });
}

// A line for each, so that a change shows which ones it concerns.
const lines = names.filter((name) => name in thumbnails).map((name) => `"${name}":${JSON.stringify(thumbnails[name])}`);
writeFileSync(FILE, `{\n${lines.join(',\n')}\n}\n`);
