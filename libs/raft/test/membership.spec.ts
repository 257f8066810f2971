import * as fc from 'fast-check';
import {
  configuration,
  type Configuration,
  isJoint,
  type MemberChange,
  type MembershipChange,
  membersOf,
} from '@config-guardian/raft';
import { applyChange, leaveJoint } from '../src/membership';

const names = ['a', 'b', 'c', 'd', 'e', 'f'];
const startConfiguration = fc.tuple(fc.subarray(names, { minLength: 1 }), fc.subarray(names)).map(([voters, others]) =>
  configuration(
    voters,
    others.filter((member) => !voters.includes(member)),
  ),
);
const change: fc.Arbitrary<MembershipChange> = fc.record({
  type: fc.constant('change' as const),
  changes: fc.array(
    fc.record<MemberChange>({
      type: fc.constantFrom('add-voter', 'add-learner', 'remove'),
      member: fc.constantFrom(...names),
    }),
    { minLength: 1, maxLength: 5 },
  ),
  transition: fc.constantFrom('auto' as const, 'joint' as const),
});

/** Returns every set of members that forms a quorum under this configuration. */
function quorumsOf(config: Configuration): string[][] {
  const members = membersOf(config);
  const sets = Array.from({ length: 2 ** members.length }, (_, set) => members.filter((_m, at) => (set >> at) & 1));
  const majority = (half: readonly string[], set: string[]) =>
    half.length === 0 || half.filter((member) => set.includes(member)).length * 2 > half.length;
  return sets.filter((set) => majority(config.voters, set) && majority(config.outgoing, set));
}

const overlap = (one: Configuration, other: Configuration) =>
  quorumsOf(one).every((set) => quorumsOf(other).every((otherSet) => set.some((member) => otherSet.includes(member))));

describe('membership changes', () => {
  it("produces only configurations whose quorums all overlap with the previous one's", async () => {
    await fc.assert(
      fc.property(startConfiguration, change, (from, requested) => {
        const next = applyChange(from, requested);
        if ('ok' in next) return;
        expect(overlap(from, next)).toBe(true);
        if (isJoint(next)) expect(overlap(next, leaveJoint(next))).toBe(true);
      }),
      { numRuns: 60 },
    );
  });

  it('reaches the same members through a joint configuration as directly', async () => {
    await fc.assert(
      fc.property(startConfiguration, change, (from, requested) => {
        const direct = applyChange(from, { ...requested, transition: 'auto' });
        const joint = applyChange(from, { ...requested, transition: 'joint' });
        if ('ok' in direct || 'ok' in joint) return void expect(joint).toEqual(direct);
        const end = isJoint(direct) ? leaveJoint(direct) : direct;
        expect(leaveJoint(joint)).toEqual(end);
      }),
    );
  });

  it('never makes a member both a voter and a learner', async () => {
    await fc.assert(
      fc.property(startConfiguration, change, (from, requested) => {
        const next = applyChange(from, requested);
        if ('ok' in next) return;
        const voting = [...next.voters, ...next.outgoing];
        expect(next.learners.filter((member) => voting.includes(member))).toEqual([]);
        expect(next.learnersNext.every((member) => next.outgoing.includes(member))).toBe(true);
      }),
    );
  });
});
