import { fromValues } from '../src';
import { Outcomes } from '../src/signals/outcomes';

describe('record', () => {
  it('counts the first ten names, and warns once about further ones', () => {
    const warn = jest.fn();
    const outcomes = new Outcomes(warn);
    for (let n = 0; n < 20; n++) outcomes.record(`job ${n}`, true);
    outcomes.record('job 0', false);
    expect(Object.keys(outcomes.read().outcomes ?? {})).toHaveLength(10);
    expect(outcomes.read().outcomes).toMatchObject({ 'job 0': { all: 2, bad: 1 }, 'job 9': { all: 1, bad: 0 } });
    expect(warn.mock.calls).toEqual([[expect.stringContaining('record("job 10"): a client counts at most 10 names')]]);
  });

  it.each<[unknown, unknown, string]>([
    ['', true, '1 to 64'],
    ['x'.repeat(65), true, '1 to 64'],
    ['a\0', true, 'printable'],
    ['\ud83d', true, 'printable'],
    [Symbol('jobs'), true, 'must be a string'],
    ['__proto__', true, 'reserve'],
    ['jobs', Promise.resolve(false), 'true or false'],
  ])('ignores %j with %j, and warns', (name, ok, problem) => {
    const warn = jest.fn();
    const outcomes = new Outcomes(warn);
    outcomes.record(name as string, ok as boolean);
    expect([outcomes.read(), warn.mock.calls]).toEqual([{}, [[expect.stringContaining(problem)]]]);
  });

  it('gives the same warnings with fromValues', () => {
    const warn = jest.spyOn(process, 'emitWarning').mockReturnValue();
    fromValues().record('jobs', false);
    fromValues().record('', false);
    expect(warn.mock.calls).toEqual([[expect.stringContaining('Ignoring record("")')]]);
    warn.mockRestore();
  });
});
