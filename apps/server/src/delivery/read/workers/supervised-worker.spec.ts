import childProcess from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { Duplex } from 'node:stream';
import { RestartDelay, SupervisedWorker, type WorkerEnd } from './supervised-worker';

/** Mimics Node with too many open files: no process and no `exit` event, only an `error` event. */
function failToSpawn(): never {
  const worker = new EventEmitter();
  process.nextTick(() => worker.emit('error', new Error('spawn node EMFILE')));
  return worker as never;
}

function throwOutOfMemory(): never {
  throw new Error('spawn ENOMEM');
}

/** A process that runs but never sends a message. */
function silentProcess(): never {
  const worker = new EventEmitter();
  const channel = new Duplex({ read: () => undefined, write: (_chunk, _encoding, done) => done() });
  const stdio = [null, null, null, null, channel];
  return Object.assign(worker, { pid: 1, stdio, kill: () => worker.emit('exit', null, 'SIGKILL') }) as never;
}

describe('SupervisedWorker', () => {
  afterEach(() => {
    jest.useRealTimers();
    jest.restoreAllMocks();
  });

  it('doubles the startup timeout after each worker that never responds', () => {
    jest.useFakeTimers();
    jest.spyOn(childProcess, 'fork').mockImplementation(silentProcess);
    const ends: number[] = [];
    const worker = new SupervisedWorker({
      settings: () => ({ type: 'stop' }),
      onStart: () => undefined,
      isAnyAlive: () => false,
      onEnd: () => ends.push(Date.now()),
    } as unknown as ConstructorParameters<typeof SupervisedWorker>[0]);
    worker.start();
    jest.advanceTimersByTime(1_000_000);
    worker.stop();
    const uptimes = ends.slice(1).map((end, n) => Math.floor((end - (ends[n] ?? 0)) / 1_000));
    expect(uptimes.slice(0, 5)).toEqual([31, 61, 121, 241, 241]);
  });

  it.each([
    ['too many open files', 'it could not be started', failToSpawn],
    ['no memory', 'spawn ENOMEM', throwOutOfMemory],
  ])('retries the start on a machine with %s', async (_label, reason, fork) => {
    const forks = jest.spyOn(childProcess, 'fork').mockImplementation(fork);
    const events = new EventEmitter();
    const worker = new SupervisedWorker({
      isAnyAlive: () => false,
      onEnd: (_channel: unknown, end: WorkerEnd) => events.emit('end', end),
    } as unknown as ConstructorParameters<typeof SupervisedWorker>[0]);
    const first = once(events, 'end');
    worker.start();
    expect(await first).toEqual([expect.objectContaining({ reason, restartInMs: 100 })]);
    expect(worker.isAlive).toBe(false);
    await once(events, 'end');
    worker.stop();
    expect(forks).toHaveBeenCalledTimes(2);
  });
});

describe('RestartDelay', () => {
  it('backs off after each early crash, up to a limit, and resets after a long uptime', () => {
    const delay = new RestartDelay();
    const delays = Array.from({ length: 9 }, () => delay.next(50, false));
    expect(delays).toEqual([100, 200, 400, 800, 1_600, 3_200, 6_400, 10_000, 10_000]);
    expect(delay.next(60_000, false)).toBe(100);
    expect(delay.next(50, false)).toBe(200);
  });

  it('stays short but nonzero if no other worker is alive', () => {
    const delay = new RestartDelay();
    const delays = Array.from({ length: 9 }, () => delay.next(50, true));
    expect(delays).toEqual([100, 200, 250, 250, 250, 250, 250, 250, 250]);
    expect(delay.next(50, false)).toBe(10_000);
  });
});
