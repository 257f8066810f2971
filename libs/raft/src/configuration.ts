import type { MemberId } from './identity';

/**
 * The cluster's membership. A configuration entry carries the complete configuration, so a single entry or snapshot
 * determines the membership at its index, regardless of what came before.
 */
export interface Configuration {
  /** The voters. In a joint configuration, the incoming half. */
  readonly voters: readonly MemberId[];
  /** The outgoing half of a joint configuration, of which decisions also need a majority. Empty otherwise. */
  readonly outgoing: readonly MemberId[];
  /** Members that replicate the log but do not count toward any quorum. */
  readonly learners: readonly MemberId[];
  /** Voters of the outgoing half that become learners when the joint configuration is left. */
  readonly learnersNext: readonly MemberId[];
  /**
   * Stored with every configuration, and true for a joint one. The leader leaves every joint configuration as soon as
   * it is committed.
   */
  readonly autoLeave: boolean;
}

export function configuration(voters: readonly MemberId[], learners: readonly MemberId[] = []): Configuration {
  return { voters, outgoing: [], learners, learnersNext: [], autoLeave: false };
}

export function isJoint(config: Configuration): boolean {
  return config.outgoing.length > 0;
}

export function isVoter(config: Configuration, member: MemberId): boolean {
  return config.voters.includes(member) || config.outgoing.includes(member);
}

export function isLearner(config: Configuration, member: MemberId): boolean {
  return config.learners.includes(member);
}

/**
 * Returns every member whose vote may count, deduplicated and sorted so that the same input produces the same messages.
 */
export function votersOf(config: Configuration): readonly MemberId[] {
  return [...new Set([...config.voters, ...config.outgoing])].sort();
}

/** Returns every member that the leader replicates to, including itself. */
export function membersOf(config: Configuration): readonly MemberId[] {
  return [...new Set([...config.voters, ...config.outgoing, ...config.learners])].sort();
}
