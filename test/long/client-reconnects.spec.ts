import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { ClientWorld } from '../../libs/client/test/client-of-test';
import { eventually } from '../support/eventually';

const world = new ClientWorld();
afterAll(() => world.end());

const second = 1_000;

describe('ten thousand reconnects', () => {
  it('leak no memory, timers or connections, and never overlap', async () => {
    setFlagsFromString('--expose-gc');
    const collect = runInNewContext('gc') as () => void;
    const heapMb = (): number => {
      collect();
      return process.memoryUsage().heapUsed / 1024 ** 2;
    };
    const node = await world.node({ a: 1 });
    const config = await world.connect();
    await eventually('a stream', () => node.streams.size === 1);
    const [heaps, timers]: [number[], number[]] = [[], []];
    for (let round = 1; round <= 10_000; round += 1) {
      const next = node.nextStream();
      const paused = world.clock.timerOf(second);
      node.endStreams();
      await paused;
      world.clock.advance(second);
      await next;
      node.seen.length = 0;
      if (round % 2_000 === 0) {
        heaps.push(heapMb());
        timers.push(world.clock.waiting);
      }
    }
    node.change({ a: 2 });
    await eventually('the change arrives', () => config.get('a') === 2);
    expect(world.sent.mostOpen).toBe(1);
    expect(Math.max(...timers)).toBeLessThan(10);
    expect((heaps.at(-1) ?? 0) - (heaps[0] ?? 0)).toBeLessThan(2);
  });
});
