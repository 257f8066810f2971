import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { FastPathFixture } from './fast-read-cases';
import { NodeProcess } from '../node/node-process';
import { temporaryDirectory } from '../postgres/postgres-directory';
import { adminEmail, adminPassword, logIn, RemoteWorld, type TestProject } from '../node/remote-world';

/** Longer than the 500 ms interval at which workers report their counters. */
const reportDelayMs = 700;

/** A real node with two read workers. */
export class NodeWithWorkers implements FastPathFixture {
  readonly count = 2;
  #world: RemoteWorld | undefined;
  #project: TestProject | undefined;
  #schemaId = '';

  private constructor(
    readonly node: NodeProcess,
    private readonly directory: ReturnType<typeof temporaryDirectory>,
  ) {}

  static async start(variables: Readonly<Record<string, string>> = {}): Promise<NodeWithWorkers> {
    const directory = temporaryDirectory();
    const node = await NodeProcess.onTestServer(join(directory.path, 'data'), {
      READ_WORKERS: '2',
      ADMIN_PASSWORD: adminPassword,
      ...variables,
    });
    const fixture = new NodeWithWorkers(node, directory);
    await node.start();
    await fixture.#prepare();
    return fixture;
  }

  readonly world = (): RemoteWorld => this.#world as RemoteWorld;
  readonly project = (): TestProject => this.#project as TestProject;

  /** The read API URL of the config `app`. */
  get url(): string {
    return `${this.node.url}/v1/read/${this.project().apiKey}/app`;
  }

  /** Updates the config, and returns its new version. */
  async update(content: unknown): Promise<number> {
    const request = this.world().asAdmin('put', `/v1/projects/${this.project().id}/configs/app`).set('If-Match', '*');
    return (await request.send({ content }).expect(200)).body.version as number;
  }

  async aConfig(key: string, content: unknown): Promise<void> {
    await this.world().aConfig(
      this.project(),
      { id: this.#schemaId, name: 'any', version: 1, modIndex: 0 },
      key,
      content,
    );
  }

  readonly servedCount = async (): Promise<number> => {
    const { text } = await this.world().http('get', '/metrics');
    return Number(/^config_guardian_read_worker_answers_total (\d+)$/m.exec(text)?.[1]);
  };

  readonly servedOneMore = async (from: number): Promise<boolean> => {
    const deadline = performance.now() + 15_000;
    while ((await this.servedCount()) === from && performance.now() < deadline) await wait(20);
    const currentCount = await this.servedCount();
    expect(currentCount).toBeLessThanOrEqual(from + 1);
    return currentCount > from;
  };

  readonly servedNoMore = async (from: number): Promise<void> => {
    await wait(reportDelayMs);
    expect(await this.servedCount()).toBe(from);
  };

  async close(): Promise<void> {
    await this.node.kill();
    this.directory.remove();
  }

  async #prepare(): Promise<void> {
    this.#world = new RemoteWorld(this.node.url, await logIn(this.node.url, adminEmail, adminPassword));
    this.#project = await this.#world.aProject();
    const schema = await this.#world.aSchema(true);
    this.#schemaId = schema.id;
    await this.#world.aConfig(this.#project, schema, 'app', { port: 8080, text: 'ü😀' });
  }
}
