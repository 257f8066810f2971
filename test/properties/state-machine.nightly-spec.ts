import 'reflect-metadata';
import * as fc from 'fast-check';
import { type CommandDefinition, commandName } from '../../apps/server/src/storage/consensus/command';
import { PendingRows } from '../../apps/server/src/storage/consensus/persister/pending';
import { StateMachine } from '../../apps/server/src/storage/consensus/state-machine';
import { cases } from '../support/runner/cases';
import { createRegistry } from '../support/node/every-feature';
import { anUnconnectedDataSource } from '../support/postgres/unconnected-data-source';
import type { ProposalGenerator } from './proposal-generator';
import { generators, weightedGenerators } from './command-generators';
import { playCheckedRun } from './checked-run';
import { Pick } from './pick';
import { type Burst, bursts, emptyTally } from './random-run';
import { GeneratorContext } from './generator-context';

const numRuns = cases(15);

const nameOf = ({ type, version }: CommandDefinition): string => commandName(type, version);
const everyCommand = (): readonly string[] => createRegistry().commands.map(nameOf).sort();
const acceptableCommands = (): readonly string[] => everyCommand().filter((name) => name !== 'outcome.reject@1');

const emptyContext = () => new GeneratorContext(new Pick(1), new StateMachine(createRegistry()).state, 0, new Map(), 0);

const stagedRotation = [
  'secret.put@1',
  'config.create@1',
  'protection.lift@1',
  'request.open-rotation@1',
  'rollout.start@2',
];

/** The commands that create the state in which a rarely accepted command can succeed. */
const prerequisites: Readonly<Record<string, readonly string[]>> = {
  'api-key.revoke@1': ['api-key.create@1'],
  'team-role.revoke@1': ['team.create@1', 'team-role.set@1'],
  'environment.create-like@1': ['environment.create@1'],
  'environment.create-like@2': ['environment.create@1'],
  'project.remove@1': ['project.create@1', 'project.delete@2', 'project.remove-part@1'],
  'secret.undo@1': ['secret.put@1', 'secret.put@2'],
  'secret.undo@2': ['secret.put@1', 'secret.put@2'],
  'secret.undo@3': ['secret.put@1', 'secret.put@2'],
  'secret.put@4': ['secret.put@1', 'request.open-rotation@1'],
  'secret.put@5': stagedRotation,
  'secret.repeat@3': stagedRotation,
  'link.create@1': ['project.create@1', 'share.create@1'],
  'link.delete@1': ['project.create@1', 'share.create@1', 'link.create@1'],
  'link.keep@1': ['project.create@1', 'share.create@1', 'link.create@1'],
  'share.delete@1': ['project.create@1', 'share.create@1'],
  'config.erase@2': ['config.update@1'],
  'changeset.apply@5': ['request.open@1', 'request.approve@1', 'changeset.apply@4'],
};

/** Gives extra weight to commands that have not been accepted yet. Some would otherwise need hundreds of runs. */
function favorUnaccepted(accepted: ReadonlyMap<string, number>): readonly ProposalGenerator[] {
  const context = emptyContext();
  const names = acceptableCommands().flatMap((name) =>
    accepted.has(name) ? [] : [name, ...(prerequisites[name] ?? [])],
  );
  const missing = generators.filter((make) => names.includes(nameOf(make(context).command)));
  return [
    ...weightedGenerators,
    ...Array.from({ length: Math.ceil(weightedGenerators.length / 5) }, () => missing).flat(),
  ];
}

describe('the state machine under random commands', () => {
  let rows: PendingRows;
  beforeAll(async () => {
    rows = new PendingRows(await anUnconnectedDataSource(), createRegistry().tables);
  });

  it('keeps every invariant until every command has been accepted', async () => {
    const tally = emptyTally();
    let choices = weightedGenerators;
    const run = (list: readonly Burst[]) => playCheckedRun(list, rows, tally, choices);
    const { commands } = tally;
    const isComplete = (): boolean => acceptableCommands().every((name) => commands.has(name));
    const { seed = Date.now() } = fc.readConfigureGlobal() ?? {};
    // Rarely accepted commands may need more rounds with other seeds. Shrinking a failed run would take hours.
    for (let rounds = 0; rounds < 30 && !isComplete(); rounds++) {
      await fc.assert(fc.property(bursts(150), run), { numRuns, seed: seed + rounds, endOnFailure: true });
      choices = favorUnaccepted(commands);
    }
    const { rejected, repeated, unstorable } = tally;
    // The test is only meaningful if every command was accepted at least once and every other outcome occurred too.
    expect([...commands.keys()].sort()).toEqual(acceptableCommands());
    for (const count of [rejected, repeated, unstorable]) expect(count).toBeGreaterThan(numRuns);
  });
});
