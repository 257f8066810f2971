// npm run generate [-- NAME...] rewrites generated files. For each of them, a test fails when it is out of date.
import { spawnSync } from 'node:child_process';
import { build, buildAll, toolFolders } from './build.mjs';

function runNode(args, env = {}) {
  const { status } = spawnSync(process.execPath, args, { stdio: 'inherit', env: { ...process.env, ...env } });
  if (status !== 0) process.exit(status ?? 1);
}

const defaultGenerators = {
  openapi: () => runNode(['dist/apps/server/src/node/app/write-openapi.js']),
  configuration: () => runNode(['scripts/write-configuration-document.mjs']),
  database: () => runNode(['scripts/write-database-document.mjs']),
  cli: () => runNode(['scripts/write-cli-document.mjs']),
  dashboards: () => runNode(['scripts/write-dashboards.mjs']),
};
const generators = {
  ...defaultGenerators,
  // These run only when named: they need Go, take minutes, or change a file that guards released behavior.
  helm: () => runNode(['scripts/render-chart.mjs']),
  sessions: () => runNode(['scripts/test.mjs', 'test/slow/node/guides.slow-spec.ts'], { UPDATE_SESSIONS: 'true' }),
  frozen: () =>
    runNode([
      '-r',
      './test/sim/register.cjs',
      '-e',
      "require('./test/golden/frozen/fingerprints.ts').writeFingerprints()",
    ]),
  async golden() {
    await build('dist/tools', toolFolders);
    runNode(['dist/tools/test/golden/write-golden.js']);
  },
};

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(defaultGenerators);
const unknown = names.find((name) => !Object.hasOwn(generators, name));
if (unknown !== undefined) {
  console.error(`Unknown generator "${unknown}". Choose from: ${Object.keys(generators).join(', ')}.`);
  process.exit(2);
}
// The fingerprints come from the sources.
if (names.some((name) => name !== 'frozen')) await buildAll();
for (const name of names) await generators[name]();
