import type { ApiSchemas } from '../../apps/cli/src/api/api-schemas';
import type { CommandOutput } from '../support/cli/command-line';
import { eventually } from '../support/common/eventually';
import { describeApiKeySecret, readExample } from './example';
import type { Guardian } from './guardian';
import { Load } from './load';
import type { Namespace } from './namespace';
import { PodWatch } from './pod-watch';
import { timeoutSeconds } from './settings';

/** shop/serve.go describes these settings. */
const initialSettings = { GREETING: 'first', MODE: 'normal', LISTEN_AFTER: '0s', READY_AFTER: '0s' };
type ShopSettings = typeof initialSettings;

const configKeys = { 'agent-restart': 'env', 'agent-sidecar': 'checkout' } as const;

export type ShopExample = keyof typeof configKeys;

interface ShopResponse {
  readonly pod: string;
  readonly greeting: string;
}

const service = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'shop' },
  spec: { selector: { app: 'shop' }, ports: [{ port: 80, targetPort: 3000 }] },
};

/** An example's Deployment under load. Its project has the name of its namespace. */
export class ShopDeployment {
  readonly pods: PodWatch;

  private constructor(
    private readonly guardian: Guardian,
    private readonly namespace: Namespace,
    private readonly key: string,
    readonly load: Load,
  ) {
    this.pods = new PodWatch(namespace, 'shop');
  }

  /** Resolves once every pod has served a request. */
  static async start(
    guardian: Guardian,
    namespace: Namespace,
    example: ShopExample,
    replicas: number,
  ): Promise<ShopDeployment> {
    const key = configKeys[example];
    const apiKey = await guardian.createProject(namespace.name, key, initialSettings);
    const objects = readExample(example, guardian.agentUrls, replicas);
    await namespace.create(describeApiKeySecret('shop', apiKey), service, ...objects);
    await namespace.waitFor('deployment/shop', `jsonpath={.status.readyReplicas}=${replicas}`);
    const load = await Load.start(namespace, { service: 'shop', path: '/' });
    const shop = new ShopDeployment(guardian, namespace, key, load);
    await shop.waitUntilAllServe(initialSettings.GREETING, replicas);
    return shop;
  }

  listPodsThatServed(greeting: string): ReadonlySet<string> {
    const successes = this.load.outcomes.filter(({ status }) => status === 200);
    const responses = successes.map(({ body }) => JSON.parse(body) as ShopResponse);
    return new Set(responses.filter((response) => response.greeting === greeting).map(({ pod }) => pod));
  }

  /** Publishes one change, and returns its number. */
  async change(settings: Partial<ShopSettings>): Promise<number> {
    const content = await this.#json<ShopSettings>('get', this.key);
    await this.cg('set', this.key, JSON.stringify({ ...content, ...settings }));
    const [{ index }] = await this.#json<[{ index: number }]>('activity', '--limit=1');
    return index;
  }

  cg(...args: readonly string[]): Promise<string> {
    return this.guardian.cg(...args, `--project=${this.namespace.name}`);
  }

  cgWait(...options: readonly string[]): Promise<CommandOutput> {
    return this.guardian.attempt('wait', this.key, ...options, `--project=${this.namespace.name}`);
  }

  async fetchRestarts(): Promise<ApiSchemas['InstancesDto']['restarts']> {
    const projects = await this.#json<readonly { id: string; name: string }[]>('project', 'list');
    const project = projects.find(({ name }) => name === this.namespace.name);
    const path = `/v1/projects/${project?.id}/instances`;
    return (await this.#json<ApiSchemas['InstancesDto']>('api', path)).restarts;
  }

  async scale(replicas: number): Promise<void> {
    await this.namespace.kubectl('scale', 'deployment/shop', `--replicas=${replicas}`);
  }

  async replacePods(): Promise<void> {
    await this.namespace.kubectl('rollout', 'restart', 'deployment/shop');
    await this.namespace.kubectl('rollout', 'status', 'deployment/shop', `--timeout=${timeoutSeconds}s`);
  }

  /** Counts the starts with this greeting in the pod's current container, except the broken ones. */
  async countStarts(pod: string, greeting: string): Promise<number> {
    const log = await this.namespace.kubectl('logs', pod, '--container=shop');
    return log.split('\n').filter((line) => line === `shop starts with ${greeting} in mode normal`).length;
  }

  /** Waits until there are exactly `count` pods, which are ready and have each responded with the greeting. */
  async waitUntilAllServe(greeting: string, count: number): Promise<void> {
    await eventually(
      `${count} pods serve "${greeting}"`,
      (seen) => {
        const serving = this.listPodsThatServed(greeting);
        const { names, unready } = this.pods;
        seen({ names, unready, serving });
        return names.length === count && unready.length === 0 && names.every((name) => serving.has(name));
      },
      timeoutSeconds * 1_000,
    );
  }

  async #json<Body>(...args: readonly string[]): Promise<Body> {
    return JSON.parse(await this.cg(...args, '--output=json')) as Body;
  }
}
