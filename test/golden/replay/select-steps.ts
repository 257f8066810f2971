import type { AppliedEntry } from '../../../apps/server/src/storage/consensus/state-machine';
import type { Site } from './mutations';
import { type Build, kindCount, loadProbedBuild } from './probed-build';
import type { Step } from './replay-log';

/** Something that a step did: a site had a kind of value, or a command had an outcome or changed a table. */
type Behavior = number | string;

/** A wrong value inside a diff often leads to the same result, so one example is not enough. */
const logsPerDiffBehavior = 5;

function effectsOf({ envelope }: Step, { outcome, changes }: AppliedEntry): readonly Behavior[] {
  const command = `${envelope.type}@${envelope.version}`;
  return [
    `${command} ${outcome?.status === 'rejected' ? outcome.code : 'applied'}`,
    ...changes.map(({ table, before, after }) => `${command} ${table.name} ${Boolean(before)} ${Boolean(after)}`),
  ];
}

/** Reduces logs to the steps that make the frozen code do something new, and those that they may depend on. */
export class StepSelector {
  readonly #build: Build;
  /** The number of selected logs that have each behavior. */
  readonly #logCounts = new Map<Behavior, number>();
  readonly #observed = new Set<number>();
  readonly #evaluatedSites = new Set<number>();

  constructor(private readonly sites: readonly Site[]) {
    this.#build = loadProbedBuild(sites, (site, kind) => this.#observed.add(site * kindCount + kind));
    this.#takeObservations();
  }

  get unevaluatedSites(): readonly Site[] {
    return this.sites.filter((_site, id) => !this.#evaluatedSites.has(id));
  }

  /** Forgets the logs so far, to select from them again in another order. */
  reset(): void {
    this.#logCounts.clear();
  }

  select(log: readonly Step[]): readonly Step[] {
    const machine = this.#build.createMachine();
    const selected: Step[] = [];
    const gained = new Set<Behavior>();
    let neededCount = 0;
    for (const step of log) {
      let applied: AppliedEntry;
      try {
        applied = this.#build.applyStep(machine, step);
      } catch {
        // No node would have proposed this step.
        this.#observed.clear();
        break;
      }
      // A rejection discards what the command has computed, so it does not stand for the same values in a success.
      const sign = applied.outcome?.status === 'applied' ? 1 : -1;
      const behaviors = [...this.#takeObservations().map((value) => sign * value), ...effectsOf(step, applied)];
      const newBehaviors = behaviors.filter((behavior) => !gained.has(behavior) && this.#isLacking(behavior));
      if (newBehaviors.length > 0 || applied.changes.some(({ table }) => table.kind === 'current')) selected.push(step);
      if (newBehaviors.length > 0) neededCount = selected.length;
      for (const behavior of newBehaviors) gained.add(behavior);
    }
    for (const behavior of gained) this.#logCounts.set(behavior, (this.#logCounts.get(behavior) ?? 0) + 1);
    return selected.slice(0, neededCount);
  }

  #isLacking(behavior: Behavior): boolean {
    const site = typeof behavior === 'number' ? this.sites[Math.floor(Math.abs(behavior) / kindCount)] : undefined;
    return (this.#logCounts.get(behavior) ?? 0) < (site?.file.startsWith('libs/') ? logsPerDiffBehavior : 1);
  }

  #takeObservations(): readonly number[] {
    const observations = [...this.#observed];
    this.#observed.clear();
    for (const observation of observations) this.#evaluatedSites.add(Math.floor(observation / kindCount));
    return observations;
  }
}
