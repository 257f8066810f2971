import { defineCommand } from '../../terminal/define-command';
import { withRolloutOptions } from './rollout-options';
import { formatCheck, formatStages, parseCheck, parseStages } from './stages';

function parse(...args: string[]): object {
  const command = withRolloutOptions(defineCommand('set', 'Set a value', []))
    .argument('[words...]')
    .configureOutput({ writeErr: () => undefined })
    .action(() => undefined)
    .parse(args, { from: 'user' });
  return { args: command.args, ...command.opts() };
}

describe('--stages', () => {
  it.each(['configs', '50', '50%', '-5', '', '10/20'])('leaves the argument %j after it alone', (argument) => {
    expect(parse('--stages', argument)).toEqual({ args: [argument], stages: true });
  });

  it('takes a list of stages, in either spelling', () => {
    const stages = [
      { percent: 10, seconds: 90 },
      { percent: 100, seconds: 7_200 },
    ];

    expect(parse('--stages', '10%/90s,100%/2h', 'web')).toEqual({ args: ['web'], stages });
    expect(parse('web', '--stages=10%/90s, 100%/120m')).toEqual({ args: ['web'], stages });
    expect(formatStages(parseStages('10%/90s,50%/600s,100%/120m'))).toBe('10%/90s,50%/10m,100%/2h');
  });

  it.each(['10%,100%', '10/5m', '10%/5', '100%/1m,'])('reports %j instead of using it as an argument', (text) => {
    expect(() => parse('--stages', text)).toThrow('Expected PERCENT/DURATION');
  });

  it('is an ordinary argument after --', () => {
    expect(parse('--', '--stages', 'web')).toEqual({ args: ['--stages', 'web'] });
  });

  it('is required by the other rollout options', () => {
    expect(() => parse('web', '--detach')).toThrow('--detach needs --stages.');
  });
});

describe('--ignore', () => {
  it('takes lists and can be repeated', () => {
    const options = parse('--stages', '--ignore', 'refusals, latency', '--ignore=reads');
    expect(options).toMatchObject({ ignore: ['refusals', 'latency', 'reads'] });
  });
});

describe('--check', () => {
  it.each([
    [
      'error rate: job:errors:rate5m{a="b: c"} <= 0.05',
      { name: 'error rate', query: 'job:errors:rate5m{a="b: c"}', max: 0.05 },
    ],
    ['up: count(up <= 1) >= 3', { name: 'up', query: 'count(up <= 1)', min: 3 }],
    ['drift: -1 <= clock_drift <= 1', { name: 'drift', query: 'clock_drift', min: -1, max: 1 }],
  ])('parses and formats %s', (text, check) => {
    expect(parseCheck(text)).toEqual(check);
    expect(formatCheck(check)).toBe(text);
  });

  it.each(['job:errors <= 1', 'errors: rate', 'errors: rate < 1', 'errors: 1 <= rate >= 2', 'errors: rate <= 1e999'])(
    'rejects %s',
    (text) => expect(() => parseCheck(text)).toThrow("Expected 'NAME: QUERY <= MAX'"),
  );
});
