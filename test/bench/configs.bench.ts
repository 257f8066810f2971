import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { NodeProcess } from '../support/node/node-process';
import { createBenchDirectory } from './bench-directory';
import { password } from './http-target';
import { LargeProject } from './large-project';
import { printTable } from './load-run';
import { memoryMb } from './process-memory';

/**
 * Measures the memory of a node and its PostgreSQL: empty, after importing configs of 400 bytes, and after a restart
 * with them. `npm run bench -- configs [configs]`
 */
const [count = '100000'] = process.argv.slice(2);
/** Long enough for pending writes from the start or the import to finish. */
const settledMs = 15_000;

async function main(): Promise<void> {
  const directory = createBenchDirectory();
  const node = await NodeProcess.on(join(directory, 'node'), { ADMIN_PASSWORD: password });
  const rows: string[][] = [];
  const recordMemory = async (when: string): Promise<void> => {
    await wait(settledMs);
    rows.push([when, memoryMb([node.pid]).toFixed(0)]);
  };
  try {
    await node.start();
    await recordMemory('empty');
    await LargeProject.create(node.url, Number(count));
    await recordMemory(`after importing ${count} configs`);
    await node.stop();
    await node.start();
    await recordMemory('after a restart');
    printTable(['a node and its PostgreSQL', 'MB'], rows);
  } finally {
    await node.stop();
  }
}

void main();
