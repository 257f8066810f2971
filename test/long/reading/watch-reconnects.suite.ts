import { Chance } from '../../sim/chance';
import type { EventStream } from '../../support/event-stream';
import { sharedWorld } from '../../support/one-node';
import { Watching } from '../../support/watching';
import type { World } from '../../support/world';

let world: World;
let at: Watching;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => void (at = await Watching.in(world)));
afterEach(() => at.close());

describe('with random changes and disconnects', () => {
  /** Fixed in regular CI runs, and random in nightly runs. */
  const usualSeed = process.env['CASES'] === undefined ? 1 : Date.now() % 1_000_000;
  const seed = Number(process.env['WATCH_SEED'] ?? usualSeed);

  it(`a client gets every change exactly once (seed ${seed})`, async () => {
    const chance = new Chance(seed);
    const keys = ['a', 'b', 'c'];
    const clients = Array.from({ length: 4 }, (_, n) => new ReturningClient(n === 0 ? ['b'] : keys));
    for (const client of clients) await client.open();
    const made: { id: string; key: string; version: number }[] = [];
    const versions = new Map<string, number>();
    for (let n = 0; n < 150; n += 1) {
      const key = keys[chance.below(keys.length)] ?? 'a';
      const isThere = versions.has(key) && !(made.findLast((one) => one.key === key) as { deleted?: true }).deleted;
      const version = (versions.get(key) ?? 0) + 1;
      const deleted = isThere && chance.below(8) === 0;
      if (!isThere) await at.create(key, n);
      else if (deleted) await at.remove(key);
      else await at.update(key, n);
      versions.set(key, version);
      made.push({ id: `${at.applied}`, key, version, ...(deleted && { deleted }) });
      for (const client of clients) {
        // Some clients stay disconnected across several changes.
        if (chance.below(6) === 0) await client.leave();
        if (chance.below(3) === 0) await client.comeBack();
      }
    }
    for (const client of clients) {
      await client.comeBack();
      const wanted = made.filter(({ key }) => client.keys.includes(key));
      await client.until(wanted.at(-1)?.id ?? '');
      expect(client.heard).toEqual(wanted.map(({ id, key, version }) => `${id} ${key} ${version}`));
    }
    const breaks = clients.reduce((sum, { breaks }) => sum + breaks, 0);
    console.log(`seed ${seed}: ${made.length} changes, ${breaks} reconnects`);
    expect(breaks).toBeGreaterThan(10);
  });
});

/** Records the events from all its streams, and reconnects with the last event ID. */
class ReturningClient {
  readonly heard: string[] = [];
  breaks = 0;
  #stream: EventStream | undefined;
  #taken = 0;
  #isAway = false;

  constructor(readonly keys: readonly string[]) {}

  async open(): Promise<void> {
    const lastEventId = this.#stream?.lastEventId;
    const stream = await at.watch(`?keys=${this.keys.join()}`, lastEventId === undefined ? {} : { lastEventId });
    this.#stream = stream;
    this.#taken = 0;
    this.#isAway = false;
    await stream.until('a position', () => stream.lastEventId);
  }

  async leave(): Promise<void> {
    if (this.#isAway) return;
    const stream = this.#stream as EventStream;
    stream.close();
    await stream.ended();
    this.#noteEvents();
    this.#isAway = true;
    this.breaks += 1;
  }

  async comeBack(): Promise<void> {
    if (this.#isAway) await this.open();
  }

  async until(id: string): Promise<void> {
    const stream = this.#stream as EventStream;
    await stream.until(`event ${id}`, () => {
      this.#noteEvents();
      return this.heard.at(-1)?.startsWith(`${id} `);
    });
  }

  #noteEvents(): void {
    for (const { id, event, data } of this.#stream?.events.slice(this.#taken) ?? []) {
      this.#taken += 1;
      const { key, version } = data as { key: string; version: number };
      this.heard.push(event === 'change' ? `${id} ${key} ${version}` : `${id} ${event}`);
    }
  }
}
