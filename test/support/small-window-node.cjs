/**
 * Runs the built server in a killable process, with an exactly-once window small enough for a test to exceed.
 * `SMALL_WINDOW` is the window's length in log entries.
 */
const { join } = require('node:path');
const server = join(process.cwd(), 'dist', 'apps', 'server', 'src');
const { parseSettings } = require(join(server, 'common', 'settings', 'settings.js'));
const { createApp } = require(join(server, 'create-app.js'));

async function main() {
  const { SMALL_WINDOW, ...variables } = process.env;
  const settings = parseSettings(variables);
  const app = await createApp({ settings, onFatal: fail, windowLength: Number(SMALL_WINDOW) });
  process.on('SIGTERM', () => void app.close().then(() => process.exit(0), fail));
  await app.listen(settings.port, settings.host);
}

function fail(error) {
  process.stderr.write(`${error.stack}\n`);
  process.exit(1);
}

main().catch(fail);
