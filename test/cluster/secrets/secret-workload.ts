import type { Administrator } from '../clients/administrator';
import { type Observation, type Revision, SecretOracle, type SecretWrite } from './secret-oracle';
import { Loop } from './loop';
import { type ReadMode, SecretReader } from './secret-reader';

export const keys = ['one', 'two'];
const names = ['user', 'password'];
const references = Object.fromEntries(names.map((name) => [name, { $secret: name }]));

interface ProjectRef {
  readonly id: string;
  readonly name: string;
  readonly apiKey: string;
}

/** A project and one environment whose configs and secrets change continuously. */
export class SecretWorkload {
  readonly #puts = new Map<string, SecretWrite[]>();
  readonly #writers: readonly Loop[];
  readonly #versions = new Map(keys.map((key) => [key, 1]));
  #writeCount = 0;

  private constructor(
    private readonly admin: Administrator,
    readonly projects: readonly ProjectRef[],
  ) {
    const [shop, live] = projects as readonly [ProjectRef, ProjectRef];
    this.#writers = [
      ...projects.flatMap((project) =>
        names.map((name) => new Loop(`${name} of ${project.name}`, () => this.#put(project, name), 40)),
      ),
      ...keys.map((key) => new Loop(`changes of ${key}`, () => this.#change(shop, key), 30)),
      new Loop('promotions', () => this.#promote(live), 100),
    ];
  }

  static async open(admin: Administrator): Promise<SecretWorkload> {
    const project = await admin.do('POST', '/v1/projects', { name: 'shop with secrets' });
    const schema = await admin.do('POST', '/v1/schemas', { name: 'any content of the shop', content: true });
    const live = await admin.do('POST', `/v1/projects/${String(project['id'])}/environments`, { name: 'live' });
    const projects = [project, live].map(({ id, name, apiKey }) => ({ id, name, apiKey }) as ProjectRef);
    const shop = new SecretWorkload(admin, projects);
    for (const project of projects) for (const name of names) await shop.#put(project, name);
    const configs = `/v1/projects/${String(project['id'])}/configs`;
    for (const key of keys) await admin.do('POST', configs, { key, schemaId: schema['id'], content: references });
    await shop.#promote(projects[1] as ProjectRef);
    return shop;
  }

  start(): void {
    for (const writer of this.#writers) writer.start();
  }

  /** Stops the writers and returns their failures. */
  async stop(): Promise<readonly string[]> {
    await Promise.all(this.#writers.map((writer) => writer.stop()));
    return this.#writers.flatMap(({ failures }) => failures);
  }

  /** The number of writes made by the slowest writer. */
  get minWriteCount(): number {
    return Math.min(...this.#writers.map(({ count }) => count));
  }

  readers(modes: readonly ReadMode[], urls: () => readonly string[]): readonly SecretReader[] {
    return this.projects.flatMap(({ name, apiKey }) =>
      modes.map((mode) => new SecretReader(name, apiKey, keys, mode, urls)),
    );
  }

  /** Checks the services' observations against the actual history. */
  async findViolations(seen: readonly Observation[]): Promise<readonly string[]> {
    const violations: string[] = [];
    for (const project of this.projects) {
      const histories = new Map<string, readonly Revision[]>();
      for (const key of keys) histories.set(key, await this.#revisions(project, key));
      const oracle = new SecretOracle(histories, this.#puts.get(project.id) ?? []);
      violations.push(...oracle.findViolations(seen.filter(({ reader }) => reader.endsWith(` of ${project.name}`))));
    }
    return violations;
  }

  async #put({ id, name: projectName }: ProjectRef, name: string): Promise<void> {
    const puts = this.#puts.get(id) ?? [];
    const value = `${name} ${puts.length} of ${projectName}`;
    const { modIndex } = await this.admin.do('PUT', `/v1/projects/${id}/secrets/${name}`, { value });
    this.#puts.set(id, [...(this.#puts.get(id) ?? []), { name, value, index: Number(modIndex) }]);
  }

  /** The expected version stays valid while only secrets change. */
  async #change({ id }: ProjectRef, key: string): Promise<void> {
    const body = { content: { n: ++this.#writeCount, ...references }, expectedVersion: this.#versions.get(key) };
    const { version } = await this.admin.do('PUT', `/v1/projects/${id}/configs/${key}`, body);
    this.#versions.set(key, Number(version));
  }

  async #promote({ id }: ProjectRef): Promise<void> {
    await this.admin.do('POST', `/v1/projects/${id}/promotions`, {}).catch((error: unknown) => {
      // The configs changed after the promotion was planned. The next promotion picks them up.
      if (!/: 409 /.test(String(error))) throw error;
    });
  }

  async #revisions({ id }: ProjectRef, key: string): Promise<readonly Revision[]> {
    const revisions: Revision[] = [];
    for (let cursor: unknown = ''; cursor !== null;) {
      const query = cursor === '' ? '' : `&cursor=${encodeURIComponent(String(cursor))}`;
      const page = await this.admin.do('GET', `/v1/projects/${id}/configs/${key}/revisions?limit=200${query}`);
      revisions.push(...(page['items'] as readonly Revision[]));
      cursor = page['nextCursor'];
    }
    return revisions;
  }
}
