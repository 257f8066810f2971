import type { PinoLogger } from 'nestjs-pino';
import { aConsensus } from '../../../../../test/support/storage/consensus';
import { aMachineWithUsers } from '../../../../../test/support/access/members';
import type { AdminAuthentication } from '../auth/admin-authentication';
import { Rejected } from '../../common/problems/rejected';
import { createToken } from './commands/create-token.command';
import { TokenUsageRecorder } from './token-usage-recorder';
import { tokensFeature } from './tokens.feature';
import { tokens } from './tokens.table';

const noon = Date.UTC(2026, 5, 1, 12);

function aNode() {
  const machine = aMachineWithUsers(tokensFeature);
  machine.state.clusterVersion = createToken.since ?? 1;
  for (const tokenId of ['a', 'b']) {
    const fields = { tokenId, name: tokenId, tokenHash: tokenId, projectId: null, role: null, ttlMs: 1e9 };
    machine.run(createToken, { userId: 'adam', ...fields }, { actor: 'adam', at: noon });
  }
  const { consensus } = aConsensus(machine);
  const warn = jest.fn();
  let use: (tokenId: string) => void = () => undefined;
  const authentication = { onTokenUsed: (listener: typeof use) => (use = listener) } as unknown as AdminAuthentication;
  const recorder = new TokenUsageRecorder(consensus, authentication, { warn } as unknown as PinoLogger);
  recorder.onModuleInit();
  const lastUsedDates = () => Array.from(machine.state.of(tokens).all(), ({ lastUsedOn }) => lastUsedOn);
  return { machine, consensus, recorder, warn, lastUsedDates, use: (tokenId: string) => use(tokenId) };
}

describe('TokenUsageRecorder', () => {
  beforeEach(() => jest.useFakeTimers({ now: noon, doNotFake: ['nextTick', 'setImmediate', 'queueMicrotask'] }));
  afterEach(() => jest.useRealTimers());

  it('batches tokens used within a second, and records each once a day', async () => {
    const { machine, lastUsedDates, use } = aNode();
    const { index } = machine;
    for (const tokenId of ['a', 'b', 'a', 'gone']) use(tokenId);
    await jest.advanceTimersByTimeAsync(1_000);
    expect([machine.index, lastUsedDates()]).toEqual([index + 1, ['2026-06-01', '2026-06-01']]);
    use('a');
    await jest.advanceTimersByTimeAsync(1_000);
    expect(machine.index).toBe(index + 1);
    await jest.advanceTimersByTimeAsync(24 * 3_600_000);
    use('a');
    await jest.advanceTimersByTimeAsync(1_000);
    expect([machine.index, lastUsedDates()]).toEqual([index + 2, ['2026-06-02', '2026-06-01']]);
  });

  it('records a use that arrives while a batch is being written', async () => {
    const { consensus, lastUsedDates, use } = aNode();
    const execute = consensus.executeAsSystem.bind(consensus);
    jest.spyOn(consensus, 'executeAsSystem').mockImplementationOnce((...args) => {
      use('b');
      return execute(...args);
    });
    use('a');
    await jest.advanceTimersByTimeAsync(2_000);
    expect(lastUsedDates()).toEqual(['2026-06-01', '2026-06-01']);
  });

  it('retries on the next use if there is no leader, and records nothing after shutdown', async () => {
    const { machine, consensus, recorder, warn, lastUsedDates, use } = aNode();
    const execute = jest.spyOn(consensus, 'executeAsSystem').mockRejectedValueOnce(new Rejected('no-leader'));
    use('a');
    await jest.advanceTimersByTimeAsync(1_000);
    expect(lastUsedDates()).toEqual([null, null]);
    expect(warn).toHaveBeenCalledTimes(1);
    use('a');
    await jest.advanceTimersByTimeAsync(1_000);
    expect(lastUsedDates()).toEqual(['2026-06-01', null]);
    const { index } = machine;
    use('b');
    recorder.onModuleDestroy();
    await jest.advanceTimersByTimeAsync(1_000);
    expect([machine.index, execute.mock.calls.length]).toEqual([index, 2]);
  });
});
