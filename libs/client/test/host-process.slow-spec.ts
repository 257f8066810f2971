import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { builtLibrary } from './reader-process';
import { ScriptedNode } from './scripted-node';

interface Host {
  readonly patched: readonly string[];
  readonly listeners: readonly string[];
  readonly signalMasks: readonly string[] | null;
  readonly exit: readonly unknown[];
}

let folder: string;
let node: ScriptedNode;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'host-process-'));
  node = await ScriptedNode.start({ app: 1 });
});
afterAll(async () => {
  await node.close();
  rmSync(folder, { recursive: true });
});

async function runHost(library: string | undefined, ending: string): Promise<Host> {
  const options = { urls: node.url, apiKey: 'cfg_test', app: 'host', cacheFile: join(folder, ending), waitMs: 60_000 };
  const host = fork(join(__dirname, 'host-program.cjs'), [JSON.stringify({ library, options })], { silent: true });
  const [description] = (await once(host, 'message')) as [Omit<Host, 'exit'>];
  host.send(ending);
  return { ...description, exit: await once(host, 'exit') };
}

const runBoth = (ending: string): Promise<[Host, Host]> =>
  Promise.all([runHost(undefined, ending), runHost(builtLibrary, ending)]);

describe('a process with the SDK, compared with one without it', () => {
  it('has the same signal handlers and globals, and only the listeners that the manual names', async () => {
    const [plain, connected] = await runBoth('return');
    const documented = ['beforeExit', 'exit', 'uncaughtExceptionMonitor'];
    expect(connected.listeners.toSorted()).toEqual([...plain.listeners, ...documented].toSorted());
    expect(connected.signalMasks).toEqual(plain.signalMasks);
    expect(connected.patched).toEqual(plain.patched);
  });

  it.each([
    ['return', 0, null],
    ['exitNormally', 0, null],
    ['exit', 3, null],
    ['setExitCode', 4, null],
    ['throw', 1, null],
    ['reject', 1, null],
    ['handleSignal', 143, null],
    ['SIGTERM', null, 'SIGTERM'],
    ['SIGINT', null, 'SIGINT'],
    ['SIGHUP', null, 'SIGHUP'],
  ])('ends in the same way after %s', async (ending, ...exit) => {
    const [plain, connected] = await runBoth(ending);
    expect([plain.exit, connected.exit]).toEqual([exit, exit]);
  });
});
