import { aConsensus } from '../../../../../test/support/storage/consensus';
import { aMachineWithUsers } from '../../../../../test/support/access/members';
import type { LeaderTasks } from '../../storage/consensus/leader-tasks';
import { refreshFamilies } from '../users/refresh-families.table';
import { beginSession } from './commands/begin-session.command';
import { ExpiredSessionPurge } from './expired-session-purge';

const noon = Date.UTC(2026, 5, 1, 12);

describe('ExpiredSessionPurge', () => {
  beforeEach(() => jest.useFakeTimers({ now: noon, doNotFake: ['nextTick', 'setImmediate', 'queueMicrotask'] }));
  afterEach(() => jest.useRealTimers());

  it('proposes a purge only when a session has expired', async () => {
    const machine = aMachineWithUsers();
    const task = new ExpiredSessionPurge(aConsensus(machine).consensus, {} as LeaderTasks);
    const session = { userId: 'adam', tokenHash: 'hash', checkedPasswordHash: 'adam-hash' };
    machine.run(beginSession, { ...session, familyId: 'short', ttlMs: 1000 }, { at: noon });
    machine.run(beginSession, { ...session, familyId: 'long', ttlMs: 5000 }, { at: noon });
    const { index } = machine;
    await task.perform();
    expect(machine.index).toBe(index);
    jest.setSystemTime(noon + 1000);
    await task.perform();
    await task.perform();
    expect(machine.index).toBe(index + 1);
    expect(Array.from(machine.state.of(refreshFamilies).all(), ({ id }) => id)).toEqual(['long']);
  });
});
