import 'reflect-metadata';
import { weightedGenerators } from '../../properties/command-generators';
import { setUpCompany } from '../../properties/company';
import { Pick } from '../../properties/pick';
import { setUpProtectedProject } from '../../properties/protected-project';
import { emptyTally, RandomRun } from '../../properties/random-run';
import { ProposingNode } from '../../support/storage/proposing-node';
import { generateContentHistory } from './content-history';
import { applyStep, LoggingMachine, type Step } from './replay-log';
import { varyLog } from './vary-log';

const setUps: readonly ((node: ProposingNode) => Promise<void>)[] = [
  setUpCompany,
  setUpProtectedProject,
  (node) => setUpProtectedProject(node, { hasConsumer: true }),
];

/** Runs the generators of the property tests, and favors a few neighboring ones, which belong to one feature. */
async function sendRandomCommands(node: ProposingNode, pick: Pick, burstCount: number): Promise<void> {
  const favored = Array.from({ length: 3 }, () => pick.below(weightedGenerators.length)).flatMap((first) =>
    weightedGenerators.slice(first, first + 12),
  );
  const choices = [...weightedGenerators, ...Array.from({ length: 40 }, () => favored).flat()];
  const bursts = Array.from({ length: burstCount }, () => ({ seed: pick.below(2 ** 31), size: 1 + pick.below(2) }));
  await new RandomRun(node, emptyTally(), choices).play(bursts);
}

async function generateCommands(pick: Pick): Promise<readonly Step[]> {
  const machine = new LoggingMachine();
  const node = new ProposingNode(machine);
  await pick.of(setUps)(node);
  await sendRandomCommands(node, pick, 100);
  return machine.steps;
}

/** Sends random commands in a state that the generators would not reach by themselves. */
async function continueLog(log: readonly Step[], pick: Pick): Promise<readonly Step[]> {
  const machine = new LoggingMachine();
  try {
    for (const step of log.slice(0, Math.ceil(log.length / pick.of([1, 1, 1.2, 2])))) applyStep(machine, step);
    await sendRandomCommands(new ProposingNode(machine), pick, 40);
  } catch {
    // The generators do not expect every state. The steps so far are valid.
  }
  return machine.steps;
}

/** A longer log takes too long to replay for each variation. */
const maxExampleSteps = 800;

/** Yields new logs of each kind for every seed. `examples` are the logs to vary and to continue. */
export async function* generateLogs(
  firstSeed: number,
  seedCount: number,
  examples: readonly (readonly Step[])[],
): AsyncGenerator<readonly Step[]> {
  for (let seed = firstSeed; seed < firstSeed + seedCount; seed++) {
    const pick = new Pick(seed);
    const nextSeed = (): number => pick.below(2 ** 31);
    const anExample = (): readonly Step[] => pick.of(examples).slice(0, maxExampleSteps);
    yield await generateCommands(pick);
    for (let count = 0; count < 8; count++) yield generateContentHistory(nextSeed());
    for (let count = 0; count < 3; count++) yield varyLog(anExample(), nextSeed());
    yield await continueLog(anExample(), pick);
    yield await continueLog(anExample(), pick);
  }
}
