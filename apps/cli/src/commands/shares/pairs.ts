// Decides which projects `cg share add` and `cg link add` connect. Names are matched only here: the server stores IDs.

/** A project or environment at one end of a link. */
export interface LinkEnd {
  readonly id: string;
  /** Such as `shop/production`, or the ID if the user cannot see the project. */
  readonly label: string;
  readonly environment: string | null;
  /** Undefined if the user cannot see the project. */
  readonly isProtected?: boolean | undefined;
}

/** The ends that one name on the command line can stand for. */
export interface Candidates {
  /** Its environments, or else the project itself. */
  readonly ends: readonly LinkEnd[];
  /** Set if `ends` are its environments. */
  readonly hasEnvironments: boolean;
}

export interface Pair {
  readonly owner: LinkEnd;
  readonly consumer: LinkEnd;
}

export interface Pairing {
  readonly pairs: readonly Pair[];
  /** The consumers that have no environment of the owner to pair with. */
  readonly unpaired: readonly LinkEnd[];
  /** Whether the pairs follow from names of environments, which the user must confirm. */
  readonly isProposed: boolean;
}

export const onlyCandidate = (end: LinkEnd): Candidates => ({ ends: [end], hasEnvironments: false });

/** Two single projects form a pair. Otherwise environments with equal names do. */
export function pairUp(owner: Candidates, consumer: Candidates): Pairing {
  const isProposed = owner.hasEnvironments || consumer.hasEnvironments;
  // An environment that the user has named selects its counterpart, and leaves out the consumer's other environments.
  const selected = owner.hasEnvironments ? null : (owner.ends[0]?.environment ?? null);
  const counterparts = consumer.ends.filter(({ environment }) => selected !== null && environment === selected);
  const pairs: Pair[] = [];
  const unpaired: LinkEnd[] = [];
  for (const end of counterparts.length > 0 ? counterparts : consumer.ends) {
    const match = owner.ends.find(
      ({ environment }) => !isProposed || (environment !== null && environment === end.environment),
    );
    if (match) pairs.push({ owner: match, consumer: end });
    else unpaired.push(end);
  }
  return { pairs, unpaired, isProposed };
}

/** Drops the pairs that the user has named twice, as in `shop shop/production`. */
export function mergePairings(pairings: readonly Pairing[]): Pairing {
  const pairs = new Map(pairings.flatMap((pairing) => pairing.pairs).map((pair) => [pair.consumer.id, pair]));
  const unpaired = new Map(pairings.flatMap((pairing) => pairing.unpaired).map((end) => [end.id, end]));
  return {
    pairs: [...pairs.values()],
    unpaired: [...unpaired.values()].filter(({ id }) => !pairs.has(id)),
    isProposed: pairings.some(({ isProposed }) => isProposed),
  };
}
