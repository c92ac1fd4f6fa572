// Makes the pictures of the page in docs/images: npm run pictures. Needs the built program, Chromium and ffmpeg.
import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright-core';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const PROGRAM = join(ROOT, 'src/TaskSwarm.Cli/bin/Release/net10.0/TaskSwarm.Cli.dll');
const LAPTOP = { width: 1280, height: 800 };
const FRAMES = 72;

const folder = mkdtempSync(join(tmpdir(), 'taskswarm-pictures-'));
const store = ['--store', join(folder, 'runs.db')];
const image = (name) => join(ROOT, 'docs/images', name);
const ffmpeg = (...words) => execFileSync('ffmpeg', ['-y', '-loglevel', 'error', ...words]);

/** Makes a run or a fork, and gives its id. */
function make(...words) {
  return JSON.parse(execFileSync('dotnet', [PROGRAM, ...words, ...store, '--format', 'json'])).run;
}

const couriers = make('run', 'city-couriers');
const fork = make('fork', couriers, '--at', '3h', '--set', 'faults[]={ at: 3h, crash: van-2, repair: 3h }');

/** File, address after `#` or null for the start page, and the screen if it is no laptop. */
const PICTURES = [
  ['start.png', null],
  ['what-if.png', `run=${couriers}&with=${fork}&t=16200&panel=difference`],
  ['logistics.png', `run=${couriers}&t=6000&task=order-12`],
  ['traffic.png', `run=${make('run', 'ambulance')}&t=600`],
  ['formation-flight.png', `run=${make('run', 'v-formation')}&t=46&panel=curves`],
  ['phone.png', `run=${couriers}&t=9000`, { width: 390, height: 844 }],
];

const server = spawn('dotnet', [PROGRAM, 'view', '--no-browser', ...store]);
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  args: ['--use-angle=swiftshader', '--enable-unsafe-swiftshader', '--disable-background-networking'],
});
try {
  const address = await new Promise((found, failed) => {
    const look = (text) => /http:\S+/.test(text) && found(/http:\S+/.exec(text)[0]);
    server.stdout.on('data', look);
    server.stderr.on('data', look);
    server.on('exit', () => failed(new Error('taskswarm view has ended')));
  });
  const open = async (hash, viewport = LAPTOP) => {
    const page = await browser.newPage({ viewport, reducedMotion: 'reduce' });
    await page.goto(hash === null ? address : `${address}run#${hash}`);
    await page.waitForFunction((isRun) => !isRun || window.taskswarm?.frames > 1, hash !== null);
    await page.waitForLoadState('networkidle');
    return page;
  };
  for (const [name, hash, viewport] of PICTURES) {
    const page = await open(hash, viewport);
    await page.screenshot({ path: join(folder, name) });
    await page.close();
    ffmpeg('-i', join(folder, name), '-vf', 'split[a][b];[a]palettegen[p];[b][p]paletteuse=dither=none', image(name));
  }

  const page = await open(`run=${couriers}`);
  for (let frame = 0; frame <= FRAMES; frame++) {
    await page.evaluate((share) => taskswarm.session.seek(share * taskswarm.session.end), frame / FRAMES);
    await page.screenshot({ path: join(folder, `frame-${frame}.png`) });
  }

  ffmpeg(
    '-framerate', '6', '-i', join(folder, 'frame-%d.png'), '-final_delay', '300', '-vf',
    'split[a][b];[a]palettegen=max_colors=96[p];[b][p]paletteuse=dither=none:diff_mode=rectangle',
    image('watching.gif'));
} finally {
  await browser.close();
  server.kill();
  rmSync(folder, { recursive: true, force: true });
}
