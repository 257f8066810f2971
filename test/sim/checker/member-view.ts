import type { Configuration, Entry, MemberId, Role } from '@config-guardian/raft';
import type { DurableLog } from './durable-log';
import { LogModel } from './log-model';

interface IndexedConfiguration {
  readonly index: number;
  readonly configuration: Configuration;
}

/** The observed state of a running member. `durable` survives restarts. */
export class MemberView {
  term = 0;
  vote: MemberId | null = null;
  role: Role = 'follower';
  commit = 0;
  /** For a leader, the index of the first entry of its term. */
  termStartIndex = 0;
  /** The last index delivered for applying, and the last one applied. */
  deliveredIndex = 0;
  applied = 0;
  log = new LogModel();
  configurations: IndexedConfiguration[] = [];

  constructor(
    readonly id: MemberId,
    readonly durable: DurableLog,
  ) {}

  get configuration(): Configuration {
    return this.configurations.at(-1)!.configuration;
  }

  get configurationIndex(): number {
    return this.configurations.at(-1)!.index;
  }

  put(entry: Entry): void {
    while (this.configurations.length > 1 && this.configurationIndex >= entry.index) this.configurations.pop();
    if (entry.type === 'configuration') this.configurations.push(entry);
    this.log.put(entry);
  }

  uncommittedChanges(committedIndex: number): number {
    let count = 0;
    for (let at = this.configurations.length - 1; at >= 0 && this.configurations[at]!.index > committedIndex; at--)
      count++;
    return count;
  }
}
