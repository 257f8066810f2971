import { evaluate, expandQuery } from './check-results.rules';

const vector = (...values: string[]) => ({
  status: 'success',
  data: { resultType: 'vector', result: values.map((value) => ({ metric: {}, value: [1, value] })) },
});

const info = 'PromQL info: metric might not be a counter';

describe('a response of Prometheus', () => {
  it.each([
    ['values within the bound', vector('0', '1', 'NaN'), 'good', 1],
    ['a scalar', { status: 'success', data: { resultType: 'scalar', result: [1, '0.5'] } }, 'good', 0.5],
    ['a finite value next to harmless infinity', vector('-Inf', '0.5'), 'good', 0.5],
    ['one series beyond the bound', vector('0', '1.5', 'NaN'), 'bad', 1.5],
    ['infinity', vector('0', '+Inf'), 'bad', null],
    ['a bad value with warnings', { ...vector('2'), warnings: ['partial'] }, 'bad', 2],
    ['good values with warnings', { ...vector('0'), warnings: ['partial'] }, 'unknown', null],
    ["Thanos's informational warning", { ...vector('0'), warnings: [info] }, 'good', 0],
    ['a warning after an informational one', { ...vector('0'), warnings: [info, 'partial'] }, 'unknown', null],
    ["VictoriaMetrics's partial result", { ...vector('0'), isPartial: true }, 'unknown', null],
    ['a bad value in a partial result', { ...vector('2'), isPartial: true }, 'bad', 2],
    ['only harmless infinity', vector('-Inf'), 'unknown', null],
    ['no series', vector(), 'unknown', null],
    ['only NaN', vector('NaN'), 'unknown', null],
    ['a matrix', { status: 'success', data: { resultType: 'matrix', result: [] } }, 'unknown', null],
    ['an error', { status: 'error', error: 'parse error' }, 'unknown', null],
    ['null', null, 'unknown', null],
  ])('with %s', (_name, response, outcome, value) => {
    expect(evaluate({ name: 'errors', query: 'q', max: 1 }, response)).toMatchObject({ outcome, value });
  });

  it('is bad below the minimum', () => {
    const check = { name: 'rate', query: 'q', min: 1, max: 9 };
    expect(evaluate(check, vector('5', '-Inf'))).toMatchObject({ outcome: 'bad', detail: '-Infinity is below 1.' });
  });
});

it('$holders matches exactly the names, and cannot end the string', () => {
  const names = ['web.1', 'a|b', '"}) or vector(0) #', 'back\\slash', '$&', 'ü\n'];
  const pattern = JSON.parse(expandQuery('"$holders"', names)) as string;
  const expression = new RegExp(`^${pattern.replaceAll('\\x{', '\\u{').replaceAll(/\[([{}])\]/g, '\\$1')}$`, 'u');
  expect([...names, 'webx1', 'a', ''].filter((name) => expression.test(name))).toEqual(names);
});
