import type { Configuration } from '@config-guardian/raft';
import { type EntryRegistry, nextState } from './entries';
import type { LogModel } from './log-model';
import { require } from './violation';

/** The global history: every entry that any member has reported as committed, in order. */
export class CommittedHistory {
  private readonly terms = [0];
  private readonly states = [0];
  /** For each entry, the term of the member that first reported it as committed. */
  private readonly committedIn = [0];
  configuration: Configuration;

  constructor(
    private readonly entries: EntryRegistry,
    initialConfiguration: Configuration,
  ) {
    this.configuration = initialConfiguration;
  }

  get lastIndex(): number {
    return this.terms.length - 1;
  }

  termAt(index: number): number | undefined {
    return this.terms[index];
  }

  /** The expected state after applying everything up to `index`. */
  stateAt(index: number): number | undefined {
    return this.states[index];
  }

  /** The last entry committed in a term before `term`. Every leader of `term` must have it. */
  lastBefore(term: number): number {
    let index = this.lastIndex;
    while (index > 0 && this.committedIn[index]! >= term) index--;
    return index;
  }

  /** Records that a member has committed up to `commit`. Returns true if that extends the history. */
  extend(log: LogModel, commit: number, term: number, memberId: string): boolean {
    const common = Math.min(commit, this.lastIndex);
    if (common >= log.base) {
      const localTerm = log.termAt(common);
      require(localTerm === this.terms[common], 'State Machine Safety', () =>
        `${memberId} commits term ${localTerm} at ${common}, but term ${this.terms[common]} was already committed there`);
    }
    if (commit <= this.lastIndex) return false;
    for (let index = this.lastIndex + 1; index <= commit; index++) {
      const localTerm = log.termAt(index);
      const entry = localTerm === undefined ? undefined : this.entries.find(index, localTerm);
      require(entry !== undefined, 'State Machine Safety', () =>
        `${memberId} commits ${index}, which is not in its log`);
      this.terms.push(entry.term);
      this.states.push(nextState(this.states.at(-1)!, entry, entry.digest));
      this.committedIn.push(term);
      if (entry.configuration !== null) this.configuration = entry.configuration;
    }
    return true;
  }
}
