import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { setImmediate as turn } from 'node:timers/promises';
import { WorkerChannel } from './worker-channel';

describe('WorkerChannel', () => {
  it('reports a worker whose backlog is too large', async () => {
    let isBehind = false;
    const stalledSocket = new Duplex({ write: () => undefined, read: () => undefined });
    const channel = new WorkerChannel(stalledSocket as unknown as Socket, {
      onMessage: () => undefined,
      onBacklogExceeded: () => (isBehind = true),
      maxUnsentBytes: 1_000,
    });
    for (let n = 0; n < 10; n++) channel.sendFrame(Buffer.alloc(90));
    expect(isBehind).toBe(false);
    for (let n = 0; n < 10; n++) channel.sendFrame(Buffer.alloc(90));
    expect(isBehind).toBe(true);
    channel.close();
    await turn();
  });
});
