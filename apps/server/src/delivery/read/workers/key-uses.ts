import type { UsedApiKey } from '../api-key-usage';

/** The reads with one API key that a worker has served. */
export interface KeyUses extends UsedApiKey {
  readonly countsByAddress: readonly (readonly [address: string, count: number])[];
}

/** Collects which addresses have read with which API keys since a worker's last report to the node. */
export class WorkerKeyUses {
  readonly #byHash = new Map<string, { readonly projectId: string; readonly counts: Map<string, number> }>();

  add({ projectId, apiKeyHash }: UsedApiKey, address: string): void {
    let uses = this.#byHash.get(apiKeyHash);
    if (!uses) {
      uses = { projectId, counts: new Map() };
      this.#byHash.set(apiKeyHash, uses);
    }
    uses.counts.set(address, (uses.counts.get(address) ?? 0) + 1);
  }

  drain(): readonly KeyUses[] {
    const uses = Array.from(this.#byHash, ([apiKeyHash, { projectId, counts }]) => ({
      projectId,
      apiKeyHash,
      countsByAddress: [...counts],
    }));
    this.#byHash.clear();
    return uses;
  }
}
