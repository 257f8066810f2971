import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { rulesDirectory } from '../../alert-rules/rules';
import { eventually } from '../../support/common/eventually';
import { freePort } from '../../support/common/free-port';
import type { ClusterOfProcesses } from './cluster-of-processes';

/** A real Prometheus that scrapes a cluster's nodes every second, and evaluates the chart's rules. */
export class AlertWatcher implements AsyncDisposable {
  private constructor(
    private readonly child: ChildProcess,
    private readonly address: string,
  ) {}

  static async start({ directory, nodes }: ClusterOfProcesses): Promise<AlertWatcher> {
    const targets = nodes.map(({ url }) => new URL(url).host);
    const labels = { namespace: 'tests', service: 'config-guardian' };
    const configuration = {
      global: { scrape_interval: '1s', evaluation_interval: '1s' },
      rule_files: [join(rulesDirectory, '*.yaml')],
      scrape_configs: [{ job_name: 'config-guardian', static_configs: [{ targets, labels }] }],
    };
    const file = join(directory, 'prometheus.yml');
    writeFileSync(file, stringify(configuration));
    const address = `127.0.0.1:${await freePort()}`;
    const args = [
      `--config.file=${file}`,
      `--storage.tsdb.path=${join(directory, 'prometheus')}`,
      `--web.listen-address=${address}`,
    ];
    return new AlertWatcher(spawn('prometheus', args, { stdio: 'ignore' }), address);
  }

  /** Waits until the PromQL expression returns a series. */
  async waitFor(expression: string): Promise<void> {
    const url = `http://${this.address}/api/v1/query?query=${encodeURIComponent(expression)}`;
    await eventually(`Prometheus returns ${expression}`, async (seen) => {
      const response = await fetch(url).catch(() => undefined);
      if (response === undefined || seen(response.status) !== 200) return false;
      const { data } = (await response.json()) as { readonly data: { readonly result: readonly unknown[] } };
      return data.result.length > 0;
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.child.exitCode !== null) return;
    this.child.kill('SIGKILL');
    await once(this.child, 'exit');
  }
}
