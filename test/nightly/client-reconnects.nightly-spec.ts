import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { ClientFixture } from '../../libs/client/test/client-fixture';
import { eventually } from '../support/common/eventually';

const fixture = new ClientFixture();
afterAll(() => fixture.close());

const secondMs = 1_000;

describe('ten thousand reconnects', () => {
  it('leak no memory, timers or connections, and never overlap', async () => {
    setFlagsFromString('--expose-gc');
    const collect = runInNewContext('gc') as () => void;
    const heapMb = (): number => {
      collect();
      return process.memoryUsage().heapUsed / 1024 ** 2;
    };
    const node = await fixture.startNode({ a: 1 });
    const config = await fixture.connect();
    await eventually('a stream', () => node.streams.size === 1);
    const [heaps, timers]: [number[], number[]] = [[], []];
    for (let round = 1; round <= 10_000; round += 1) {
      const next = node.nextStream();
      const backoffStarted = fixture.clock.waitForTimer(secondMs);
      node.endStreams();
      await backoffStarted;
      fixture.clock.advance(secondMs);
      await next;
      node.requests.length = 0;
      if (round % 2_000 === 0) {
        heaps.push(heapMb());
        timers.push(fixture.clock.pendingTimerCount);
      }
    }
    node.change({ a: 2 });
    await eventually('the change arrives', () => config.get('a') === 2);
    expect(fixture.sentRequests.maxOpen).toBe(1);
    expect(Math.max(...timers)).toBeLessThan(10);
    expect((heaps.at(-1) ?? 0) - (heaps[0] ?? 0)).toBeLessThan(2);
  });
});
