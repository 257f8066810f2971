import { LogError, type LogStatus } from '@config-guardian/raft-node';
import type { PinoLogger } from 'nestjs-pino';
import type { ConsensusNode } from '../../storage/consensus/consensus-node';
import type { ConsensusService } from '../../storage/consensus/consensus.service';
import { DomainEvents } from '../../storage/consensus/domain-events';
import { LeaderTasks } from '../../storage/consensus/leader-tasks';
import type { ReplicationProgress } from './replication-progress';
import { leadershipTransferRequested } from './member.events';
import { Reconciler } from './reconciler';

describe('Reconciler: a requested leadership transfer', () => {
  const transferLeadership = jest.fn<Promise<void>, [string | null, object]>();
  let status: Pick<LogStatus, 'role' | 'term'>;
  let events: DomainEvents;

  beforeEach(() => {
    transferLeadership.mockReset().mockResolvedValue();
    const node = { log: { status: () => status, transferLeadership } } as unknown as ConsensusNode;
    const log = { warn: jest.fn() } as unknown as PinoLogger;
    events = new DomainEvents();
    const none = undefined as unknown;
    new Reconciler(
      node,
      none as ConsensusService,
      none as ReplicationProgress,
      new LeaderTasks(log),
      events,
      log,
    ).onModuleInit();
  });

  const applyRequest = (term: number): void =>
    events.publish([
      {
        ...leadershipTransferRequested({ to: 'node-2' }),
        index: 9,
        term,
        at: '2026-01-01T00:00:00.000Z',
        actorId: 'root',
      },
    ]);

  it('is performed by the leader of the term in which it was requested', () => {
    status = { role: 'leader', term: 4 };
    applyRequest(4);
    expect(transferLeadership.mock.calls.map(([to]) => to)).toEqual(['node-2']);
  });

  it('is not repeated by a later leader that applies the entry, for example after a restart', () => {
    status = { role: 'leader', term: 5 };
    applyRequest(4);
    expect(transferLeadership).not.toHaveBeenCalled();
  });

  it('is not performed by a follower', () => {
    status = { role: 'follower', term: 4 };
    applyRequest(4);
    expect(transferLeadership).not.toHaveBeenCalled();
  });
});

describe('Reconciler: a leader that is being removed', () => {
  const members = [
    { nodeId: '1', incarnation: 'a', standing: 'removed' },
    { nodeId: '2', incarnation: 'a', standing: 'voter' },
  ];
  const configuration = { voters: ['1#a', '2#a'], learners: [], outgoing: [] };
  const progress = ['1#a', '2#a'].map((member) => ({ member, match: 9, isActive: true }));

  it('transfers leadership instead of removing itself, and stays leader if the transfer fails', async () => {
    const transferLeadership = jest.fn().mockResolvedValueOnce(undefined);
    transferLeadership.mockRejectedValueOnce(new LogError('refused', 'nobody took over'));
    const changeMembership = jest.fn();
    const status = () => ({ configuration, commitIndex: 9, members: [{ nodeId: '1', member: '1#a' }], nodeId: '1' });
    const node = { log: { status, transferLeadership, changeMembership } } as unknown as ConsensusNode;
    const consensus = { state: { of: () => ({ all: () => members }) } } as unknown as ConsensusService;
    const replicationProgress = { toMemberProgress: () => progress } as unknown as ReplicationProgress;
    const logger = { warn: jest.fn() } as unknown as PinoLogger;
    const tasks = new LeaderTasks(logger);
    const reconciler = new Reconciler(node, consensus, replicationProgress, tasks, new DomainEvents(), logger);

    await reconciler.perform();
    expect(transferLeadership).toHaveBeenCalledWith(null, expect.anything());
    expect(logger.warn).not.toHaveBeenCalled();
    await reconciler.perform();
    expect(logger.warn).toHaveBeenCalledWith('leadership transfer failed: nobody took over');
    expect(changeMembership).not.toHaveBeenCalled();
  });
});
