import 'reflect-metadata';
import { ProposingNode } from '../support/storage/proposing-node';
import { ProtectionChecker, type Reason } from './protection-checker';
import { generators } from './command-generators';
import { Pick } from './pick';
import { setUpProtectedProject } from './protected-project';
import { emptyTally, RandomRun } from './random-run';
import { frequentChangeRequestGenerators, changeRequestGenerators } from './change-request-generators';
import { frequentRolloutGenerators } from './rollout-generators';

/** All commands, weighted towards those that publish a change request or try to bypass one. */
const choices = [
  ...generators,
  ...changeRequestGenerators,
  ...Array.from({ length: 12 }, () => frequentChangeRequestGenerators).flat(),
];
/** Used in every third run only, because staged change requests leave fewer approvals for the others. */
const rolloutChoices = [
  ...generators,
  ...changeRequestGenerators,
  ...Array.from({ length: 8 }, () => [...frequentChangeRequestGenerators, ...frequentRolloutGenerators]).flat(),
];
const burstCount = 150;

export interface ProtectionResult {
  /** The number of changes to protected configs, by the reason they were allowed. */
  readonly reasons: Readonly<Record<Reason, number>>;
  /** The first change made without approval. The runs stop there. */
  readonly fault: string | undefined;
  readonly runs: number;
}

/** Runs random commands against a protected project. Each run has its own seed. */
export async function protectedRuns(maxRuns: number, firstSeed = 1): Promise<ProtectionResult> {
  const reasons: Record<Reason, number> = { approved: 0, undone: 0, urgent: 0, ended: 0, rolledOut: 0 };
  for (let runs = 1; runs <= maxRuns; runs++) {
    const pick = new Pick(firstSeed + runs);
    const node = new ProposingNode();
    const checker = new ProtectionChecker();
    await setUpProtectedProject(node);
    const list = Array.from({ length: burstCount }, () => ({ seed: pick.below(2 ** 31), size: 1 + pick.below(4) }));
    await new RandomRun(node, emptyTally(), runs % 3 === 0 ? rolloutChoices : choices).play(list);
    const [fault] = checker.follow(node.log, node.applied);
    for (const reason of Object.keys(reasons) as Reason[]) reasons[reason] += checker.reasons[reason];
    if (fault !== undefined) return { reasons, fault, runs };
  }
  return { reasons, fault: undefined, runs: maxRuns };
}
