import * as fc from 'fast-check';
import type { Batch } from './batch';
import { Feed, StateReloadRequired } from './feed';

/** Builds consecutive batches of these lengths, starting after index 100. */
function aLog(lengths: readonly number[]): readonly Batch[] {
  const batches: Batch[] = [];
  for (const [position, length] of lengths.entries()) {
    const first = (batches.at(-1)?.last ?? 100) + 1;
    const last = first + length - 1;
    batches.push({ first, last, id: position + 1, previous: position, term: 1, at: 0, commands: null });
  }
  return batches;
}

function aFeed(index: number): { readonly feed: Feed; readonly delivered: [number, number][] } {
  const delivered: [number, number][] = [];
  return { feed: new Feed(index, ({ last }, from) => delivered.push([from, last])), delivered };
}

describe('Feed', () => {
  it('delivers every index once and in order, whichever replica appended it and however often it is fetched', async () => {
    const steps = fc.array(fc.record({ isOwn: fc.boolean(), from: fc.nat(40), count: fc.nat(9) }), { maxLength: 30 });
    const lengths = fc.array(fc.integer({ min: 1, max: 5 }), { minLength: 1, maxLength: 20 });
    await fc.assert(
      fc.property(lengths, fc.nat(3), steps, (batchLengths, offset, actions) => {
        const log = aLog(batchLengths);
        const end = log.at(-1)?.last ?? 0;
        const { feed, delivered } = aFeed(Math.min(100 + offset, end));
        const start = feed.tail.index;
        feed.identifyTailBatch({ index: log[0]?.last ?? 0, batch: 1 });
        feed.addFetched(log.slice(0, 1));
        for (const { isOwn, from, count } of actions) {
          const batch = log[from % log.length];
          if (isOwn && batch) feed.addAppended(batch);
          else feed.addFetched(log.filter(({ last }) => last > feed.tail.index).slice(0, count));
        }
        feed.addFetched(log.filter(({ last }) => last > feed.tail.index));
        const indexes = delivered.flatMap(([first, last]) =>
          Array.from({ length: last - first + 1 }, (_, n) => first + n),
        );
        expect(indexes).toEqual(Array.from({ length: end - start }, (_, n) => start + 1 + n));
      }),
    );
  });

  it('detects a log that starts too late or has diverged', () => {
    const [one, two, three] = aLog([2, 2, 2]) as [Batch, Batch, Batch];
    expect(() => aFeed(100).feed.addFetched([two])).toThrow(StateReloadRequired);
    const { feed } = aFeed(100);
    feed.addFetched([one, two]);
    expect(() => feed.addFetched([{ ...three, previous: 9 }])).toThrow(
      'the log has lost entries that this replica applied',
    );
    expect(() => feed.addFetched([{ ...three, first: two.last }])).toThrow(StateReloadRequired);
  });
});
