// npm run bench -- NAME [ARGUMENT...] builds the product and runs test/bench/NAME.bench.ts.
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { build, buildAll, toolFolders } from './build.mjs';

const [name, ...args] = process.argv.slice(2);
const names = readdirSync('test/bench')
  .filter((file) => file.endsWith('.bench.ts'))
  .map((file) => file.replace('.bench.ts', ''));
if (!names.includes(name)) {
  console.error(`Usage: npm run bench -- NAME [ARGUMENT...]\nBenchmarks: ${names.join(', ')}`);
  process.exit(2);
}

await buildAll();
await build('dist/tools', toolFolders);
const program = `dist/tools/test/bench/${name}.bench.js`;
const { status } = spawnSync(process.execPath, ['--expose-gc', '--no-warnings', program, ...args], {
  stdio: 'inherit',
});
process.exitCode = status ?? 1;
