import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expandQuery } from '../../apps/server/src/safety/rollouts/rule/check-results.rules';
import { sampleUnlessNightly } from '../support/runner/cases';
import { describeUnless, withoutTools } from '../support/runner/skip-reasons';
import { rulesDirectory } from './rules';

const skipReason = withoutTools('promtool');
const files = (directory: string, suffix: string) =>
  readdirSync(directory)
    .filter((name) => name.endsWith(suffix))
    .map((name) => join(directory, name));

const promtool = (...args: readonly string[]): string =>
  execFileSync('promtool', [...args], { encoding: 'utf8', stdio: 'pipe' });

describeUnless(skipReason && `${skipReason} (apt-get install prometheus)`, 'promtool', () => {
  it('accepts the rules', () => {
    const output = promtool('check', 'rules', ...files(rulesDirectory, '.yaml'));
    expect(output.match(/SUCCESS: [1-9]\d* rules found/g)).toHaveLength(files(rulesDirectory, '.yaml').length);
  });

  // The latency tests evaluate many hours of data.
  const testFiles = sampleUnlessNightly(files(__dirname, '.test.yaml'), (file) => !file.endsWith('latency.test.yaml'));
  it.each(testFiles)('passes the alert tests in %s', (file) => {
    expect(promtool('test', 'rules', file)).toMatch(/SUCCESS/);
  });

  it("finds the rollout guide's check good before the first error, and bad for one failing pod in 25", () => {
    const [, query = '', max] =
      /--check 'errors: ([^']*) <= ([\d.]+)'/.exec(readFileSync('docs/reference/prometheus-checks.md', 'utf8')) ?? [];
    const pods = Array.from({ length: 25 }, (_, position) => `web-${position}`);
    const requests = pods.map((pod) => ({ series: `http_requests_total{pod="${pod}"}`, values: '0+100x8' }));
    const errors = { series: 'http_errors_total{pod="web-7",code="500"}', values: '0+50x8' };
    const expr = `max(${expandQuery(query, pods)}) > bool ${max}`;
    const aCase = (series: readonly object[], isBad: boolean) => ({
      // This is Prometheus's default scrape interval. Queries run between two scrapes.
      interval: '1m',
      input_series: series,
      promql_expr_test: [{ expr, eval_time: '5m30s', exp_samples: [{ labels: '{}', value: Number(isBad) }] }],
    });
    const directory = mkdtempSync(join(tmpdir(), 'config-guardian-check-'));
    try {
      const file = join(directory, 'check.yaml');
      writeFileSync(file, JSON.stringify({ tests: [aCase(requests, false), aCase([...requests, errors], true)] }));
      expect(promtool('test', 'rules', file)).toMatch(/SUCCESS/);
    } finally {
      rmSync(directory, { recursive: true });
    }
  });
});
