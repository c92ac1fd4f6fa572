// Bundles the page into built/, which is committed, so that building TaskSwarm needs no Node.js.
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { context } from 'esbuild';

// PageTests compares this hash with the sources: whoever changes them has to build again.
const filesIn = (folder) => readdirSync(folder, { recursive: true })
  .map((name) => `${folder}/${name.replaceAll('\\', '/')}`).filter((path) => statSync(path).isFile()).sort();
const inputs = ['package-lock.json', ...filesIn('styles'), ...filesIn('source')];
const hash = createHash('sha256');
for (const name of inputs) {
  hash.update(readFileSync(name));
}

const licence = (library) => `${library}\n${readFileSync(`node_modules/${library}/LICENSE`, 'utf8').trim()}`;

const common = {
  outdir: 'built', bundle: true, minify: true, format: 'iife', target: 'es2022', legalComments: 'none',
  logLevel: 'info',
};
const bundles = [
  {
    entryPoints: { page: 'source/main.ts', styles: 'styles/all.css' },
    // Reports contain the bundle, so it carries the licences of its libraries.
    banner: { js: `/* sources ${hash.digest('hex')}\n\n${licence('three')}\n\n${licence('uplot')} */` },
  },
  // The start page has files of its own, which reports do without.
  {
    entryPoints: { start: 'source/start.ts', gallery: 'styles/gallery.css' },
    banner: { js: `/* ${licence('three')} */` },
  },
];
for (const bundle of bundles) {
  const build = await context({ ...common, ...bundle });
  if (process.argv.includes('--watch')) {
    await build.watch();
  } else {
    await build.rebuild();
    await build.dispose();
  }
}
