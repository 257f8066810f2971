import type { ClusterMemberEntity, Standing } from './cluster-member.entity';
import type { MemberProgress } from './membership.rules';
import { canBeMade, changesDue, endangersQuorum } from './membership.rules';

const member = (nodeId: string, standing: Standing): ClusterMemberEntity => ({
  ...{ nodeId, standing, incarnation: 'a', raftAddress: '', apiAddress: '', version: '', clusterVersion: 1 },
  ...{ modIndex: 1, createdAt: '', createdBy: null, updatedAt: '', updatedBy: null },
});
const inForce = (voters: string[], learners: string[] = [], outgoing: string[] = []) => ({
  ...{ voters: voters.map(id), learners: learners.map(id), outgoing: outgoing.map(id) },
  ...{ learnersNext: [], autoLeave: true },
});
const id = (nodeId: string): string => `${nodeId}#a`;
const at = (nodeId: string, match: number, isActive = true): MemberProgress => ({
  member: id(nodeId),
  match,
  isActive,
});
const one = (type: string, nodeId: string) => ({ type, member: id(nodeId) });

const both = [member('1', 'voter'), member('2', 'voter')];

describe('pendingChanges', () => {
  it('returns nothing when every member has its desired role', () => {
    const members = [...both, member('3', 'learner'), member('4', 'removed')];
    expect(changesDue(members, inForce(['1', '2'], ['3']), [], 10)).toEqual([]);
  });

  it('adds a new node as a learner', () => {
    expect(changesDue(both, inForce(['1']), [], 10)).toEqual([one('add-learner', '2')]);
  });

  it.each([
    ['too far behind', at('2', 100)],
    ['inactive', at('2', 5_000, false)],
    ['unknown', at('3', 5_000)],
  ])('does not promote a learner that is %s', (_why, progress) => {
    expect(changesDue(both, inForce(['1'], ['2']), [progress], 5_000)).toEqual([]);
  });

  it('promotes a learner that has caught up', () => {
    expect(changesDue(both, inForce(['1'], ['2']), [at('2', 4_900)], 5_000)).toEqual([one('add-voter', '2')]);
  });

  it('demotes a voter', () => {
    const members = [member('1', 'voter'), member('2', 'learner')];
    expect(changesDue(members, inForce(['1', '2']), [], 10)).toEqual([one('add-learner', '2')]);
  });

  it('puts removals first, so that a dead voter stops counting as early as possible', () => {
    const members = [member('1', 'voter'), member('2', 'removed'), member('3', 'voter')];
    const progress = [at('3', 5_000)];
    expect(changesDue(members, inForce(['1', '2'], ['3']), progress, 5_000)).toEqual([
      one('remove', '2'),
      one('add-voter', '3'),
    ]);
  });

  it('returns nothing during joint consensus', () => {
    expect(changesDue(both, inForce(['1'], [], ['1', '9']), [], 10)).toEqual([]);
  });

  it('ignores nodes that have no member row', () => {
    expect(changesDue([member('1', 'voter')], inForce(['1', '7'], ['8']), [], 10)).toEqual([]);
  });
});

describe('isSafeChange', () => {
  const due = (members: ClusterMemberEntity[], voters: string[], learners: string[], living: string[]) => {
    const progress = living.map((nodeId) => at(nodeId, 10));
    const force = inForce(voters, learners);
    return changesDue(members, force, progress, 10).filter((change) => canBeMade(change, force, progress));
  };

  it('delays a removal that would break quorum, without blocking a joining node', () => {
    const members = [member('1', 'removed'), member('2', 'voter'), member('3', 'voter'), member('4', 'voter')];
    expect(due(members, ['1', '2', '3'], [], ['1', '2'])).toEqual([one('add-learner', '4')]);
    expect(due(members, ['1', '2', '3'], ['4'], ['1', '2', '4'])).toEqual([one('add-voter', '4')]);
    expect(due(members, ['1', '2', '3', '4'], [], ['1', '2', '4'])).toEqual([one('remove', '1')]);
  });

  it('promotes another node before removing the only voter', () => {
    const members = [member('1', 'removed'), member('2', 'voter')];
    expect(due(members, ['1'], ['2'], ['1', '2'])).toEqual([one('add-voter', '2')]);
    expect(due(members, ['1', '2'], [], ['1', '2'])).toEqual([one('remove', '1')]);
  });
});

describe('endangersQuorum', () => {
  it.each([
    ['one of three live voters', ['1', '2', '3'], '3', ['1', '2', '3'], false],
    ['the dead voter out of three', ['1', '2', '3'], '3', ['1', '2'], false],
    ['a live voter out of three, one of which is dead', ['1', '2', '3'], '2', ['1', '2'], true],
    ['one of two live voters', ['1', '2'], '2', ['1', '2'], false],
    ['a live voter out of four, one of which is dead', ['1', '2', '3', '4'], '2', ['1', '2', '3'], false],
    ['a live voter out of five, two of which are dead', ['1', '2', '3', '4', '5'], '3', ['1', '2', '3'], true],
    ['a learner', ['1', '2'], '3', ['1'], false],
  ])('evaluates removing %s', (_what, voters, leaving, living, endangers) => {
    expect(endangersQuorum(voters, leaving, living)).toBe(endangers);
  });
});
