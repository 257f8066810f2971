import { Comparison } from './checks';
import { promoteFields } from './field-operations';
import { type Operation, slotAfter, stepMs } from './generators';
import { PermanenceInvariant, ProtectionInvariant, requireCopiesEqualSources, RolloutInvariant } from './invariants';
import { keepCopy, linkOperations, removeLinks } from './link-operations';
import type { ControlledNode } from './node';
import { NodeView } from './node-view';
import { operations, prepare, rareOperations } from './operations';
import { writePassword } from './password-operations';
import { runDueWork } from './request-model';
import { checkHistory, requireUsedVersionsKept, retentionOperations } from './retention-operations';
import { rolloutOperations } from './rollout-operations';
import { rotationOperations } from './rotation-operations';
import { Scenario } from './scenario';

export const stepsPerSequence = 100;

/** Each sequence favors other operations, which reaches rare combinations sooner than one fixed mix. */
const chooseMix = ({
  random,
  hasRollouts,
  hasRareOperations,
  hasRetention,
  hasFieldPromotions,
  hasRotations,
  hasLinks,
  hasKeptCopies,
  hasRisks,
}: Scenario): Operation[] =>
  Object.values({
    ...operations,
    ...(hasRollouts && rolloutOperations),
    ...(hasRotations && rotationOperations),
    ...(hasRareOperations && rareOperations),
    ...(hasRetention && retentionOperations),
    ...(hasFieldPromotions && { promoteFields }),
    ...(hasLinks && linkOperations),
    ...(hasKeptCopies && { keepCopy }),
    ...(hasRisks && { writePassword }),
  }).flatMap((operation) => Array.from({ length: operation.weight * random.pick([1, 1, 1, 4])! }, () => operation));

/**
 * Runs the sequence of one seed. Returns a report with all its steps if the node and the model disagree, and otherwise
 * adds them to `agreedSteps`.
 */
export async function runSequence(
  node: ControlledNode,
  seed: number,
  agreedSteps: string[] = [],
): Promise<string | undefined> {
  await node.advanceTo(slotAfter(node.now, 1));
  const scenario = new Scenario(node, seed);
  const { model, random, steps } = scenario;
  const mix = chooseMix(scenario);
  const view = new NodeView(scenario);
  const [comparison, protection] = [new Comparison(scenario, view), new ProtectionInvariant(scenario, view)];
  const rollouts = new RolloutInvariant(scenario, view);
  await scenario.setUp();
  try {
    await prepare(scenario);
    const permanence = new PermanenceInvariant(model);
    const endStep = async (options = {}): Promise<void> => {
      await comparison.adoptListOrdersBefore(model.now + stepMs);
      model.now += stepMs;
      await node.advanceTo(model.now);
      runDueWork(model);
      await view.refresh(options);
      protection.check();
      rollouts.check();
      requireCopiesEqualSources(scenario, view);
      await comparison.check(options);
      permanence.check();
      requireUsedVersionsKept(scenario);
    };
    await endStep();
    for (const end = steps.length + stepsPerSequence; steps.length < end;) {
      const stepCount = steps.length;
      await random.pick(mix)!.run(scenario);
      if (steps.length > stepCount) await endStep();
    }
    // This shows that the values which the model considers permanent are the ones that remain.
    steps.push('wait until all temporary changes have expired');
    model.now = Math.max(model.now, ...model.requests.map(({ until = 0 }) => until));
    // An expiry that another temporary value blocks succeeds in the second pass.
    await node.advanceTo(model.now);
    runDueWork(model);
    await endStep({ isFinal: true });
    if (scenario.hasRetention) for (const config of model.configs) await checkHistory(scenario, config);
    agreedSteps.push(...steps);
    return undefined;
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return [
      `Seed ${seed} failed. To repeat it: node test/model/run-seeds.cjs ${seed} ${stepsPerSequence}`,
      ...steps,
      reason,
    ].join('\n');
  } finally {
    await removeLinks(scenario);
    await scenario.tearDown();
  }
}

/** Runs every `stride`-th seed until they add up to `stepCount` steps. Returns the report of the first one that fails. */
export async function runSequences(
  node: ControlledNode,
  firstSeed: number,
  stepCount: number,
  stride = 1,
): Promise<string | undefined> {
  for (let count = 0; count < stepCount / stepsPerSequence; count++) {
    const report = await runSequence(node, firstSeed + count * stride);
    if (report !== undefined) return report;
  }
  return undefined;
}
