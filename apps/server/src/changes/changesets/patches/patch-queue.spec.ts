import type { AppliedEntry } from '../../../storage/consensus/state-machine';
import { maxClaimMs, PatchQueue } from './patch-queue';

describe('PatchQueue', () => {
  let queue: PatchQueue;
  let apply: (commandId: string, contendedFor?: readonly string[]) => void;
  let started: string[];

  beforeEach(() => {
    jest.useFakeTimers();
    started = [];
    queue = new PatchQueue({
      onApplied(listener) {
        apply = (commandId, contendedFor) => listener({ commandId, contendedFor } as AppliedEntry);
      },
    });
  });
  afterEach(() => jest.useRealTimers());

  const attempt = (commandId: string, config: string): void =>
    void queue.waitForEarlierClaims(commandId, [config]).then(() => started.push(commandId));
  const startedAfter = async (ms: number): Promise<readonly string[]> => {
    await jest.advanceTimersByTimeAsync(ms);
    return started.splice(0);
  };

  it('lets patches that lost a race go first, in log order, and holds back no other config', async () => {
    for (const loser of ['first', 'second', 'first']) apply(loser, ['menu']);
    for (const commandId of ['new', 'second', 'first']) attempt(commandId, 'menu');
    attempt('unrelated', 'prices');
    expect(await startedAfter(0)).toEqual(['first', 'unrelated']);
    apply('first');
    expect(await startedAfter(0)).toEqual(['second']);
    apply('second');
    expect(await startedAfter(0)).toEqual(['new']);
  });

  it('stops waiting for a patch that is not proposed again', async () => {
    apply('abandoned', ['menu']);
    attempt('new', 'menu');
    expect(await startedAfter(maxClaimMs - 1)).toEqual([]);
    expect(await startedAfter(1)).toEqual(['new']);
  });
});
