import { PeerError } from '../../transport/transport';
import { DatabaseRebuild, type DatabaseRebuildOptions } from './database-rebuild';

it('tells the operator what to do if the sender offers no snapshot', async () => {
  const warnings: string[] = [];
  const rebuild = new DatabaseRebuild({
    log: { opened: { firstIndex: 10 } },
    transport: { request: () => Promise.reject(new PeerError('snapshot-gone', 'It is gone.')) },
    clock: { monotonic: () => 0, after: (_ms: number, run: () => void) => setImmediate(run) },
    warn: (message: string) => {
      if (warnings.push(message) === 2) rebuild.cancel();
    },
  } as unknown as DatabaseRebuildOptions);
  rebuild.onContact('node-2');
  await rebuild.run();
  expect(warnings[1]).toMatch(/from node-2 \(It is gone.*upgrade it, or transfer leadership to an upgraded node/);
});
