import { hourOf } from '../api-key-log';
import type { UsedApiKey } from '../api-key-usage';

/** The reads with one API key that a worker has served. */
export interface KeyUses extends UsedApiKey {
  readonly countsByAddress: readonly (readonly [address: string, count: number])[];
}

interface UsesInHour {
  readonly projectId: string;
  /** The node has received these addresses, or will with the next report. */
  readonly knownAddresses: Set<string>;
  readonly unreportedCounts: Map<string, number>;
}

/** Further addresses, and longer texts than any IP address, are reported again and again instead of being remembered. */
export const maxKnownAddresses = 10_000;
const maxAddressLength = 45;

/**
 * Collects which addresses read with which API keys, for a worker's reports to the node. The node logs an address once
 * an hour, so reporting it more often would only slow down reads.
 */
export class WorkerKeyUses {
  readonly #byHash = new Map<string, UsesInHour>();
  #knownCount = 0;
  #hour = hourOf(Date.now());

  add({ projectId, apiKeyHash }: UsedApiKey, address: string): void {
    const { knownAddresses, unreportedCounts } = this.#byHash.get(apiKeyHash) ?? this.#addKey(projectId, apiKeyHash);
    const isKnown = knownAddresses.has(address);
    // One read in each report keeps the key's last use up to date.
    if (isKnown && unreportedCounts.size > 0) return;
    unreportedCounts.set(address, (unreportedCounts.get(address) ?? 0) + 1);
    if (isKnown || this.#knownCount >= maxKnownAddresses || address.length > maxAddressLength) return;
    // A substring keeps its whole header in memory, and a copy does not.
    knownAddresses.add(Buffer.from(address).toString());
    this.#knownCount += 1;
  }

  drain(): readonly KeyUses[] {
    const report: KeyUses[] = [];
    for (const [apiKeyHash, { projectId, unreportedCounts }] of this.#byHash) {
      if (unreportedCounts.size > 0) report.push({ projectId, apiKeyHash, countsByAddress: [...unreportedCounts] });
      unreportedCounts.clear();
    }
    this.#forgetEarlierHour();
    return report;
  }

  #addKey(projectId: string, apiKeyHash: string): UsesInHour {
    const uses = { projectId, knownAddresses: new Set<string>(), unreportedCounts: new Map<string, number>() };
    this.#byHash.set(apiKeyHash, uses);
    return uses;
  }

  #forgetEarlierHour(): void {
    const hour = hourOf(Date.now());
    if (hour === this.#hour) return;
    this.#hour = hour;
    this.#byHash.clear();
    this.#knownCount = 0;
  }
}
