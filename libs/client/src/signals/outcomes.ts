import { maxOutcomeNameLength, maxOutcomes, type SignalTotals } from './signal-source';
import { Tally } from './tally';

/**
 * Counts the successes and failures that a service reports itself, as in `record('send-mail', false)`. The cluster
 * judges changes by these counts. Invalid arguments cause a warning instead of an exception, because services call
 * `record` in their error handlers.
 */
export class Outcomes {
  readonly #tallies = new Map<string, Tally>();
  readonly #warnedProblems = new Set<string>();

  constructor(private readonly warn: (message: string) => void) {}

  record(name: string, ok: boolean): void {
    if (typeof ok !== 'boolean') return this.#ignore(name, 'the second argument must be true or false');
    if (!this.#tallies.has(name)) {
      const problem = this.#findProblem(name);
      if (problem) return this.#ignore(name, problem);
      this.#tallies.set(name, new Tally());
    }
    const isBad = !ok;
    this.#tallies.get(name)?.add(isBad);
  }

  read(): SignalTotals {
    if (this.#tallies.size === 0) return {};
    return { outcomes: Object.fromEntries([...this.#tallies].map(([name, tally]) => [name, tally.read()])) };
  }

  #findProblem(name: unknown): string | undefined {
    const isPrintable = typeof name === 'string' && /^[^\p{Control}\p{Surrogate}]+$/u.test(name);
    if (!isPrintable || name.length > maxOutcomeNameLength)
      return `the name must be a string of 1 to ${maxOutcomeNameLength} printable characters`;
    if (name in Object.prototype) return 'JavaScript objects reserve this name. Choose another one';
    if (this.#tallies.size >= maxOutcomes)
      return `a client counts at most ${maxOutcomes} names. Use one name for each kind of work, without IDs`;
    return undefined;
  }

  #ignore(name: unknown, problem: string): void {
    // Each problem is logged once, because a service may repeat the call on every request.
    if (this.#warnedProblems.has(problem)) return;
    this.#warnedProblems.add(problem);
    const label = typeof name === 'string' ? JSON.stringify(name.slice(0, 100)) : typeof name;
    this.warn(`Ignoring record(${label}): ${problem}.`);
  }
}
