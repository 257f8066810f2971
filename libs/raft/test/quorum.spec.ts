import fc from 'fast-check';
import { jointIndex, jointVote, majorityIndex, majorityOf, majorityVote } from '../src/quorum';

const names = ['a', 'b', 'c', 'd', 'e', 'f', 'g'];
const voters = fc.subarray(names, { minLength: 1 });
const half = fc.subarray(names);
const acks = fc.dictionary(fc.constantFrom(...names), fc.nat(9));
const votes = fc.dictionary(fc.constantFrom(...names), fc.boolean()).map((all) => new Map(Object.entries(all)));
const ackOf = (all: Record<string, number>) => (member: string) => all[member] ?? 0;

/** Brute force: returns true if some majority of `members` satisfies the predicate. */
function someMajority(members: readonly string[], satisfies: (member: string) => boolean): boolean {
  if (members.length === 0) return true;
  for (let set = 0; set < 2 ** members.length; set++) {
    const chosen = members.filter((_, at) => (set >> at) & 1);
    if (chosen.length * 2 > members.length && chosen.every(satisfies)) return true;
  }
  return false;
}

/** Brute force: returns true if the members that have not voted yet could still produce a majority. */
function couldWin(members: readonly string[], cast: ReadonlyMap<string, boolean>): boolean {
  return someMajority(members, (member) => cast.get(member) !== false);
}

describe('quorum arithmetic against brute force, up to seven voters', () => {
  it('finds the highest index that some majority has acknowledged', () => {
    fc.assert(
      fc.property(voters, acks, (members, all) => {
        const index = majorityIndex(members, ackOf(all));
        const isAcked = (at: number) => someMajority(members, (member) => ackOf(all)(member) >= at);
        expect(isAcked(index)).toBe(true);
        expect(isAcked(index + 1)).toBe(false);
      }),
      { numRuns: 1000 },
    );
  });

  it('commits in a joint configuration only what a majority of each half has acknowledged', () => {
    fc.assert(
      fc.property(voters, half, acks, (incoming, outgoing, all) => {
        const index = jointIndex({ voters: incoming, outgoing }, ackOf(all));
        const isAcked = (at: number) =>
          [incoming, outgoing].every((members) => someMajority(members, (member) => ackOf(all)(member) >= at));
        expect(isAcked(index)).toBe(true);
        expect(isAcked(index + 1)).toBe(false);
      }),
      { numRuns: 1000 },
    );
  });

  it('wins with a majority in every half, loses once that is impossible, and is pending otherwise', () => {
    fc.assert(
      fc.property(voters, half, votes, (incoming, outgoing, cast) => {
        const halves = [incoming, outgoing];
        const won = halves.every((members) => someMajority(members, (member) => cast.get(member) === true));
        const lost = !halves.every((members) => couldWin(members, cast));
        const expected = won ? 'won' : lost ? 'lost' : 'pending';
        expect(jointVote({ voters: incoming, outgoing }, cast)).toBe(expected);
        if (outgoing.length === 0) expect(majorityVote(incoming, cast)).toBe(expected);
      }),
      { numRuns: 1000 },
    );
  });

  it('ignores acknowledgements and votes from non-voters', () => {
    fc.assert(
      fc.property(voters, acks, votes, (members, all, cast) => {
        const own = Object.fromEntries(Object.entries(all).filter(([member]) => members.includes(member)));
        expect(majorityIndex(members, ackOf(all))).toBe(majorityIndex(members, ackOf(own)));
        const ownVotes = new Map([...cast].filter(([member]) => members.includes(member)));
        expect(majorityVote(members, cast)).toBe(majorityVote(members, ownVotes));
      }),
    );
  });

  it('never lets two disjoint sets of voters both form a majority', () => {
    fc.assert(
      fc.property(fc.integer({ min: 1, max: 7 }), (size) => {
        expect(majorityOf(size) * 2).toBeGreaterThan(size);
        expect(majorityOf(size)).toBeLessThanOrEqual(size);
      }),
    );
  });
});
