import { decodeEnvelope } from '../../apps/server/src/storage/consensus/envelope';
import type { PendingRows } from '../../apps/server/src/storage/consensus/persister/pending';
import { StateMachine } from '../../apps/server/src/storage/consensus/state-machine';
import { eventDifferences } from '../support/storage/command-events';
import { createRegistry } from '../support/node/every-feature';
import { ProposingNode } from '../support/storage/proposing-node';
import { stateRows } from '../support/storage/state-rows';
import { ProtectionChecker } from './protection-checker';
import type { ProposalGenerator } from './proposal-generator';
import { weightedGenerators } from './command-generators';
import { findViolations } from './invariants';
import { setUpProtectedProject } from './protected-project';
import { type Burst, RandomRun, type Tally } from './random-run';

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

/** Plays the bursts on a new node, checks the invariants along the way, and replays its log to the same state. */
export async function playCheckedRun(
  list: readonly Burst[],
  rows: PendingRows,
  tally: Tally,
  choices: readonly ProposalGenerator[] = weightedGenerators,
): Promise<void> {
  const node = new ProposingNode(undefined, (changes) => rows.findUnstorable(changes));
  const checker = new ProtectionChecker();
  let burstCount = 0;
  if (list.length % 2 === 0) await setUpProtectedProject(node, { hasConsumer: list.length % 4 === 0 });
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
}
