import { resolve } from 'node:path';
import { prepareDataDirectory } from '../../common/data-directory';
import { explainPermissionError, findNonRootOwner } from '../../common/directory-owner';
import { disablePretenuring } from '../../common/garbage-collection';
import { isDedicatedToNode, requireUsableForNode } from '../../common/node-directory';
import { parseSettings } from '../../common/settings/settings';
import { printText } from '../../common/print';
import { InvalidSettingError } from '../../common/settings/setting';
import { requireNoUnfinishedRestore } from '../../common/unfinished-restore';
import { exitWithParent, StopSignals } from '../app/stop-signals';

/** Starts a node in this process, configured from the environment variables. */
export async function start(): Promise<void> {
  const signals = new StopSignals();
  disablePretenuring();
  if (process.env['npm_lifecycle_event'] === 'npx') exitWithParent();
  process.on('unhandledRejection', (error) => exitWithError('unhandled rejection', error));
  process.on('uncaughtException', (error) => exitWithError('uncaught exception', error));
  try {
    const settings = parseSettings(process.env);
    const { dataDir } = settings;
    requireNoUnfinishedRestore(dataDir);
    warnIfRoot(dataDir);
    prepareDataDirectory(dataDir);
    requireUsableForNode(dataDir);
    if (process.stdout.isTTY) printText(process.stdout, `Starting the node in ${resolve(dataDir)}\n`);
    // Imported late because loading takes a second, so that invalid settings are reported immediately.
    const { startNode } = await import('../app/start-node.js');
    await startNode(settings, signals);
  } catch (error) {
    if (error instanceof InvalidSettingError) printText(process.stderr, `${error.message}\n`);
    else {
      const reason = explainPermissionError(error) ?? (error instanceof Error ? error.message : String(error));
      printText(process.stderr, `The node could not start: ${reason}\n`);
    }
    process.exit(error instanceof InvalidSettingError ? 2 : 1);
  }
}

/** Warns but continues, because containers often run as root in a directory of the host. */
function warnIfRoot(dataDir: string): void {
  const owner = findNonRootOwner(dataDir);
  if (owner === undefined) return;
  const directory = resolve(dataDir);
  const advice = isDedicatedToNode(directory)
    ? `To fix the ownership, stop the node and run: chown -R ${owner} ${directory}`
    : 'Set DATA_DIR to a directory that only the node uses.';
  printText(
    process.stderr,
    `Creating this node as root in a directory owned by ${owner}, who will not be able to start it. ${advice}\n`,
  );
}

function exitWithError(message: string, error: unknown): never {
  printText(
    process.stderr,
    `${JSON.stringify({ level: 60, time: Date.now(), msg: message, err: error instanceof Error ? (error.stack ?? error.message) : String(error) })}\n`,
  );
  process.exit(1);
}
