import type { ClusterMemberEntity, DesiredRole } from './cluster-member.entity';
import { endangersQuorum, isSafeChange, type MemberProgress, pendingChanges } from './membership.rules';

const member = (nodeId: string, standing: DesiredRole): ClusterMemberEntity => ({
  nodeId,
  standing,
  incarnation: 'a',
  raftAddress: '',
  apiAddress: '',
  version: '',
  clusterVersion: 1,
  modIndex: 1,
  createdAt: '',
  createdBy: null,
  updatedAt: '',
  updatedBy: null,
});
const aConfiguration = (voters: string[], learners: string[] = [], outgoing: string[] = []) => ({
  voters: voters.map(id),
  learners: learners.map(id),
  outgoing: outgoing.map(id),
  learnersNext: [],
  autoLeave: true,
});
const id = (nodeId: string): string => `${nodeId}#a`;
const progressOf = (nodeId: string, match: number, isActive = true): MemberProgress => ({
  member: id(nodeId),
  match,
  isActive,
});
const aChange = (type: string, nodeId: string) => ({ type, member: id(nodeId) });

const twoVoters = [member('1', 'voter'), member('2', 'voter')];

describe('pendingChanges', () => {
  it('returns nothing when every member has its desired role', () => {
    const members = [...twoVoters, member('3', 'learner'), member('4', 'removed')];
    expect(pendingChanges(members, aConfiguration(['1', '2'], ['3']), [], 10)).toEqual([]);
  });

  it('adds a new node as a learner', () => {
    expect(pendingChanges(twoVoters, aConfiguration(['1']), [], 10)).toEqual([aChange('add-learner', '2')]);
  });

  it.each([
    ['too far behind', progressOf('2', 100)],
    ['inactive', progressOf('2', 5_000, false)],
    ['unknown', progressOf('3', 5_000)],
  ])('does not promote a learner that is %s', (_why, progress) => {
    expect(pendingChanges(twoVoters, aConfiguration(['1'], ['2']), [progress], 5_000)).toEqual([]);
  });

  it('promotes a learner that has caught up', () => {
    expect(pendingChanges(twoVoters, aConfiguration(['1'], ['2']), [progressOf('2', 4_900)], 5_000)).toEqual([
      aChange('add-voter', '2'),
    ]);
  });

  it('demotes a voter', () => {
    const members = [member('1', 'voter'), member('2', 'learner')];
    expect(pendingChanges(members, aConfiguration(['1', '2']), [], 10)).toEqual([aChange('add-learner', '2')]);
  });

  it('puts removals first, so that a dead voter stops counting as early as possible', () => {
    const members = [member('1', 'voter'), member('2', 'removed'), member('3', 'voter')];
    const progress = [progressOf('3', 5_000)];
    expect(pendingChanges(members, aConfiguration(['1', '2'], ['3']), progress, 5_000)).toEqual([
      aChange('remove', '2'),
      aChange('add-voter', '3'),
    ]);
  });

  it('returns nothing during joint consensus', () => {
    expect(pendingChanges(twoVoters, aConfiguration(['1'], [], ['1', '9']), [], 10)).toEqual([]);
  });

  it('ignores nodes that have no member row', () => {
    expect(pendingChanges([member('1', 'voter')], aConfiguration(['1', '7'], ['8']), [], 10)).toEqual([]);
  });
});

describe('isSafeChange', () => {
  const safeChanges = (members: ClusterMemberEntity[], voters: string[], learners: string[], alive: string[]) => {
    const progress = alive.map((nodeId) => progressOf(nodeId, 10));
    const configuration = aConfiguration(voters, learners);
    return pendingChanges(members, configuration, progress, 10).filter((change) =>
      isSafeChange(change, configuration, progress),
    );
  };

  it('keeps a joining node a learner until the dead voter is back or removed', () => {
    const members = [...twoVoters, member('3', 'voter'), member('4', 'voter')];
    expect(safeChanges(members, ['1', '2', '3'], [], ['1', '2'])).toEqual([aChange('add-learner', '4')]);
    expect(safeChanges(members, ['1', '2', '3'], ['4'], ['1', '2', '4'])).toEqual([]);
    expect(safeChanges(members, ['1', '2', '3'], ['4'], ['1', '2', '3', '4'])).toEqual([aChange('add-voter', '4')]);
    const afterRemoval = members.with(2, member('3', 'removed'));
    expect(safeChanges(afterRemoval, ['1', '2', '3'], ['4'], ['1', '2', '4'])).toEqual([aChange('remove', '3')]);
    expect(safeChanges(afterRemoval, ['1', '2'], ['4'], ['1', '2', '4'])).toEqual([aChange('add-voter', '4')]);
  });

  it('promotes a learner while another learner is dead', () => {
    const members = [...twoVoters, member('3', 'learner'), member('4', 'voter')];
    expect(safeChanges(members, ['1', '2'], ['3', '4'], ['1', '2', '4'])).toEqual([aChange('add-voter', '4')]);
  });

  it('delays a removal that would break quorum, until the dead voter is removed', () => {
    const members = [member('1', 'removed'), member('2', 'voter'), member('3', 'voter')];
    expect(safeChanges(members, ['1', '2', '3'], [], ['1', '2'])).toEqual([]);
    const afterRemoval = members.with(2, member('3', 'removed'));
    expect(safeChanges(afterRemoval, ['1', '2', '3'], [], ['1', '2'])).toEqual([aChange('remove', '3')]);
    expect(safeChanges(afterRemoval, ['1', '2'], [], ['1', '2'])).toEqual([aChange('remove', '1')]);
  });

  it('promotes another node before removing the only voter', () => {
    const members = [member('1', 'removed'), member('2', 'voter')];
    expect(safeChanges(members, ['1'], ['2'], ['1', '2'])).toEqual([aChange('add-voter', '2')]);
    expect(safeChanges(members, ['1', '2'], [], ['1', '2'])).toEqual([aChange('remove', '1')]);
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
  ])('evaluates removing %s', (_what, voters, leaving, alive, endangers) => {
    expect(endangersQuorum(voters, leaving, alive)).toBe(endangers);
  });
});
