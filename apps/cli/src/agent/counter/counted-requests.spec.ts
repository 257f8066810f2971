import { CountedRequests } from './counted-requests';
import { type CounterMessage, parseMessage, type ProcessTotals } from './counter-message';

const [first, second] = [{}, {}];

function setUp({ hasHealthCheck = true } = {}) {
  const service = { nowMs: 0, isRunning: true, isStarting: false };
  const warnings: string[] = [];
  const counts = new CountedRequests({
    now: () => service.nowMs,
    log: { info: () => undefined, warn: (message) => void warnings.push(message) },
    isRunning: () => service.isRunning,
    health: hasHealthCheck ? service : undefined,
  });
  counts.onStarted();
  const send = (process: object, totals: ProcessTotals, fields: Partial<CounterMessage> = {}): void =>
    counts.onMessage(process, { totals, unanswered: 0, ...fields });
  const pass = (seconds: number, eachSecond = (): void => undefined): void => {
    for (let n = 0; n < seconds; n++) {
      service.nowMs += 1_000;
      eachSecond();
      counts.read();
    }
  };
  return { service, counts, warnings, send, pass };
}

const responses = (all: number, bad = 0): ProcessTotals => ({ responses: { all, bad } });

it('claims nothing until a counter reports, and then reports an idle service with zero responses', () => {
  const { counts, send } = setUp();
  expect(counts.read()).toEqual({});
  send(first, {});
  expect(counts.read()).toMatchObject(responses(0));
});

it('adds up the workers, and keeps the counts of one that has ended', () => {
  const { counts, send } = setUp();
  send(first, { ...responses(3, 1), latency: { all: 2, totalMs: 10 } });
  send(second, responses(5));
  send(first, { ...responses(4, 1), latency: { all: 3, totalMs: 40 } });
  counts.onGone(first);
  expect(counts.read()).toMatchObject({ ...responses(9, 1), latency: { all: 3, totalMs: 40 } });
});

it('counts the requests that a process leaves unanswered as failed', () => {
  const { counts, send } = setUp();
  send(first, responses(1), { unanswered: 2 });
  counts.onGone(first);
  expect(counts.read()).toMatchObject(responses(3, 2));
});

it('ignores the requests before the first good probe, even if they are reported after it', () => {
  const { service, counts, send } = setUp();
  service.isStarting = true;
  send(first, responses(2, 2));
  service.isStarting = false;
  send(first, responses(4, 4));
  send(first, responses(5, 4));
  expect(counts.read()).toMatchObject(responses(1));
});

it('counts nothing of a process that the agent has asked to stop', () => {
  const { service, counts, send } = setUp();
  send(first, responses(1));
  service.isRunning = false;
  send(first, responses(50), { unanswered: 3 });
  counts.onStarted();
  service.isRunning = true;
  counts.onGone(first);
  send(second, responses(2, 2));
  expect(counts.read()).toMatchObject(responses(3, 2));
});

it('warns once and stops claiming counts if a restarted service is healthy without a counter', () => {
  const { service, counts, warnings, send, pass } = setUp();
  send(first, responses(1));
  counts.onStarted();
  service.isStarting = true;
  pass(100);
  expect(counts.read()).toMatchObject(responses(1));
  service.isStarting = false;
  pass(5);
  expect(counts.read()).toEqual({});
  expect(warnings).toEqual([expect.stringMatching(/no counter has appeared.*use --metrics or an SDK/)]);
});

it('waits a minute for a counter if there is no health check', () => {
  const { warnings, pass } = setUp({ hasHealthCheck: false });
  pass(60);
  expect(warnings).toEqual([]);
  pass(1);
  expect(warnings).toHaveLength(1);
});

it("counts the silence of a blocked worker once, as its share of the instance's time", () => {
  const { counts, send, pass } = setUp();
  const stalls = (all: number, bad = 0): ProcessTotals => ({ stalls: { all, bad } });
  send(first, stalls(0));
  send(second, stalls(0));
  let seconds = 0;
  pass(10, () => send(second, stalls(++seconds)));
  expect(counts.read()).toMatchObject(stalls(9, 4));
  send(first, stalls(10, 10));
  expect(counts.read()).toMatchObject(stalls(9, 4));
});

it('does not take its own pause for a stall of the service', () => {
  const { service, counts, send, pass } = setUp();
  send(first, {});
  pass(1);
  service.nowMs += 60_000;
  expect(counts.read().stalls).toBeUndefined();
});

it('accepts only complete messages with the token of this start', () => {
  const message = { totals: responses(1), unanswered: 0, token: 'new' };
  const line = JSON.stringify(message);
  expect(parseMessage(line, 'new')).toEqual(message);
  const invalid = [line.slice(0, -1), 'null', line.replace('new', 'old'), line.replace('"all":1', '"all":"1"')];
  expect(invalid.flatMap((text) => parseMessage(text, 'new') ?? [])).toEqual([]);
});
