import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { eventually } from '../support/common/eventually';
import { freePort } from '../support/common/free-port';
import { root, rulesDirectory } from './rules';

export interface Sample {
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

export interface StackOptions {
  readonly directory: string;
  /** The CA of the nodes' HTTPS certificates, unless they serve plain HTTP. */
  readonly ca?: string;
  /** The URLs of each cluster's nodes, by its `service` label. */
  readonly clusters: Readonly<Record<string, readonly string[]>>;
}

interface PrometheusConfiguration {
  readonly scrape_configs: readonly object[];
}

/** A real Prometheus with the configuration of docs/operate/monitoring.md, and the Alertmanager that it notifies. */
export class MonitoringStack implements AsyncDisposable {
  private constructor(
    private readonly prometheusUrl: string,
    private readonly alertmanagerUrl: string,
    private readonly children: readonly ChildProcess[],
  ) {}

  static async start(options: StackOptions): Promise<MonitoringStack> {
    const { directory } = options;
    const prometheusAddress = `127.0.0.1:${await freePort()}`;
    const alertmanagerAddress = `127.0.0.1:${await freePort()}`;
    mkdirSync(directory);
    if (options.ca !== undefined) writeFileSync(join(directory, 'api-ca.crt'), options.ca);
    writeFileSync(join(directory, 'prometheus.yml'), adaptDocumentedConfiguration(options, alertmanagerAddress));
    const run = (program: string, ...args: readonly string[]): ChildProcess =>
      spawn(program, args, { cwd: directory, stdio: 'ignore' });
    const stack = new MonitoringStack(`http://${prometheusAddress}`, `http://${alertmanagerAddress}`, [
      run(
        'prometheus',
        '--config.file=prometheus.yml',
        '--storage.tsdb.path=series',
        `--web.listen-address=${prometheusAddress}`,
      ),
      run(
        'prometheus-alertmanager',
        `--config.file=${join(root, 'deploy', 'alertmanager.yml')}`,
        '--storage.path=alerts',
        '--cluster.listen-address=',
        `--web.listen-address=${alertmanagerAddress}`,
      ),
    ]);
    for (const url of [stack.prometheusUrl, stack.alertmanagerUrl])
      await eventually(`${url} is ready`, () =>
        fetch(`${url}/-/ready`).then(
          ({ ok }) => ok,
          () => false,
        ),
      );
    return stack;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const child of this.children) if (child.kill()) await once(child, 'exit');
  }

  /** Calls Prometheus' HTTP API. */
  async get<Data>(path: string): Promise<Data> {
    const response = await fetch(`${this.prometheusUrl}/api/v1/${path}`);
    if (!response.ok) throw new Error(`${decodeURIComponent(path)}: ${await response.text()}`);
    return ((await response.json()) as { readonly data: Data }).data;
  }

  async query(expression: string): Promise<readonly Sample[]> {
    const { result } = await this.get<{
      readonly result: readonly { readonly metric: Sample['labels']; readonly value: readonly [number, string] }[];
    }>(`query?query=${encodeURIComponent(expression)}`);
    return result.map(({ metric, value }) => ({ labels: metric, value: Number(value[1]) }));
  }

  /** Waits until the expression returns a series. */
  async waitFor(expression: string): Promise<void> {
    await eventually(`Prometheus returns ${expression}`, async () => (await this.query(expression)).length > 0);
  }

  /** Returns the labels of the alerts that have reached Alertmanager and are not resolved. */
  async listDeliveredAlerts(): Promise<readonly Sample['labels'][]> {
    const response = await fetch(`${this.alertmanagerUrl}/api/v2/alerts`);
    return ((await response.json()) as readonly Pick<Sample, 'labels'>[]).map(({ labels }) => labels);
  }
}

/** Changes only the addresses, labels, paths and intervals, and omits TLS for plain HTTP as the page says. */
function adaptDocumentedConfiguration({ directory, ca, clusters }: StackOptions, alertmanagerAddress: string): string {
  const page = readFileSync(join(root, 'docs', 'operate', 'monitoring.md'), 'utf8');
  const [, documented = ''] = /```yaml\n([^]*?)```/.exec(page) ?? [];
  const configuration = parse(
    documented
      .replace('/etc/prometheus/rules', rulesDirectory)
      .replace('/etc/prometheus', directory)
      .replace('localhost:9093', alertmanagerAddress),
  ) as PrometheusConfiguration;
  const targetGroups = Object.entries(clusters).map(([service, urls]) => ({
    targets: urls.map((url) => new URL(url).host),
    labels: { namespace: 'compose', service },
  }));
  return stringify({
    ...configuration,
    global: { evaluation_interval: '1s' },
    scrape_configs: configuration.scrape_configs.map((job) => ({
      ...job,
      ...(ca === undefined && { scheme: undefined, tls_config: undefined }),
      scrape_interval: '2s',
      static_configs: targetGroups,
    })),
  });
}
