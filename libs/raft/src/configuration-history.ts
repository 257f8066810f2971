import { type Configuration, isVoter } from './configuration';
import type { Entry } from './entry';
import type { MemberId } from './identity';

interface IndexedConfiguration {
  readonly index: number;
  readonly configuration: Configuration;
}

/**
 * Every configuration in the log, by index. A member uses the latest one as soon as it is appended, committed or not
 * (thesis 4.1). If that entry is overwritten, the previous configuration applies again.
 */
export class ConfigurationHistory {
  private configurations: IndexedConfiguration[];

  constructor(index: number, configuration: Configuration) {
    this.configurations = [{ index, configuration }];
  }

  get latest(): Configuration {
    return this.configurations.at(-1)!.configuration;
  }

  get latestIndex(): number {
    return this.configurations.at(-1)!.index;
  }

  /** Returns the configuration in effect at `index`, or undefined if that is before the oldest known one. */
  at(index: number): Configuration | undefined {
    return this.configurations.findLast((candidate) => candidate.index <= index)?.configuration;
  }

  /**
   * Records appended entries, which replace everything from their first index onward. Returns true if the configuration
   * in effect may have changed.
   */
  append(entries: readonly Entry[]): boolean {
    let hasChanged = entries.length > 0 && this.truncateFrom(entries[0]!.index);
    for (const entry of entries) {
      if (entry.type !== 'configuration') continue;
      this.configurations.push({ index: entry.index, configuration: entry.configuration });
      hasChanged = true;
    }
    return hasChanged;
  }

  reset(index: number, configuration: Configuration): void {
    this.configurations = [{ index, configuration }];
  }

  /** Drops configurations that no log position from `index` onward can need. */
  forgetBefore(index: number): void {
    const inEffect = this.configurations.findLastIndex((candidate) => candidate.index <= index);
    if (inEffect > 0) this.configurations.splice(0, inEffect);
  }

  /**
   * A member that is not in the latest configuration may still be needed as leader until that configuration is
   * committed (thesis 4.2.2), so this checks every configuration that could still end up in effect.
   */
  mayVoteFrom(committed: number, member: MemberId): boolean {
    const inEffect = this.configurations.findLastIndex((candidate) => candidate.index <= committed);
    return this.configurations
      .slice(Math.max(inEffect, 0))
      .some((candidate) => isVoter(candidate.configuration, member));
  }

  private truncateFrom(index: number): boolean {
    const previousLength = this.configurations.length;
    while (this.configurations.length > 1 && this.latestIndex >= index) this.configurations.pop();
    return this.configurations.length < previousLength;
  }
}
