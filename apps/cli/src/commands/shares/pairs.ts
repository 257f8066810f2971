// Decides which projects `cg share add` and `cg link add` connect. Names are matched only here: the server stores IDs.

/** A project or environment at one end of a link. */
export interface Party {
  readonly id: string;
  /** Such as `shop/production`, or the ID if the user cannot see the project. */
  readonly label: string;
  readonly environment: string | null;
  /** Undefined if the user cannot see the project. */
  readonly isProtected?: boolean | undefined;
}

/** A project that the user has named. */
export interface Side {
  /** Its environments, or else the project itself. */
  readonly parties: readonly Party[];
  /** Set if `parties` are its environments. */
  readonly hasEnvironments: boolean;
}

export interface Pair {
  readonly owner: Party;
  readonly consumer: Party;
}

export interface Pairing {
  readonly pairs: readonly Pair[];
  /** The consumers that have no environment of the owner to pair with. */
  readonly unpaired: readonly Party[];
  /** Whether the pairs follow from names of environments, which the user must confirm. */
  readonly isProposed: boolean;
}

export const sideOf = (party: Party): Side => ({ parties: [party], hasEnvironments: false });

/** Two single projects form a pair. Otherwise environments with equal names do. */
export function pairUp(owner: Side, consumer: Side): Pairing {
  const isProposed = owner.hasEnvironments || consumer.hasEnvironments;
  // An environment that the user has named selects its counterpart, and leaves out the consumer's other environments.
  const selected = owner.hasEnvironments ? null : (owner.parties[0]?.environment ?? null);
  const counterparts = consumer.parties.filter(({ environment }) => selected !== null && environment === selected);
  const pairs: Pair[] = [];
  const unpaired: Party[] = [];
  for (const party of counterparts.length > 0 ? counterparts : consumer.parties) {
    const match = owner.parties.find(
      ({ environment }) => !isProposed || (environment !== null && environment === party.environment),
    );
    if (match) pairs.push({ owner: match, consumer: party });
    else unpaired.push(party);
  }
  return { pairs, unpaired, isProposed };
}

/** Drops the pairs that the user has named twice, as in `shop shop/production`. */
export function mergePairings(pairings: readonly Pairing[]): Pairing {
  const pairs = new Map(pairings.flatMap((pairing) => pairing.pairs).map((pair) => [pair.consumer.id, pair]));
  const unpaired = new Map(pairings.flatMap((pairing) => pairing.unpaired).map((party) => [party.id, party]));
  return {
    pairs: [...pairs.values()],
    unpaired: [...unpaired.values()].filter(({ id }) => !pairs.has(id)),
    isProposed: pairings.some(({ isProposed }) => isProposed),
  };
}
