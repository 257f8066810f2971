// `npm run migration:generate -- NAME`: writes migrations/<time>-NAME.ts with the difference between the entities and
// the database at DATABASE_URL. By default it uses a temporary database with all migrations applied.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const [name] = process.argv.slice(2);
if (!name) {
  console.error('Give the migration a name: npm run migration:generate -- add-labels');
  process.exit(2);
}
const server = 'dist/apps/server/src';
/** Returns whether the program succeeded. On failure it has printed the reason, and this process fails too. */
const run = (program, args, DATABASE_URL) => {
  const env = { ...process.env, DATABASE_URL };
  const { status } = spawnSync(process.execPath, [program, ...args], { stdio: 'inherit', env });
  if (status !== 0) process.exitCode = 1;
  return status === 0;
};
const generate = (url) =>
  run(
    'node_modules/typeorm/cli.js',
    [
      'migration:generate',
      name.includes('/') ? name : `migrations/${name}`,
      '-d',
      `${server}/storage/database/cli.data-source.js`,
    ],
    url,
  );

if (process.env.DATABASE_URL) generate(process.env.DATABASE_URL);
else {
  const { startEmbeddedPostgres } = createRequire(import.meta.url)(
    `../${server}/storage/database/embedded-postgres/embedded-postgres.js`,
  );
  const dataDirectory = mkdtempSync(join(tmpdir(), 'config-guardian-'));
  const postgres = await startEmbeddedPostgres({ dataDirectory, log: () => undefined, settings: { fsync: 'off' } });
  try {
    if (run(`${server}/migration-command.js`, ['run'], postgres.connectionUrl)) generate(postgres.connectionUrl);
  } finally {
    await postgres.stop();
    rmSync(dataDirectory, { recursive: true, force: true });
  }
}
