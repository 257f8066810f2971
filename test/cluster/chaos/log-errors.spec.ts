import { unexplainedErrors } from './log-errors';

const faultWindows = [
  { fault: 'kill', from: 100_000, to: 101_000 },
  { fault: 'database-crash', from: 300_000, to: 301_000 },
];
const databaseEnded = (time: number): string =>
  JSON.stringify({ level: 50, time, msg: 'embedded PostgreSQL exited (SIGKILL); restarting it' });
const failed = (status: number, time: number): string =>
  JSON.stringify({ level: 50, time, msg: 'request failed', res: { status } });

describe('unexplainedErrors', () => {
  it.each([
    ['a 503 during a fault', failed(503, 100_500)],
    ['a 504 shortly after a fault', failed(504, 105_000)],
    ['a warning', JSON.stringify({ level: 40, time: 1, msg: 'anything' })],
    ['a note from the test harness', '--- process 7 ended: SIGKILL'],
    ['an empty line', ''],
    ['the startup banner', 'API docs         http://127.0.0.1:1/docs'],
    ['a database crash that was injected', databaseEnded(300_500)],
  ])('ignores %s', (_, line) => {
    expect(unexplainedErrors(line, faultWindows)).toEqual([]);
  });

  it.each([
    ['a 503 before any fault', failed(503, 99_000)],
    ['a 503 long after a fault', failed(503, 200_000)],
    ['a 500', failed(500, 100_500)],
    ['another error during a fault', JSON.stringify({ level: 50, time: 100_500, msg: 'failed to confirm the state' })],
    ['an unhandled rejection', JSON.stringify({ level: 60, time: 100_500, msg: 'unhandled rejection' })],
    ['a database crash that was not injected', databaseEnded(100_500)],
    ['output that is not a log line', 'Error: at somewhere'],
  ])('reports %s', (_, line) => {
    expect(unexplainedErrors(`${failed(503, 100_500)}\n${line}\n`, faultWindows)).toEqual([line]);
  });
});
