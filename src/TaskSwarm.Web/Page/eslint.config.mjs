// npm run lint. typescript-eslint needs the compiler API that TypeScript 7 lacks, so package.json installs
// TypeScript 6 as `typescript`, and version 7, whose `tsc` checks the build, as `@typescript/native`.
import js from '@eslint/js';
import { defineConfig, globalIgnores } from 'eslint/config';
import globals from 'globals';
import typescript from 'typescript-eslint';

/** Files that are older than the linter. Every other file is checked: add none here. */
const EXEMPT = [
  '{build,pictures}.mjs',
  'source/{main,start}.ts',
  'source/charts/{activities,axis,bars,curves,gantt,gestures,legend,order,rows,series,wholegantt}.ts',
  'source/common/{clock,dom,format,theme,values}.ts',
  'source/gallery/{gallery,launcher,recent,runcolumns,startbackend}.ts',
  'source/panels/{changes,difference,document,events,links,runs,sheets,story,summary,table,timeline,whatif}.ts',
  'source/run/{backend,figures,forks,loader,moments,playback,session,states,subjects,troubles}.ts',
  'source/shell/{address,docks,keys,lead,panels,paper,saving,timebar,top}.ts',
  'source/world/{batches,camera,glyphs,hud,looks,mapkey,picture,snapshot,view,world}.ts',
  'source/world/layers/{areas,backdrop,density,ground,labels,piles,pulses,queues,roads,tasks,ways}.ts',
  'tests/{charts.test,lead.test,panels.test,scenery.test,sources,start.test,words.test,world.test}.mjs',
];

export default defineConfig(
  globalIgnores(['built', ...EXEMPT]),
  js.configs.recommended,
  {
    files: ['**/*.{ts,mts,cts,tsx}'],
    extends: [typescript.configs.recommendedTypeChecked],
    languageOptions: { parserOptions: { projectService: true } },
  },
  { files: ['**/*.{js,mjs}'], languageOptions: { globals: globals.nodeBuiltin } },
);
