import { type Configuration, isJoint } from './configuration';
import { invariant } from './errors';
import { type MemberId, nodeOf } from './identity';
import { type MemberChange, type MembershipChange, refuse, type Refused } from './membership-change';

/** Returns the configuration that results from a change, or the reason why the change is not allowed. */
export function applyChange(current: Configuration, change: MembershipChange): Configuration | Refused {
  invariant(!isJoint(current), 'a joint configuration must be left before the next change');
  const target = change.changes.reduce(withChange, current);
  const refusal = validateTarget(current, target);
  if (refusal !== null) return refusal;
  const isSimpleChange = change.transition === 'auto' && countChangedVoters(current, target) <= 1;
  return isSimpleChange ? target : enterJoint(current, target);
}

/** The second step of a joint change: only the incoming half remains, and demoted voters become learners. */
export function leaveJoint(current: Configuration): Configuration {
  return {
    voters: current.voters,
    outgoing: [],
    learners: [...current.learners, ...current.learnersNext].sort(),
    learnersNext: [],
    autoLeave: false,
  };
}

/**
 * The first step of a joint change. A demoted voter still votes in the outgoing half, so it cannot be a learner yet.
 */
function enterJoint(current: Configuration, target: Configuration): Configuration {
  const stillVoting = (member: MemberId) => current.voters.includes(member);
  return {
    voters: target.voters,
    outgoing: current.voters,
    learners: target.learners.filter((member) => !stillVoting(member)),
    learnersNext: target.learners.filter(stillVoting),
    autoLeave: true,
  };
}

function withChange(config: Configuration, { type, member }: MemberChange): Configuration {
  const without = (members: readonly MemberId[]) => members.filter((other) => other !== member);
  const voters = without(config.voters);
  const learners = without(config.learners);
  if (type === 'add-voter') voters.push(member);
  if (type === 'add-learner') learners.push(member);
  return { ...config, voters: voters.sort(), learners: learners.sort() };
}

function validateTarget(current: Configuration, target: Configuration): Refused | null {
  if (target.voters.length === 0) return refuse('no-voters');
  const members = [...target.voters, ...target.learners];
  if (new Set(members.map(nodeOf)).size < members.length) return refuse('two-incarnations');
  const isUnchanged = sameMembers(current.voters, target.voters) && sameMembers(current.learners, target.learners);
  return isUnchanged ? refuse('no-change') : null;
}

/** Majorities of two sets that differ by one member always overlap. If the sets differ by more, they may not. */
function countChangedVoters(current: Configuration, target: Configuration): number {
  const gained = target.voters.filter((member) => !current.voters.includes(member)).length;
  const lost = current.voters.filter((member) => !target.voters.includes(member)).length;
  return gained + lost;
}

function sameMembers(one: readonly MemberId[], other: readonly MemberId[]): boolean {
  return one.length === other.length && one.every((member) => other.includes(member));
}
