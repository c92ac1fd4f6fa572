// Makes the pictures of the page in docs/images: npm run pictures. Needs the built program, Chromium and ffmpeg.
import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright-core';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const PROGRAM = join(ROOT, 'src/TaskSwarm.Cli/bin/Release/net11.0/TaskSwarm.Cli.dll');
const LAPTOP = { width: 1280, height: 800 };
const FRAMES = 72;
const TABLES = Object.entries({
  'orders.csv': 'order,lat,lon,weight,service\nbakery,48.16,11.55,30,5\nschool,48.15,11.58,70,10\n',
  'vans.csv': 'vehicle,lat,lon,shift,max_kg\nvan,48.15,11.55,08:00-17:00,100\n',
}).map(([name, text]) => ({ name, mimeType: 'text/csv', buffer: Buffer.from(text) }));

/** Names of files after `--` restrict it to these. */
const isWanted = (name) => process.argv.length < 3 || process.argv.includes(name);
const folder = mkdtempSync(join(tmpdir(), 'taskswarm-pictures-'));
const store = ['--store', join(folder, 'runs.db')];
const image = (name) => join(ROOT, 'docs/images', name);
const ffmpeg = (...words) => execFileSync('ffmpeg', ['-y', '-loglevel', 'error', ...words]);

/** Makes a run or a fork, and gives its id. */
function make(...words) {
  return JSON.parse(execFileSync('dotnet', [PROGRAM, ...words, ...store, '--format', 'json'])).run;
}

const ridge = join(folder, 'ridge.yaml');
writeFileSync(ridge, /^# ridge.yaml[^`]*/m.exec(readFileSync(join(ROOT, 'docs/experiments/leaders.md'), 'utf8'))[0]);
const couriers = make('run', 'city-couriers');
const halls = make('run', 'two-halls');
const vee = make('run', 'v-formation');
const fork = make('fork', couriers, '--at', '3h', '--set', 'faults[]={ at: 3h, crash: van-2, repair: 3h }');

/** File, address after `#` or null for the start page, the screen if it is no laptop, and files to drop. */
const PICTURES = [
  ['start.png', null],
  ['drop.png', null, LAPTOP, TABLES],
  ['messages.png', `run=${make('run', ridge)}&t=50.01&task=repair-2&panel=messages`],
  ['bids.png', `run=${halls}&t=200.1&task=north-10&panel=supervisors`],
  ['what-if.png', `run=${couriers}&with=${fork}&t=16200&panel=difference`],
  ['logistics.png', `run=${couriers}&t=6000&task=order-12`],
  ['traffic.png', `run=${make('run', 'ambulance')}&t=600`],
  ['formation-flight.png', `run=${vee}&t=46&panel=curves`],
  ['phone.png', `run=${couriers}&t=9000`, { width: 390, height: 844 }],
];

/** File, run, its first and last second (the end for null), and the part of the screen if not all of it. */
const ANIMATIONS = [
  ['watching.gif', couriers, 0, null],
  ['formation.gif', vee, 39, 57, { x: 0, y: 110, width: 958, height: 400 }],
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
  for (const [name, hash, viewport, files] of PICTURES.filter(([one]) => isWanted(one))) {
    const page = await open(hash, viewport);
    await page.waitForFunction(() => !/Simulating|Comparing the two|Reading the history/.test(document.body.innerText));
    if (files !== undefined) {
      await page.locator('[type=file]').setInputFiles(files);
      await page.locator('#own footer').waitFor();
    }

    await page.screenshot({ path: join(folder, name) });
    await page.close();
    ffmpeg('-i', join(folder, name), '-vf', 'split[a][b];[a]palettegen[p];[b][p]paletteuse=dither=none', image(name));
  }

  for (const [name, run, from, until, clip] of ANIMATIONS.filter(([one]) => isWanted(one))) {
    const page = await open(`run=${run}`);
    const to = until ?? await page.evaluate(() => taskswarm.session.end);
    for (let frame = 0; frame <= FRAMES; frame++) {
      await page.evaluate((at) => taskswarm.session.seek(at), from + (to - from) * frame / FRAMES);
      await page.screenshot({ path: join(folder, `frame-${frame}.png`), clip });
    }

    await page.close();
    ffmpeg(
      '-framerate', '6', '-i', join(folder, 'frame-%d.png'), '-final_delay', '300', '-vf',
      'split[a][b];[a]palettegen=max_colors=96[p];[b][p]paletteuse=dither=none:diff_mode=rectangle',
      image(name));
  }
} finally {
  await browser.close();
  server.kill();
  rmSync(folder, { recursive: true, force: true });
}
