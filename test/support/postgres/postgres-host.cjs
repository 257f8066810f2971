/**
 * A process with an embedded database, for tests that terminate it in every possible way. It prints each event as a
 * JSON line. On a signal it shuts down like a server: it finishes its work, then stops the database.
 */
const { join } = require('node:path');
const { Client } = require('pg');

const built = join(__dirname, '..', '..', '..', 'dist', 'apps', 'server', 'src');
const { startEmbeddedPostgres } = require(
  join(built, 'storage', 'database', 'embedded-postgres', 'embedded-postgres.js'),
);

function report(hostReport) {
  process.stdout.write(`${JSON.stringify(hostReport)}\n`);
}

async function main() {
  const [dataDirectory = '', binariesDirectory] = process.argv.slice(2);
  const log = (_level, message) => report({ event: 'log', message });
  const database = await startEmbeddedPostgres({ dataDirectory, binariesDirectory, log });
  const client = new Client({ connectionString: database.connectionUrl });
  client.on('error', (error) => report({ event: 'failed', message: error.message }));
  await client.connect();
  const shutDown = async () => {
    // If the signal had also reached PostgreSQL, it would have stopped by now.
    await new Promise((resolve) => setTimeout(resolve, 500));
    const result = await client.query('SELECT 1');
    report({ event: 'worked-after-signal', rows: result.rowCount ?? 0 });
    await client.end();
    await database.stop();
    report({ event: 'stopped' });
    process.exit(0);
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    process.once(signal, () => void shutDown().catch(fail));
  }
  setInterval(() => undefined, 60_000); // keeps the process alive, as a listening server would
  report({ event: 'started', url: database.connectionUrl, postgres: database.processId ?? 0 });
}

function fail(error) {
  const failure = error instanceof Error && 'failure' in error ? String(error.failure) : 'unknown';
  report({ event: 'refused', failure, message: String(error) });
  process.exit(1);
}

main().catch(fail);
