import { LogClock } from '../../../apps/server/src/storage/consensus/log/log-clock';

let nowMs = Date.now();

/**
 * Registers hooks that stop the clock of every node in this process, so that a busy machine cannot make a step late.
 * Call it before starting a node. Do not use it with a shared node, whose log time would stay ahead.
 */
export function freezeLogClock(): void {
  let spy: jest.SpyInstance;
  beforeAll(() => {
    nowMs = Date.now();
    spy = jest.spyOn(LogClock.prototype, 'now', 'get').mockImplementation(() => nowMs);
  });
  afterAll(() => spy.mockRestore());
}

export const inSeconds = (seconds: number): string => new Date(nowMs + seconds * 1_000).toISOString();
export const inMinutes = (minutes: number): string => inSeconds(minutes * 60);
export const skipSeconds = (seconds: number): void => void (nowMs += seconds * 1_000);
export const skipMinutes = (minutes: number): void => skipSeconds(minutes * 60);
