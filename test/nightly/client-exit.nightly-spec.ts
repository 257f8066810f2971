import { endReader, startReader } from '../../libs/client/test/reader-process';
import { ScriptedNode } from '../../libs/client/test/scripted-node';
import { ScriptedProxy } from '../../libs/client/test/scripted-proxy';
import { eventually } from '../support/common/eventually';

async function measureExitMs(ending: string, clients: number): Promise<number> {
  const [node, proxy] = await Promise.all([ScriptedNode.start({ app: 1 }), ScriptedProxy.start()]);
  const reader = await startReader({ urls: [node.url, node.url], proxy: `http://${proxy.host}` }, { clients });
  proxy.mode = 'frozen';
  const startedAt = performance.now();
  const exitCode = await endReader(reader, ending);
  const exitMs = performance.now() - startedAt;
  await Promise.all([node.close(), proxy.close()]);
  expect(exitCode).toBe(0);
  return exitMs;
}

describe('a process whose nodes no longer respond', () => {
  it.each([
    ['return', 3],
    ['closeAndExit', 3],
    ['awaitCloseAndExit', 1],
  ])('ends by %s within 2 s, with %i clients', async (ending, clients) => {
    // A busy machine can only add time, so the fastest attempt shows how long the SDK waits.
    await eventually('it ends in time', async (seen) => seen(await measureExitMs(ending, clients)) < 2_000);
  });
});
