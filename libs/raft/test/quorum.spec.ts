import * as fc from 'fast-check';
import { cases } from '../../../test/support/runner/cases';
import { jointIndex, jointVote, majorityIndex, majorityOf, majorityVote } from '../src/quorum';

const names = ['a', 'b', 'c', 'd', 'e', 'f', 'g'];
const voters = fc.subarray(names, { minLength: 1 });
const half = fc.subarray(names);
const acks = fc.dictionary(fc.constantFrom(...names), fc.nat(9));
const votes = fc
  .dictionary(fc.constantFrom(...names), fc.boolean())
  .map((byMember) => new Map(Object.entries(byMember)));
const ackOf = (byMember: Record<string, number>) => (member: string) => byMember[member] ?? 0;

/** Brute force: returns true if some majority of `members` satisfies the predicate. */
function someMajority(members: readonly string[], satisfies: (member: string) => boolean): boolean {
  if (members.length === 0) return true;
  for (let set = 0; set < 2 ** members.length; set++) {
    const subset = members.filter((_, at) => (set >> at) & 1);
    if (subset.length * 2 > members.length && subset.every(satisfies)) return true;
  }
  return false;
}

/** Brute force: returns true if the members that have not voted yet could still produce a majority. */
function couldWin(members: readonly string[], castVotes: ReadonlyMap<string, boolean>): boolean {
  return someMajority(members, (member) => castVotes.get(member) !== false);
}

describe('quorum arithmetic against brute force, up to seven voters', () => {
  it('finds the highest index that some majority has acknowledged', async () => {
    await fc.assert(
      fc.property(voters, acks, (members, byMember) => {
        const index = majorityIndex(members, ackOf(byMember));
        const isAcked = (at: number) => someMajority(members, (member) => ackOf(byMember)(member) >= at);
        expect(isAcked(index)).toBe(true);
        expect(isAcked(index + 1)).toBe(false);
      }),
      { numRuns: cases(200) },
    );
  });

  it('commits in a joint configuration only what a majority of each half has acknowledged', async () => {
    await fc.assert(
      fc.property(voters, half, acks, (incoming, outgoing, byMember) => {
        const index = jointIndex({ voters: incoming, outgoing }, ackOf(byMember));
        const isAcked = (at: number) =>
          [incoming, outgoing].every((members) => someMajority(members, (member) => ackOf(byMember)(member) >= at));
        expect(isAcked(index)).toBe(true);
        expect(isAcked(index + 1)).toBe(false);
      }),
      { numRuns: cases(200) },
    );
  });

  it('wins with a majority in every half, loses once that is impossible, and is pending otherwise', async () => {
    await fc.assert(
      fc.property(voters, half, votes, (incoming, outgoing, castVotes) => {
        const halves = [incoming, outgoing];
        const won = halves.every((members) => someMajority(members, (member) => castVotes.get(member) === true));
        const lost = !halves.every((members) => couldWin(members, castVotes));
        const expected = won ? 'won' : lost ? 'lost' : 'pending';
        expect(jointVote({ voters: incoming, outgoing }, castVotes)).toBe(expected);
        if (outgoing.length === 0) expect(majorityVote(incoming, castVotes)).toBe(expected);
      }),
      { numRuns: cases(200) },
    );
  });

  it('ignores acknowledgements and votes from non-voters', async () => {
    await fc.assert(
      fc.property(voters, acks, votes, (members, byMember, castVotes) => {
        const voterAcks = Object.fromEntries(Object.entries(byMember).filter(([member]) => members.includes(member)));
        expect(majorityIndex(members, ackOf(byMember))).toBe(majorityIndex(members, ackOf(voterAcks)));
        const ownVotes = new Map([...castVotes].filter(([member]) => members.includes(member)));
        expect(majorityVote(members, castVotes)).toBe(majorityVote(members, ownVotes));
      }),
    );
  });

  it('never lets two disjoint sets of voters both form a majority', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 7 }), (size) => {
        expect(majorityOf(size) * 2).toBeGreaterThan(size);
        expect(majorityOf(size)).toBeLessThanOrEqual(size);
      }),
    );
  });
});
