import { findCountersProblem, toReportedCounters } from './counters.dto';

const count = { all: 5, bad: 1 };
const withSince = (fields: object) => ({ before: { seconds: 0 }, since: { seconds: 5, ...fields } });

describe('reported counters', () => {
  it('keep outcomes apart from built-in signals, and drop unknown signals', () => {
    const dto = withSince({ calls: count, latency: { all: 4, totalMs: 80 }, outcomes: { calls: count }, memory: [1] });
    expect(findCountersProblem(dto)).toBeUndefined();
    expect(toReportedCounters(dto, (name) => name).since.counts).toEqual({
      calls: count,
      latency: { all: 4, bad: 80 },
      'outcomes:calls': count,
    });
  });

  it('mask the names of outcomes, and add up those that become equal', () => {
    const dto = withSince({ outcomes: { 'login old': count, 'login new': count } });
    const { since } = toReportedCounters(dto, (name) => name.replace(/old|new/, '***'));
    expect(since.counts).toEqual({ 'outcomes:login ***': { all: 10, bad: 2 } });
  });

  it.each([
    [[], 'before and since'],
    [{ before: { seconds: 1 } }, 'an object at since'],
    [withSince({ seconds: 0.5 }), 'since.seconds'],
    [withSince({ calls: null }), 'since.calls.all'],
    [withSince({ latency: count }), 'since.latency.totalMs'],
    [withSince({ outcomes: { jobs: { all: 1, bad: -1 } } }), 'since.outcomes.jobs.bad'],
    [withSince({ outcomes: { '': count } }), '1 to 64 characters'],
    [withSince({ outcomes: Object.fromEntries([...'abcdefghijk'].map((name) => [name, count])) }), 'at most 10'],
  ])('name the invalid field of %j', (value, problem) => {
    expect(findCountersProblem(value)).toContain(problem);
  });
});
