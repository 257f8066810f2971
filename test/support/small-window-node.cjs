/**
 * Runs the built server in a killable process, with an exactly-once window small enough for a test to exceed.
 * `SMALL_WINDOW` is the window's length in log entries.
 */
const { join } = require('node:path');
const server = join(process.cwd(), 'dist', 'apps', 'server', 'src');
const { parseEnvironment } = require(join(server, 'common', 'settings', 'env.js'));
const { createApp } = require(join(server, 'create-app.js'));

async function main() {
  const { SMALL_WINDOW, ...variables } = process.env;
  const environment = parseEnvironment(variables);
  const app = await createApp({ environment, onFatal: fail, windowLength: Number(SMALL_WINDOW) });
  process.on('SIGTERM', () => void app.close().then(() => process.exit(0), fail));
  await app.listen(environment.port, environment.host);
}

function fail(error) {
  process.stderr.write(`${error.stack}\n`);
  process.exit(1);
}

main().catch(fail);
