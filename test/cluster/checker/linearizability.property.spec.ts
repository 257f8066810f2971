import fc from 'fast-check';
import { Random } from '../../sim/random';
import { hasLinearization } from './brute-force';
import { checkConfig, checkHistory, shortestFailingPrefix } from './check-history';
import { mutations } from './mutations';
import type { Action, Operation, Outcome } from './operation';
import { generateHistory } from './sequential-config';
import { versionedConfig } from './versioned-config';

const seeds = fc.integer({ min: 0, max: 2 ** 31 });

describe('the linearizability checker, on random histories', () => {
  it('accepts histories of a real sequential object, with any overlaps and unknown outcomes', () => {
    const property = fc.property(seeds, fc.integer({ min: 1, max: 12 }), (seed, clients) => {
      const { operations } = generateHistory(new Random(seed), 150, clients);
      expect(checkHistory(operations).failures).toEqual([]);
    });
    fc.assert(property, { numRuns: 150 });
  });

  it.each(Object.entries(mutations))('rejects %s', (_name, mutate) => {
    let mutated = 0;
    const property = fc.property(seeds, fc.integer({ min: 2, max: 8 }), (seed, clients) => {
      const random = new Random(seed);
      const operations = mutate(generateHistory(random, 60, clients), random);
      if (operations === undefined) return;
      mutated += 1;
      expect(checkConfig(operations).type).toBe('not-linearizable');
      const { operations: prefix, last } = shortestFailingPrefix(operations);
      expect(prefix).toContain(last);
      // Without this response, the prefix must be linearizable.
      const pending = { ...last, outcome: { type: 'unknown' } as const, returned: Infinity };
      const before = prefix.map((operation) => (operation === last ? pending : operation));
      expect(checkConfig(before).type).toBe('linearizable');
    });
    fc.assert(property, { numRuns: 80 });
    expect(mutated).toBeGreaterThan(20);
  });

  it('agrees with a brute-force search on small histories', () => {
    const verdictCounts = { linearizable: 0, 'not-linearizable': 0, undecided: 0 };
    const property = fc.property(smallHistories, (operations) => {
      const { type } = checkConfig(operations);
      verdictCounts[type] += 1;
      expect(type === 'linearizable').toBe(hasLinearization(unprunedSpecification, operations));
    });
    fc.assert(property, { numRuns: 3_000 });
    expect(verdictCounts.undecided).toBe(0);
    expect(Math.min(verdictCounts.linearizable, verdictCounts['not-linearizable'])).toBeGreaterThan(300);
  });
});

/** A specification that does not know which operation created which version. That knowledge only prunes the search. */
const unprunedSpecification = versionedConfig([]);

const value = fc.constantFrom('a', 'b');
const version = fc.integer({ min: 1, max: 3 });
const expectedVersion = fc.option(version);
const done = version.map((at): Outcome => ({ type: 'done', version: at }));
const doneWithoutVersion = fc.constant<Outcome>({ type: 'done', version: null });
const [missing, taken, unknown] = (['missing', 'taken', 'unknown'] as const).map((type) =>
  fc.constant<Outcome>({ type }),
) as [fc.Arbitrary<Outcome>, fc.Arbitrary<Outcome>, fc.Arbitrary<Outcome>];
const conflict = fc.option(version).map((at): Outcome => ({ type: 'conflict', currentVersion: at }));
const found = fc.record({ type: fc.constant('found' as const), version, value });

const actionsWithOutcomes: fc.Arbitrary<{ action: Action; outcome: Outcome }> = fc.oneof(
  fc.record({ action: fc.constant<Action>({ type: 'read' }), outcome: fc.oneof(found, found, missing) }),
  fc.record({
    action: fc.record({ type: fc.constant('create' as const), value }),
    outcome: fc.oneof(done, done, taken, unknown),
  }),
  fc.record({
    action: fc.record({ type: fc.constant('write' as const), value, expectedVersion }),
    outcome: fc.oneof(done, done, conflict, missing, unknown),
  }),
  fc.record({
    action: fc.record({ type: fc.constant('delete' as const), expectedVersion }),
    outcome: fc.oneof(doneWithoutVersion, conflict, missing, unknown),
  }),
);

const smallHistories = fc
  .array(fc.record({ act: actionsWithOutcomes, called: fc.nat(8), duration: fc.nat(5) }), {
    minLength: 1,
    maxLength: 6,
  })
  .map((operations) =>
    operations.map(({ act, called, duration }, i): Operation => {
      const isCompleted = act.outcome.type !== 'unknown';
      const times = { called: called + i / 100, returned: isCompleted ? called + duration + i / 100 + 0.5 : Infinity };
      const timesMs = { calledMs: times.called, returnedMs: times.returned };
      return { client: `c${i}`, node: 'node-1', key: 'k', ...act, ...times, ...timesMs };
    }),
  );
