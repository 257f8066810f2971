import type { PinoLogger } from 'nestjs-pino';
import { LeaderTasks } from './leader-tasks';

const never = (): Promise<void> => new Promise(() => undefined);
const isLeader = (): boolean => true;
const atFloor = (): boolean => false;

describe('LeaderTasks', () => {
  const warn = jest.fn();
  let runCount: number;
  let tasks: LeaderTasks;

  beforeEach(() => {
    jest.useFakeTimers();
    warn.mockClear();
    runCount = 0;
    tasks = new LeaderTasks({ warn } as unknown as PinoLogger);
    tasks.register({ name: 'count', perform: () => Promise.resolve(void (runCount += 1)) });
  });
  afterEach(() => jest.useRealTimers());

  it('confirms the state before each round and runs tasks repeatedly', async () => {
    let confirmations = 0;
    await tasks.start(isLeader, () => Promise.resolve((confirmations += 1)), atFloor);
    expect([confirmations, runCount]).toEqual([1, 1]);
    await jest.advanceTimersByTimeAsync(1_000);
    expect([confirmations, runCount]).toEqual([3, 3]);
    await tasks.stop();
  });

  it('runs only the tasks that raise the cluster version until it reaches the floor', async () => {
    let isBelowFloor = true;
    const raise = jest.fn(() => Promise.resolve());
    tasks.register({ name: 'raise', runsBelowFloor: true, perform: raise });
    await tasks.start(
      isLeader,
      () => Promise.resolve(),
      () => isBelowFloor,
    );
    expect([raise.mock.calls.length, runCount]).toEqual([1, 0]);
    isBelowFloor = false;
    await jest.advanceTimersByTimeAsync(500);
    expect([raise.mock.calls.length, runCount]).toEqual([2, 1]);
    await tasks.stop();
  });

  it('times out a confirmation that hangs and runs tasks after a later one succeeds', async () => {
    const confirm = jest.fn(never);
    void tasks.start(isLeader, confirm, atFloor);
    await jest.advanceTimersByTimeAsync(10_000);
    expect(confirm.mock.calls.length).toBeGreaterThan(1);
    expect(runCount).toBe(0);
    confirm.mockImplementation(() => Promise.resolve());
    await jest.advanceTimersByTimeAsync(10_000);
    expect(runCount).toBeGreaterThan(0);
    await tasks.stop();
  });

  it('stops even if a confirmation hangs', async () => {
    void tasks.start(isLeader, never, atFloor);
    await jest.advanceTimersByTimeAsync(100);
    // The fake clock does not advance, so this proves that stop() does not wait.
    await tasks.stop();
    expect(runCount).toBe(0);
  });

  it('stops even if a task hangs', async () => {
    tasks.register({ name: 'hang', perform: never });
    void tasks.start(isLeader, () => Promise.resolve(), atFloor);
    await jest.advanceTimersByTimeAsync(100);
    const stopped = jest.fn();
    void tasks.stop().then(stopped);
    await jest.advanceTimersByTimeAsync(2_000);
    expect(stopped).toHaveBeenCalled();
    await jest.advanceTimersByTimeAsync(10_000);
    expect(runCount).toBe(1);
  });
});
