import { type Leadership, LogError, type ReplicatedLog } from '../src/replicated-log';
import { bytes, type RecordingConsumer } from './recording-consumer';

/** One node or replica of a log under test. */
export interface LogMember {
  readonly nodeId: string;
  readonly log: ReplicatedLog<string>;
  readonly consumer: RecordingConsumer;
  readonly fatalErrors: readonly Error[];
}

/** Several members of one log, with their real or virtual clock. */
export interface LogWorld {
  readonly members: readonly LogMember[];
  /** Advances time until the promise settles. */
  settled<T>(promise: Promise<T>): Promise<T>;
  until(description: string, condition: () => boolean): Promise<unknown>;
  close(): Promise<void>;
}

const memberIndexes = [0, 1, 2] as const;

/** The contract that every ReplicatedLog implementation must meet. */
export function describeReplicatedLog(name: string, aWorld: (count: number) => Promise<LogWorld>): void {
  describe(`ReplicatedLog contract: ${name}`, () => {
    let world: LogWorld;
    beforeAll(async () => (world = await aWorld(memberIndexes.length)));
    afterAll(() => world.close());

    const member = (position: number): LogMember => world.members[position % world.members.length] as LogMember;
    const propose = (position: number, text: string) => world.settled(member(position).log.propose(bytes(text)));
    const waitUntilInSync = (): Promise<unknown> =>
      world.until('all members have applied the same index', () => {
        const indexes = world.members.map(({ consumer }) => consumer.appliedIndex);
        return indexes.every((index) => index === indexes[0]);
      });

    it("resolves a proposal on any member with its index and that member's result", async () => {
      for (const position of memberIndexes) {
        const { index, term, result } = await propose(position, `from ${position}`);
        const entry = member(position).consumer.entries.find((one) => one.index === index);
        expect(entry).toMatchObject({ index, term, data: bytes(`from ${position}`) });
        expect(result).toBe(`result ${index}`);
      }
    });

    it('delivers the same entries to every member in order, without gaps and with non-decreasing timestamps', async () => {
      const texts = Array.from({ length: 300 }, (_, n) => `together ${n}`);
      await world.settled(Promise.all(texts.map((text, n) => member(n).log.propose(bytes(text)))));
      await waitUntilInSync();
      const [one, ...others] = world.members.map(({ consumer }) => consumer);
      const first = Math.max(...world.members.map(({ consumer }) => consumer.entries[0]?.index ?? 0));
      const commonEntries = (consumer?: RecordingConsumer) => consumer?.entries.filter(({ index }) => index >= first);
      for (const other of others) expect(commonEntries(other)).toEqual(commonEntries(one));
      expect(one?.commands.filter((text) => text.startsWith('together')).sort()).toEqual(texts.sort());
      expect(one?.times).toEqual([...(one?.times ?? [])].sort((a, b) => a - b));
    });

    it("preserves the order of one member's proposals", async () => {
      const texts = Array.from({ length: 50 }, (_, n) => `in order ${n}`);
      await world.settled(Promise.all(texts.map((text) => member(1).log.propose(bytes(text)))));
      expect(member(1).consumer.commands.filter((text) => text.startsWith('in order'))).toEqual(texts);
    });

    it('round-trips arbitrary bytes', async () => {
      const all = Buffer.from(Array.from({ length: 1024 }, (_, n) => n % 256));
      const { index } = await world.settled(member(0).log.propose(all));
      await waitUntilInSync();
      for (const { consumer } of world.members) {
        const entry = consumer.entries.find((one) => one.index === index);
        expect(Buffer.from(entry?.data ?? []).equals(all)).toBe(true);
      }
    });

    it('returns a read index that covers every previously acknowledged write', async () => {
      for (const position of memberIndexes) {
        const { index } = await propose(position, 'before a read');
        for (const reader of world.members)
          expect(await world.settled(reader.log.readIndex())).toBeGreaterThanOrEqual(index);
      }
    });

    it('rejects an oversized proposal and accepts later ones', async () => {
      const oversized = member(2).log.propose(Buffer.alloc(5 * 1024 ** 2 + 1));
      await expect(oversized).rejects.toMatchObject({ name: 'LogError', code: 'too-large' });
      await expect(propose(2, 'small')).resolves.toMatchObject({ result: expect.any(String) });
    });

    it('applies nothing while the consumer applies backpressure', async () => {
      const { consumer, log } = member(1);
      consumer.pause();
      const before = consumer.appliedIndex;
      const proposed = log.propose(bytes('waits for room'));
      await propose(0, 'elsewhere');
      expect(consumer.appliedIndex).toBe(before);
      consumer.resume();
      expect((await world.settled(proposed)).index).toBeGreaterThan(before);
    });

    it('has one leader, transfers leadership, and notifies listeners', async () => {
      const leaders = () => world.members.filter(({ log }) => log.status().role === 'leader');
      await world.until('there is one leader', () => leaders().length === 1);
      const [leader] = leaders();
      const next = world.members.find((one) => one !== leader);
      const changes: Leadership[] = [];
      next?.log.onLeadership((leadership) => changes.push(leadership));
      await world.settled(leader?.log.transferLeadership(next?.nodeId ?? '') ?? Promise.resolve());
      await world.until('the target is the leader', () => leaders()[0] === next && leaders().length === 1);
      expect(changes.at(-1)).toMatchObject({ leads: true, leaderId: next?.nodeId });
      expect([leader, next].map((one) => one?.log.status().takeovers)).toEqual([1, 0]);
      await world.until('all members know the leader', () =>
        world.members.every(({ log }) => log.status().leaderId === next?.nodeId),
      );
    });

    it('halts permanently when its consumer throws, without affecting other members', async () => {
      const { consumer, log, fatalErrors } = member(2);
      consumer.throwAt = consumer.appliedIndex + 1;
      await propose(0, 'cannot be applied');
      await world.until('the member has halted', () => fatalErrors.length > 0);
      expect(fatalErrors).toHaveLength(1);
      await expect(world.settled(log.propose(bytes('x')))).rejects.toMatchObject({ code: 'stopped' });
      await expect(propose(0, 'the others continue')).resolves.toMatchObject({ result: expect.any(String) });
    });

    it('rejects all requests once stopped', async () => {
      const { log } = member(1);
      await world.settled(log.stop());
      for (const request of [log.propose(bytes('late')), log.readIndex()])
        await expect(request).rejects.toBeInstanceOf(LogError);
      await expect(log.readIndex()).rejects.toMatchObject({ code: 'stopped' });
    });
  });
}
