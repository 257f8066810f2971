import type { Random } from '../sim/random';
import { compareWithModel, ProtectionInvariant } from './checks';
import type { ControlledNode } from './node';
import { operations, prepare, slotMs } from './operations';
import type { Operation } from './operations';
import { runDueWork } from './request-model';
import { Scenario } from './scenario';

const stepsPerSequence = 50;
/** Longer than the scheduler's pause before it retries a failed expiry, so that every step includes a retry. */
const stepMs = 11_000;

/** Each sequence favors other operations, which reaches rare combinations sooner than one fixed mix. */
const chooseMix = (random: Random): Operation[] =>
  Object.values(operations).flatMap((operation) =>
    Array.from({ length: operation.weight * random.pick([1, 1, 1, 4])! }, () => operation),
  );

/** Runs the sequence of one seed. Returns a report with all its steps if the node and the model disagree. */
async function runSequence(node: ControlledNode, seed: number): Promise<string | undefined> {
  await node.advanceTo((Math.floor(node.now / slotMs) + 1) * slotMs);
  const scenario = new Scenario(node, seed);
  const { model, random, steps } = scenario;
  const mix = chooseMix(random);
  const tick = async (): Promise<void> => {
    model.now += stepMs;
    await node.advanceTo(model.now);
    runDueWork(model);
  };
  await scenario.setUp();
  try {
    await prepare(scenario);
    await compareWithModel(scenario);
    const invariant = new ProtectionInvariant(model);
    await tick();
    for (const end = steps.length + stepsPerSequence; steps.length < end;) {
      const stepCount = steps.length;
      await random.pick(mix)!.run(scenario);
      if (steps.length === stepCount) continue;
      await tick();
      await compareWithModel(scenario);
      invariant.check();
    }
    return undefined;
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return [
      `Seed ${seed} failed. To repeat it, set MODEL_SEED=${seed} MODEL_STEPS=${stepsPerSequence}.`,
      ...steps,
      reason,
    ].join('\n');
  } finally {
    await scenario.tearDown();
  }
}

/** Runs consecutive seeds until they add up to `stepCount` steps. Returns the report of the first one that fails. */
export async function runSequences(
  node: ControlledNode,
  firstSeed: number,
  stepCount: number,
): Promise<string | undefined> {
  for (let seed = firstSeed; seed < firstSeed + stepCount / stepsPerSequence; seed++) {
    const report = await runSequence(node, seed);
    if (report !== undefined) return report;
  }
  return undefined;
}
