import { LogError } from '@config-guardian/raft-node';
import { WaitingNodes } from '../../../../apps/server/src/node/cluster/waiting-nodes';
import { ConsensusNode } from '../../../../apps/server/src/storage/consensus/consensus-node';
import { eventually } from '../../../support/common/eventually';
import { freePort } from '../../../support/common/free-port';
import { expectProblem } from '../../../support/http/problem';
import { aWorld, type World } from '../../../support/node/world';

const node = { id: 'node-2', raftAddress: '127.0.0.1:7402', apiAddress: 'http://127.0.0.1:8082' };

/** Covers the cluster API on a single node. Multi-node behaviour is tested in test/cluster. */
describe('a single-node cluster', () => {
  let world: World;
  let raftAddress: string;
  beforeAll(async () => {
    raftAddress = `127.0.0.1:${await freePort()}`;
    world = await aWorld({ CLUSTER_SECRET: 'a secret of the tests', RAFT_LISTEN: raftAddress, NODE_ID: 'solo' });
  });
  afterAll(() => world.close());

  const post = (path: string, body?: object) => world.asAdmin('post', `/v1/cluster${path}`).send(body);

  it('reports its status to any user', async () => {
    const user = await world.aUser();
    const { body } = await world.as(user, 'get', '/v1/cluster').expect(200);
    expect(body).toMatchObject({
      clusterId: expect.stringMatching(/^[0-9a-f-]{36}$/),
      nodeId: 'solo',
      role: 'leader',
      leaderId: 'solo',
      appliedIndex: body.commitIndex,
      stateHash: expect.stringMatching(/^[0-9a-f]+$/),
      members: [{ id: 'solo', raftAddress, role: 'voter', isLeader: true, lastContactMs: 0 }],
    });
    expect(body.members[0].matchIndex).toBeGreaterThan(0);
    const local = await world.as(user, 'get', '/v1/cluster?consistency=local').expect(200);
    expect(local.body.members[0]).toMatchObject({ id: 'solo', isLeader: true });
  });

  it('records its membership in the audit log', async () => {
    const { body } = await world.asAdmin('get', '/v1/audit?command=member.announce').expect(200);
    expect(body.items).toMatchObject([{ actorId: null, subject: { type: 'member', id: 'solo' }, outcome: 'applied' }]);
  });

  it('refuses to give up its only voter', async () => {
    expectProblem(await world.asAdmin('delete', '/v1/cluster/members/solo'), 409, 'last-voter');
    expectProblem(await post('/members/solo/demote'), 409, 'last-voter');
    expectProblem(await post('/leader/transfer'), 409, 'last-voter');
    expect((await post('/members/solo/promote').expect(200)).body.members).toHaveLength(1);
    expect((await post('/leader/transfer', { to: 'solo' }).expect(200)).body.leaderId).toBe('solo');
  });

  it('refuses to add a node that is not waiting to join', async () => {
    const closed = `127.0.0.1:${await freePort()}`;
    const { detail } = expectProblem(
      await post('/members', { ...node, raftAddress: closed }),
      409,
      'node-not-joinable',
    );
    expect(detail).toMatch(/^No waiting node responded: .*ECONNREFUSED/);
    const selfJoin = expectProblem(await post('/members', { ...node, raftAddress }), 409, 'node-not-joinable');
    expect(selfJoin.detail).toBe(`The node at ${raftAddress} is solo, not node-2.`);
    const { body } = await post('/members', { ...node, id: 'solo', raftAddress }).expect(200);
    expect(body.members).toHaveLength(1);
  });

  it.each([
    ['/id', { ...node, id: 'node#2' }],
    ['/raftAddress', { ...node, raftAddress: '127.0.0.1' }],
    ['/raftAddress', { ...node, raftAddress: '127.0.0.1:99999' }],
    ['/apiAddress', { ...node, apiAddress: 'ftp://x' }],
  ])('rejects an invalid %s', async (pointer, body) => {
    expect(expectProblem(await post('/members', body), 400, 'validation-failed').errors).toMatchObject([{ pointer }]);
  });

  it('returns the original outcome for a retried request', async () => {
    const promote = () => post('/members/solo/promote').set('Idempotency-Key', 'once');
    await promote().expect(200);
    const before = await world.asAdmin('get', '/v1/cluster').expect(200);
    await promote().expect(200);
    const after = await world.asAdmin('get', '/v1/cluster').expect(200);
    expect(after.body.commitIndex).toBe(before.body.commitIndex);
  });

  it('allows one membership change at a time, and rejects a reused node ID', async () => {
    // The leader connects to the new member, so its address must not belong to another program.
    node.raftAddress = `127.0.0.1:${await freePort()}`;
    node.apiAddress = `http://127.0.0.1:${await freePort()}`;
    const mockWaitingNode = (incarnation: string) =>
      // The identity that a node waiting to join would report.
      jest
        .spyOn(world.app.get(WaitingNodes), 'find')
        .mockResolvedValue({ ...identity, nodeId: node.id, incarnation, version: '1', clusterVersion: 1_000 });
    const { id: _, ...identity } = node;
    const stalled = jest.spyOn(world.app.get(ConsensusNode).log, 'changeMembership');
    try {
      mockWaitingNode('first-life');
      stalled.mockRejectedValue(new LogError('no-leader', 'Nothing is changed now.'));
      const added = post('/members', node).then((response) => response);
      const isMember = () => world.asAdmin('get', '/v1/audit?command=member.add').then(({ body }) => body.items[0]);
      await eventually('the member is added', isMember);
      expectProblem(await post('/members/solo/promote'), 409, 'membership-change-pending');
      stalled.mockRestore();
      expect((await added).body.members).toMatchObject([{ id: node.id, role: 'learner' }, { id: 'solo' }]);
      mockWaitingNode('second-life');
      expectProblem(await post('/members', node), 409, 'node-id-used');
      const removed = await world.asAdmin('delete', `/v1/cluster/members/${node.id}`).expect(200);
      expect(removed.body.members).toMatchObject([{ id: 'solo' }]);
      expectProblem(await post('/members', node), 409, 'node-id-used');
    } finally {
      jest.restoreAllMocks();
    }
  });
});
