import { build } from 'esbuild';

/** What some files of source/ export, given their paths without an ending. */
export async function importSources(...names) {
  const { outputFiles: [bundle] } = await build({
    stdin: { contents: names.map((name) => `export * from './source/${name}';`).join('\n'), resolveDir: '.' },
    bundle: true,
    format: 'esm',
    write: false,
  });
  return import(`data:text/javascript;base64,${Buffer.from(bundle.contents).toString('base64')}`);
}
