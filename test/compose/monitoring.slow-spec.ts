import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { alerts } from '../alert-rules/rules';
import { sampleUnlessNightly } from '../support/runner/cases';
import { describeUnless, itUnless, withoutTools } from '../support/runner/skip-reasons';
import { readYaml, root } from './compose';

const run = (program: string, ...args: readonly string[]): string =>
  execFileSync(program, [...args], { encoding: 'utf8', stdio: 'pipe', cwd: root });
const withoutAmtool = withoutTools('amtool');
const withoutPromtool = withoutTools('promtool');

itUnless(withoutPromtool, 'promtool accepts the Prometheus configuration', () => {
  expect(run('promtool', 'check', 'config', 'deploy/prometheus.yml')).toContain('SUCCESS');
});

describeUnless(withoutAmtool, 'amtool', () => {
  const file = join('deploy', 'alertmanager.yml');

  it('accepts the Alertmanager configuration', () => {
    expect(run('amtool', 'check-config', file)).toContain('SUCCESS');
  });

  const oneOfEachSeverity = new Map(alerts.map((alert) => [alert.labels?.['severity'], alert]));
  const routed = sampleUnlessNightly(alerts, (alert) => [...oneOfEachSeverity.values()].includes(alert));

  it.each(routed)('routes $alert by its severity', ({ alert = '', labels }) => {
    const severity = labels?.['severity'] ?? '';
    const receiver = run(
      'amtool',
      'config',
      'routes',
      'test',
      `--config.file=${file}`,
      `alertname=${alert}`,
      `severity=${severity}`,
    );
    expect(receiver.trim()).toBe(severity === 'critical' ? 'now' : 'morning');
  });
});

it('inhibition rules match existing alerts, and no alert inhibits itself', () => {
  const names = alerts.map(({ alert }) => alert ?? '');
  interface Inhibition {
    readonly source_matchers: readonly string[];
    readonly target_matchers: readonly string[];
  }
  const { inhibit_rules: inhibitions } = readYaml('deploy/alertmanager.yml') as {
    inhibit_rules: readonly Inhibition[];
  };
  const matchingAlerts = ([matcher = '']: readonly string[]) => {
    const [, value = ''] = /^alertname=~?"(.*)"$/.exec(matcher) ?? [];
    return names.filter((name) => new RegExp(`^(?:${value})$`).test(name));
  };
  for (const { source_matchers: source, target_matchers: target } of inhibitions) {
    expect(matchingAlerts(source).length).toBeGreaterThan(0);
    expect(matchingAlerts(target).length).toBeGreaterThan(0);
    expect(matchingAlerts(target).filter((name) => matchingAlerts(source).includes(name))).toEqual([]);
  }
});
