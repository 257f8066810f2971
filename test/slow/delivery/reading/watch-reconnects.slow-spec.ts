import { Random } from '../../../sim/random';
import type { EventStream } from '../../../support/delivery/event-stream';
import { sharedWorld } from '../../../support/runner/shared-node';
import { WatchFixture } from '../../../support/delivery/watch-fixture';
import type { World } from '../../../support/node/world';

let world: World;
let fixture: WatchFixture;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => void (fixture = await WatchFixture.forWorld(world)));
afterEach(() => fixture.close());

describe('with random changes and disconnects', () => {
  /** Fixed in regular CI runs, and random in nightly runs. */
  const defaultSeed = process.env['CASES'] === undefined ? 1 : Date.now() % 1_000_000;
  const seed = Number(process.env['WATCH_SEED'] ?? defaultSeed);

  it(`a client gets every change exactly once (seed ${seed})`, async () => {
    const random = new Random(seed);
    const keys = ['a', 'b', 'c'];
    const clients = Array.from({ length: 4 }, (_, n) => new ReconnectingClient(n === 0 ? ['b'] : keys));
    for (const client of clients) await client.open();
    const changes: { id: string; key: string; version: number }[] = [];
    const versions = new Map<string, number>();
    for (let n = 0; n < 150; n += 1) {
      const key = keys[random.below(keys.length)] ?? 'a';
      const exists =
        versions.has(key) && !(changes.findLast((change) => change.key === key) as { deleted?: true }).deleted;
      const version = (versions.get(key) ?? 0) + 1;
      const deleted = exists && random.below(8) === 0;
      if (!exists) await fixture.create(key, n);
      else if (deleted) await fixture.remove(key);
      else await fixture.update(key, n);
      versions.set(key, version);
      changes.push({ id: `${fixture.appliedIndex}`, key, version, ...(deleted && { deleted }) });
      for (const client of clients) {
        // Some clients stay disconnected across several changes.
        if (random.below(6) === 0) await client.disconnect();
        if (random.below(3) === 0) await client.reconnect();
      }
    }
    for (const client of clients) {
      await client.reconnect();
      const expected = changes.filter(({ key }) => client.keys.includes(key));
      await client.until(expected.at(-1)?.id ?? '');
      expect(client.received).toEqual(expected.map(({ id, key, version }) => `${id} ${key} ${version}`));
    }
    const reconnects = clients.reduce((sum, { disconnects }) => sum + disconnects, 0);
    console.log(`seed ${seed}: ${changes.length} changes, ${reconnects} reconnects`);
    expect(reconnects).toBeGreaterThan(10);
  });
});

/** Records the events from all its streams, and reconnects with the last event ID. */
class ReconnectingClient {
  readonly received: string[] = [];
  disconnects = 0;
  #stream: EventStream | undefined;
  #consumed = 0;
  #isDisconnected = false;

  constructor(readonly keys: readonly string[]) {}

  async open(): Promise<void> {
    const lastEventId = this.#stream?.lastEventId;
    const stream = await fixture.watch(`?keys=${this.keys.join()}`, lastEventId === undefined ? {} : { lastEventId });
    this.#stream = stream;
    this.#consumed = 0;
    this.#isDisconnected = false;
    await stream.until('a position', () => stream.lastEventId);
  }

  async disconnect(): Promise<void> {
    if (this.#isDisconnected) return;
    const stream = this.#stream as EventStream;
    stream.close();
    await stream.ended();
    this.#collectEvents();
    this.#isDisconnected = true;
    this.disconnects += 1;
  }

  async reconnect(): Promise<void> {
    if (this.#isDisconnected) await this.open();
  }

  async until(id: string): Promise<void> {
    const stream = this.#stream as EventStream;
    await stream.until(`event ${id}`, () => {
      this.#collectEvents();
      return this.received.at(-1)?.startsWith(`${id} `);
    });
  }

  #collectEvents(): void {
    for (const { id, event, data } of this.#stream?.events.slice(this.#consumed) ?? []) {
      this.#consumed += 1;
      const { key, version } = data as { key: string; version: number };
      this.received.push(event === 'change' ? `${id} ${key} ${version}` : `${id} ${event}`);
    }
  }
}
