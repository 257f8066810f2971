import type { Configuration, Entry } from '@config-guardian/raft';
import { crc32c } from '../../../libs/raft-node/src/crc32c';
import { require } from './violation';

export interface KnownEntry {
  readonly term: number;
  readonly previousTerm: number;
  readonly digest: number;
  readonly configuration: Configuration | null;
}

/**
 * Every entry that has appeared in any log. Checks Log Matching per entry: an index and a term identify one content and
 * one predecessor, and so, by induction, the whole log up to that index.
 */
export class EntryRegistry {
  private readonly entriesByIndex: KnownEntry[][] = [];

  record(entry: Entry, previousTerm: number, memberId: string): void {
    const { index, term } = entry;
    const existing = this.find(index, term);
    const digest = digestOf(entry);
    if (existing === undefined) {
      const configuration = entry.type === 'configuration' ? entry.configuration : null;
      (this.entriesByIndex[index] ??= []).push({ term, previousTerm, digest, configuration });
      require(previousTerm <= term, 'Log Matching', () =>
        `${memberId}: the term decreases at ${index}, from ${previousTerm} to ${term}`);
      return;
    }
    require(existing.digest === digest, 'Log Matching', () =>
      `${memberId} has a different entry at (${index}, term ${term})`);
    require(existing.previousTerm === previousTerm, 'Log Matching', () =>
      `${memberId}: (${index}, term ${term}) follows term ${previousTerm}, but term ${existing.previousTerm} in another log`);
  }

  find(index: number, term: number): KnownEntry | undefined {
    return this.entriesByIndex[index]?.find((entry) => entry.term === term);
  }
}

export function digestOf(entry: Entry): number {
  switch (entry.type) {
    case 'command':
      return crc32c(Buffer.from(entry.data.buffer, entry.data.byteOffset, entry.data.byteLength), 0);
    case 'no-op':
      return 1;
    case 'configuration':
      return crc32c(Buffer.from(JSON.stringify(entry.configuration)), 0);
    default:
      return entry satisfies never;
  }
}

/** The state that results from applying this entry to `state`. */
export function nextState(state: number, { term }: { readonly term: number }, digest: number): number {
  return (Math.imul(state ^ digest, 0x9e3779b1) + term) >>> 0;
}
