import { resolve } from 'node:path';
import { prepareDataDirectory } from '../common/data-directory';
import { explainDenied, ownerBesideRoot } from '../common/directory-owner';
import { requireRoomForNode } from '../common/node-directory';
import { parseEnvironment } from '../common/settings/env';
import { say } from '../common/say';
import { WrongSetting } from '../common/settings/setting';
import { requireWholeRestore } from '../common/unfinished-restore';
import { StopSignals } from '../stop-signals';

/** Starts a node in this process, configured from the environment variables. */
export async function start(): Promise<void> {
  const signals = new StopSignals();
  if (process.env['npm_lifecycle_event'] === 'npx') endWithParent();
  process.on('unhandledRejection', (error) => die('unhandled rejection', error));
  process.on('uncaughtException', (error) => die('uncaught exception', error));
  try {
    const environment = parseEnvironment(process.env);
    const { dataDir } = environment;
    requireWholeRestore(dataDir);
    warnRoot(dataDir);
    prepareDataDirectory(dataDir);
    requireRoomForNode(dataDir);
    if (process.stdout.isTTY) say(process.stdout, `Starting the node in ${resolve(dataDir)}\n`);
    // Imported late because loading takes a second, so that invalid settings are reported immediately.
    const { startNode } = await import('../start-node.js');
    await startNode(environment, signals);
  } catch (error) {
    if (error instanceof WrongSetting) say(process.stderr, `${error.message}\n`);
    else {
      const reason = explainDenied(error) ?? (error instanceof Error ? error.message : String(error));
      say(process.stderr, `The node could not start: ${reason}\n`);
    }
    process.exit(error instanceof WrongSetting ? 2 : 1);
  }
}

/** Warns but continues, because containers often run as root in a directory of the host. */
function warnRoot(dataDir: string): void {
  const owner = ownerBesideRoot(dataDir);
  if (owner === undefined) return;
  const directory = resolve(dataDir);
  const back = `To fix the ownership, stop the node and run: chown -R ${owner} ${directory}`;
  say(
    process.stderr,
    `Creating this node as root in a directory owned by ${owner}, who will not be able to start it. ${back}\n`,
  );
}

/** npx runs the node under a shell and stops only that shell, which would leave the node running as an orphan. */
function endWithParent(): void {
  const parent = process.ppid;
  const watch = setInterval(() => {
    if (process.ppid === parent) return;
    clearInterval(watch);
    process.kill(process.pid, 'SIGTERM');
  }, 250);
  watch.unref();
}

function die(what: string, error: unknown): never {
  say(
    process.stderr,
    `${JSON.stringify({ level: 60, time: Date.now(), msg: what, err: error instanceof Error ? (error.stack ?? error.message) : String(error) })}\n`,
  );
  process.exit(1);
}
