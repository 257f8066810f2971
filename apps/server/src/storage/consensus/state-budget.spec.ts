import { bytesOf, envelopeOf, goldenLines, isEntry, replayGolden } from '../../../../../test/golden/golden-log';
import { createRegistry } from '../../../../../test/support/node/every-feature';
import { theSystem } from './command';
import { StateBudget, stateBudgetOf } from './state-budget';
import { StateMachine } from './state-machine';
import { budgetedGrowth, textBytes } from './state/row-size';
import { State } from './state/state';

const mebibyte = 1024 ** 2;
const tooLarge = expect.objectContaining({ code: 'state-too-large' });

it('derives the budget from the heap limit, unless it is set', () => {
  expect(stateBudgetOf(null, 560 * mebibyte)).toBe(144 * mebibyte);
  expect(stateBudgetOf(null, 100 * mebibyte)).toBe(16 * mebibyte);
  expect(stateBudgetOf(mebibyte, 560 * mebibyte)).toBe(mebibyte);
});

it('counts two bytes for each character of a text that is not ASCII', () => {
  expect([textBytes('a'.repeat(100)), textBytes(`${'a'.repeat(99)}€`)]).toEqual([100, 200]);
});

describe('StateBudget', () => {
  it('lets a small edit pass in a state that exceeds the budget', () => {
    const budget = new StateBudget(10_000, () => ({ bytes: 50_000, deletedBytes: 0 }));
    expect(() => budget.require(256)).not.toThrow();
    expect(() => budget.require(257)).toThrow(tooLarge);
  });

  it('lets a rollback use twice the budget, and no more', () => {
    const budget = new StateBudget(10_000, () => ({ bytes: 15_000, deletedBytes: 0 }));
    using _reservation = budget.reserve(4_000, { isRollback: true });
    expect(() => budget.require(1_000, { isRollback: true })).not.toThrow();
    expect(() => budget.require(1_001, { isRollback: true })).toThrow(tooLarge);
  });

  it('keeps reserved memory from other writes until it is released', () => {
    const budget = new StateBudget(10_000, () => ({ bytes: 4_000, deletedBytes: 0 }));
    {
      using reservation = budget.reserve(5_000);
      expect(() => budget.require(2_000)).toThrow(tooLarge);
      reservation.release(1_000);
      expect(() => budget.require(2_000)).not.toThrow();
    }
    expect(() => budget.require(6_000)).not.toThrow();
    expect(() => budget.require(6_001)).toThrow(tooLarge);
  });
});

const dataCommands = new Set([
  'changeset.apply',
  'config.create',
  'config.update',
  'link.create',
  'link.keep',
  'rollout.start',
  'schema.create',
  'schema.create-circle',
  'schema.update',
  'secret.put',
]);

describe('in the golden log, which has every command', () => {
  it('the running size equals that of the same rows after a restart', () => {
    const { state } = replayGolden(goldenLines()).machine;
    const loaded = new State(state.definitions, state.references);
    for (const table of state.tables) for (const row of table.rows()) loaded.load(table.definition.name, row);
    expect(state.bytes).toBeGreaterThan(0);
    expect(state.bytes).toBe(loaded.bytes);
  });

  it('only the commands that add configs, schemas or secrets can be refused', () => {
    const registry = createRegistry();
    const machine = new StateMachine(registry);
    const refusable = new Set<string>();
    for (const entry of goldenLines().filter(isEntry)) {
      const { changes } = machine.apply({ index: entry.index, term: entry.term, at: entry.at, data: bytesOf(entry) });
      const envelope = changes.length > 0 ? envelopeOf(entry) : undefined;
      const command = envelope && registry.command(envelope.type, envelope.version);
      if (!command || command.requires === theSystem || command.isExemptFromBudget?.(envelope.payload)) continue;
      if (changes.some(({ table, before, after }) => budgetedGrowth(table, before, after) > 0))
        refusable.add(command.type);
    }
    expect(refusable).toContain('config.create');
    expect([...refusable.difference(dataCommands)]).toEqual([]);
  });
});
