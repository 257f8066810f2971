import { Inject, Injectable } from '@nestjs/common';
import { ConsensusNode } from '../../../storage/consensus/consensus-node';

/** How long other patches wait for one that lost a race. Its node may have failed, or its retry may be invalid. */
export const maxClaimMs = 500;

/** Gives a patch priority for its retry, after it lost a race: another write changed the config first. */
interface Claim {
  readonly configNames: readonly string[];
  readonly ended: Promise<void>;
  readonly end: () => void;
}

/**
 * Makes the patches of a config take turns, because concurrent ones would all start from the same version. This affects
 * only who wins a race: `apply` rejects a patch of an outdated version regardless.
 */
@Injectable()
export class PatchQueue {
  /** For each config, the last patch in progress on this node. */
  readonly #lastPatches = new Map<string, Promise<unknown>>();
  /** By command ID, in log order. Every node applies the rejected entries, so all nodes see the same order. */
  readonly #claims = new Map<string, Claim>();

  constructor(@Inject(ConsensusNode) node: Pick<ConsensusNode, 'onApplied'>) {
    node.onApplied(({ commandId, contendedFor }) => {
      if (commandId === null) return;
      // `contendedFor` lists the configs of a patch that lost a race. Any other outcome of its retry ends the claim.
      if (contendedFor) this.#claim(commandId, contendedFor);
      else this.#claims.get(commandId)?.end();
    });
  }

  /** Runs `write` after the earlier patches of these configs on this node. */
  async inTurn<Result>(configNames: readonly string[], write: () => Promise<Result>): Promise<Result> {
    const turn = Promise.allSettled(configNames.flatMap((name) => this.#lastPatches.get(name) ?? [])).then(write);
    for (const name of configNames) this.#lastPatches.set(name, turn);
    try {
      return await turn;
    } finally {
      for (const name of configNames) if (this.#lastPatches.get(name) === turn) this.#lastPatches.delete(name);
    }
  }

  /**
   * Waits for the patches of these configs that lost a race before this command did. Otherwise the leader, which sees
   * each version first, would win every race while it has patches queued, and those on followers would time out.
   */
  async waitForEarlierClaims(commandId: string, configNames: readonly string[]): Promise<void> {
    const earlier: Promise<void>[] = [];
    for (const [id, claim] of this.#claims) {
      if (id === commandId) break;
      if (claim.configNames.some((name) => configNames.includes(name))) earlier.push(claim.ended);
    }
    await Promise.all(earlier);
  }

  #claim(commandId: string, configNames: readonly string[]): void {
    if (configNames.length === 0 || this.#claims.has(commandId)) return;
    let resolve: () => void;
    const ended = new Promise<void>((onEnd) => (resolve = onEnd));
    const end = (): void => {
      clearTimeout(timer);
      this.#claims.delete(commandId);
      resolve();
    };
    const timer = setTimeout(end, maxClaimMs).unref();
    this.#claims.set(commandId, { configNames, ended, end });
  }
}
