import 'reflect-metadata';
import fc from 'fast-check';
import type { CommandDefinition } from '../../apps/server/src/consensus/command';
import { commandName } from '../../apps/server/src/consensus/command';
import { decodeEnvelope } from '../../apps/server/src/consensus/envelope';
import { PendingRows } from '../../apps/server/src/consensus/persister/pending';
import { StateMachine } from '../../apps/server/src/consensus/state-machine';
import { cases } from '../support/cases';
import { eventDifferences } from '../support/command-events';
import { createRegistry } from '../support/every-feature';
import { ProposingNode } from '../support/proposing-node';
import { stateRows } from '../support/state-rows';
import { anUnconnectedDataSource } from '../support/unconnected-data-source';
import { ProtectionChecker } from './protection-checker';
import type { ProposalGenerator } from './proposal-generator';
import { generators, weightedGenerators } from './command-generators';
import { findViolations } from './invariants';
import { Pick } from './pick';
import { setUpProtectedProject } from './protected-project';
import { bursts, emptyTally, RandomRun } from './random-run';
import { GeneratorContext } from './generator-context';

const numRuns = cases(15);

/** Lists the events that applied commands emitted unexpectedly or failed to emit. */
const findEventMismatches = ({ log, applied }: ProposingNode): readonly string[] =>
  log.flatMap(({ data }, at) => {
    const result = applied[at];
    return data && result ? eventDifferences(decodeEnvelope(data), result) : [`entry ${at} was not applied`];
  });

/** Lists the commands whose rejection was stored without the audit record that it needs. */
const findUnauditedRejections = ({ log, applied }: ProposingNode): readonly string[] =>
  log
    .flatMap(({ data }, at) => {
      const tables =
        applied[at]?.outcome?.status === 'rejected' ? applied[at].changes.map(({ table }) => table.name) : [];
      return data && tables.length > 0 && !tables.includes('audit_records') ? [decodeEnvelope(data).type] : [];
    })
    .filter((type) => type !== 'rollout.update' && type !== 'outcome.reject');

const nameOf = ({ type, version }: CommandDefinition): string => commandName(type, version);
const everyCommand = (): readonly string[] => createRegistry().commands.map(nameOf).sort();
const acceptableCommands = (): readonly string[] => everyCommand().filter((name) => name !== 'outcome.reject@1');

const emptyContext = () => new GeneratorContext(new Pick(1), new StateMachine(createRegistry()).state, 0, new Map(), 0);

/** The commands that create the state in which a rarely accepted command can succeed. */
const prerequisites: Readonly<Record<string, readonly string[]>> = {
  'project.remove@1': ['project.create@1', 'project.delete@2', 'project.remove-part@1'],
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

  it('has a generator for every command', () => {
    const context = emptyContext();
    expect(generators.map((make) => nameOf(make(context).command)).sort()).toEqual(everyCommand());
  });

  it('keeps every invariant after every step, and replays the log to the same state', async () => {
    const tally = emptyTally();
    let choices = weightedGenerators;
    const run = async (list: Parameters<RandomRun['play']>[0]): Promise<void> => {
      const node = new ProposingNode(undefined, (changes) => rows.findUnstorable(changes));
      const checker = new ProtectionChecker();
      let burstCount = 0;
      if (list.length % 2 === 0) await setUpProtectedProject(node);
      await new RandomRun(node, tally, choices).play(list, () => {
        // Each check scans the whole history, so long runs only check every tenth burst.
        if (++burstCount % 10 === 0 || burstCount < 10 || burstCount === list.length)
          expect(findViolations(node)).toEqual([]);
        expect(checker.follow(node.log, node.applied)).toEqual([]);
      });
      expect(() => rows.of(node.applied)).not.toThrow();
      const second = new StateMachine(createRegistry());
      const outcomes = node.log.map((entry) => second.apply(entry).outcome);
      expect(second.hash).toBe(node.machine.hash);
      expect(stateRows(second)).toEqual(stateRows(node.machine));
      expect(outcomes).toEqual(node.applied.map(({ outcome }) => outcome));
      expect(findEventMismatches(node)).toEqual([]);
      expect(findUnauditedRejections(node)).toEqual([]);
    };
    const { commands, codes } = tally;
    const isComplete = (): boolean => acceptableCommands().every((name) => commands.has(name));
    const { seed = Date.now() } = fc.readConfigureGlobal() ?? {};
    // Rarely accepted commands may need more rounds with other seeds. Shrinking a failed run would take hours.
    for (let rounds = 0; rounds < 30 && !isComplete(); rounds++) {
      await fc.assert(fc.asyncProperty(bursts(150), run), { numRuns, seed: seed + rounds, endOnFailure: true });
      choices = favorUnaccepted(commands);
    }
    const { applied, rejected, repeated, unstorable } = tally;
    console.log(
      `${applied} applied, ${rejected} rejected (${[...codes].sort().join(' ')}), ${repeated} duplicates, ` +
        `${unstorable} rejected before the log`,
    );
    // The test is only meaningful if every command was accepted at least once and every other outcome occurred too.
    expect([...commands.keys()].sort()).toEqual(acceptableCommands());
    for (const count of [rejected, repeated, unstorable]) expect(count).toBeGreaterThan(numRuns);
  });
});
