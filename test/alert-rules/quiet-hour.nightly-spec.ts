import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { describeUnless, withoutTools } from '../support/runner/skip-reasons';
import { rulesDirectory } from './rules';
import { ScrapedCluster, scrapeSeconds } from './scraped-cluster';

const skipReason = withoutTools('promtool');
const members = ['a', 'b', 'c'];

/** Returns promtool's report of any alerts that fire, or an empty string if none do. */
function firingAlerts(cluster: ScrapedCluster): string {
  const directory = mkdtempSync(join(tmpdir(), 'config-guardian-rules-'));
  try {
    const file = join(directory, 'hour.test.yaml');
    const minutes = Array.from({ length: Math.floor(cluster.minutes) }, (_, minute) => minute);
    const test = {
      interval: `${scrapeSeconds}s`,
      input_series: cluster.inputSeries,
      promql_expr_test: minutes.map((minute) => ({
        expr: 'count by (alertname) (ALERTS{alertstate="firing"})',
        eval_time: `${minute}m`,
        exp_samples: [],
      })),
    };
    const rule_files = readdirSync(rulesDirectory).map((name) => join(rulesDirectory, name));
    writeFileSync(file, stringify({ rule_files, evaluation_interval: `${scrapeSeconds}s`, tests: [test] }));
    const { status, stdout, stderr } = spawnSync('promtool', ['test', 'rules', file], { encoding: 'utf8' });
    return status === 0 ? '' : `${stdout}${stderr}`;
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

describeUnless(skipReason && `${skipReason} (apt-get install prometheus)`, 'an hour of routine operation', () => {
  it('fires no alert for a slow read, a slow write, a node replacement, a rotation or a leadership transfer', () => {
    const cluster = new ScrapedCluster(members);
    cluster.runFor(5);
    cluster.read('a', true);
    cluster.write('a', true);
    cluster.runFor(5);

    cluster.lose('c');
    cluster.runFor(2);
    cluster.remove('c');
    cluster.join('d');
    cluster.runFor(10);

    // docs/security/rotation.md: three rolling restarts.
    for (let step = 0; step < 3; step += 1) for (const id of ['a', 'b', 'd']) cluster.restart(id);
    cluster.runFor(10);

    cluster.transferLeadership();
    cluster.runFor(5);
    // The leader's clock was 90 s ahead, and has been corrected.
    cluster.logAheadSeconds = 90;
    cluster.runFor(25);

    expect(cluster.minutes).toBeGreaterThan(60);
    expect(firingAlerts(cluster)).toBe('');
  });

  it('does fire alerts when the quorum is lost', () => {
    const cluster = new ScrapedCluster(members);
    cluster.runFor(5);
    cluster.lose('b');
    cluster.lose('c');
    cluster.runFor(10);
    const report = firingAlerts(cluster);
    expect(report).toContain('ConfigGuardianMajorityLost');
    expect(report).toContain('ConfigGuardianMemberDown');
  });
});
