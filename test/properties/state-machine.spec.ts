import 'reflect-metadata';
import * as fc from 'fast-check';
import { type CommandDefinition, commandName } from '../../apps/server/src/storage/consensus/command';
import { PendingRows } from '../../apps/server/src/storage/consensus/persister/pending';
import { StateMachine } from '../../apps/server/src/storage/consensus/state-machine';
import { cases } from '../support/runner/cases';
import { createRegistry } from '../support/node/every-feature';
import { anUnconnectedDataSource } from '../support/postgres/unconnected-data-source';
import { generators } from './command-generators';
import { playCheckedRun } from './checked-run';
import { Pick } from './pick';
import { type Burst, bursts, emptyTally } from './random-run';
import { GeneratorContext } from './generator-context';

const numRuns = cases(4);

const nameOf = ({ type, version }: CommandDefinition): string => commandName(type, version);
const everyCommand = (): readonly string[] => createRegistry().commands.map(nameOf).sort();

const emptyContext = () => new GeneratorContext(new Pick(1), new StateMachine(createRegistry()).state, 0, new Map(), 0);

describe('the state machine under random commands', () => {
  let rows: PendingRows;
  beforeAll(async () => {
    rows = new PendingRows(await anUnconnectedDataSource(), createRegistry().tables);
  });

  it('has a generator for every command', () => {
    const context = emptyContext();
    expect(generators.map((make) => nameOf(make(context).command)).sort()).toEqual(everyCommand());
  });

  it('keeps every invariant after every step, and replays the log to the same state', async () => {
    const tally = emptyTally();
    const run = (list: readonly Burst[]) => playCheckedRun(list, rows, tally);
    await fc.assert(fc.property(bursts(60), run), { numRuns, endOnFailure: true });
    // The slow test of the same name runs until every command has been accepted.
    expect(Math.min(tally.applied, tally.rejected)).toBeGreaterThan(0);
  });
});
