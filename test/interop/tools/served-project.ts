import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { InstancesDto } from '../../../apps/server/src/safety/instances/instances.dto';
import type { RolloutDto } from '../../../apps/server/src/safety/rollouts/api/rollouts.dto';
import { adminEmail, Administrator, adminPassword } from '../../cluster/clients/administrator';
import { Rollout } from '../../cluster/clients/rollout';
import { eventually } from '../../support/common/eventually';
import { freePort } from '../../support/common/free-port';
import { NodeProcess } from '../../support/node/node-process';
import { Program, tryGet } from '../../support/processes/program';

export type Configs = Readonly<Record<string, unknown>>;

const cg = join(process.cwd(), 'dist', 'apps', 'cli', 'cg.js');

/** A node with one project, for the real clients to read. */
export class ServedProject {
  /** A temporary directory, which `close` removes. */
  readonly directory = mkdtempSync(join(tmpdir(), 'interop-'));
  readonly #admin = new Administrator(() => [this.url]);
  readonly #keys = new Set<string>();
  #node: NodeProcess | undefined;
  #projectId = '';
  #schemaId = '';
  url = '';
  apiKey = '';

  async start(): Promise<void> {
    const variables = { ADMIN_EMAIL: adminEmail, ADMIN_PASSWORD: adminPassword };
    this.#node = await NodeProcess.onTestServer(join(this.directory, 'node'), variables);
    this.url = this.#node.url;
    await this.#node.start();
    await this.#admin.logIn();
    const project = await this.#admin.do('POST', '/v1/projects', { name: 'shop' });
    const schema = await this.#admin.do('POST', '/v1/schemas', {
      name: 'any',
      content: { type: ['object', 'string'] },
    });
    this.#projectId = String(project['id']);
    this.#schemaId = String(schema['id']);
    this.apiKey = String(project['apiKey']);
    writeFileSync(join(this.directory, 'api-key'), this.apiKey);
  }

  /** Stops the node, and every other program that is still running. */
  async close(): Promise<void> {
    await Program.stopAll();
    await this.#node?.stop();
    rmSync(this.directory, { recursive: true, force: true });
  }

  /** Creates or updates the configs in one changeset. */
  async set(configs: Configs, acceptedRisk?: string): Promise<void> {
    const query = acceptedRisk === undefined ? '' : `?accept=${acceptedRisk}`;
    await this.#admin.do('POST', `/v1/changesets${query}`, { title: 'Change', items: await this.#itemsOf(configs) });
  }

  async get(key: string): Promise<{ readonly version: number; readonly content: unknown }> {
    return (await this.#admin.do('GET', `/v1/projects/${this.#projectId}/configs/${key}`)) as never;
  }

  /** Creates a project that links these configs, and returns its API key. */
  async addConsumer(keys: readonly string[]): Promise<string> {
    const { id, apiKey } = await this.#admin.do('POST', '/v1/projects', { name: 'consumer' });
    for (const key of keys) {
      await this.#admin.do('PUT', `/v1/projects/${this.#projectId}/shares/${key}/${String(id)}`);
      await this.#admin.do('PUT', `/v1/projects/${String(id)}/links/${key}`, { sourceProjectId: this.#projectId });
    }
    return String(apiKey);
  }

  /** Rolls the configs out to all instances in one stage, and returns the rollout once it has ended. */
  async rollOut(configs: Configs): Promise<RolloutDto> {
    const request = { title: 'Rollout', items: await this.#itemsOf(configs), stages: [{ percent: 100, seconds: 5 }] };
    const rollout = await Rollout.start(this.#admin, request);
    return rollout.untilEnded();
  }

  /** Starts an agent, and waits until it has the configs. The URL is that of its `--listen` port. */
  async startAgent(...args: readonly string[]): Promise<{ readonly url: string; readonly program: Program }> {
    const address = `127.0.0.1:${await freePort()}`;
    const source = ['--url', this.url, '--api-key-file', join(this.directory, 'api-key')];
    const options = ['--app', 'orders', '--spread', '0s', '--listen', address];
    const program = new Program(process.execPath, [cg, 'agent', ...source, ...options, ...args]);
    await program.until('the agent has the configs', () => tryGet(`http://${address}/health`));
    return { url: `http://${address}`, program };
  }

  /** An agent with `--health` reports its first applied index after a good probe. Until then, rollouts leave it out. */
  async untilHealthy(agentName: string): Promise<void> {
    await eventually(`${agentName} has applied its configs`, async (seen) => {
      const response = await this.#admin.do('GET', `/v1/projects/${this.#projectId}/instances`);
      const { items } = seen(response) as unknown as InstancesDto;
      return items.some(({ instance, appliedIndex }) => instance === agentName && appliedIndex > 0);
    });
  }

  async #itemsOf(configs: Configs): Promise<readonly object[]> {
    const items = Object.entries(configs).map(async ([key, content]) => {
      const item = { projectId: this.#projectId, key, content };
      if (this.#keys.has(key)) return { ...item, operation: 'update', expectedVersion: (await this.get(key)).version };
      this.#keys.add(key);
      return { ...item, operation: 'create', schemaId: this.#schemaId };
    });
    return Promise.all(items);
  }
}
