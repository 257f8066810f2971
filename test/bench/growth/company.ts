import PQueue from 'p-queue';
import { Watcher } from '../bare-clients';
import { password } from '../http-target';
import { Client, type Created } from './client';

/** The small company. Where the product has a limit, the large one reaches it, or comes close. */
const smallSizes = {
  /** Each has two environments, and links the same config in production. */
  services: 20,
  users: 50,
  teams: 10,
  groups: 10,
  tokens: 10,
  sessions: 10,
  schemas: 50,
  schemaVersions: 20,
  environments: 5,
  configs: 200,
  versions: 500,
  overrides: 200,
  secrets: 100,
  configsOfSecret: 100,
  apiKeys: 10,
  webhooks: 2,
  deliveries: 10,
  changeRequests: 40,
  comments: 10,
  rollouts: 10,
  instances: 100,
  deletions: 10,
} as const;

export type Sizes = Readonly<Record<keyof typeof smallSizes, number>>;

/** Equal in both companies, so that one page of the activity feed has the same number of changes. */
const rotationCount = 50;

export interface Project extends Created {
  readonly name: string;
  readonly path: string;
  readonly apiKey: string;
}

export const sequence = (length: number): readonly number[] => Array.from({ length }, (_, n) => n);

export const keyOf = (n: number): string => `config-${n}`;

export const contentOf = (n: number, host = 'db-0.internal'): object => ({ host, port: 1_000 + n, retries: 3 });

function times<Result>(count: number, create: (n: number) => Promise<Result>): Promise<Result[]> {
  return new PQueue({ concurrency: 8 }).addAll(sequence(count).map((n) => () => create(n)));
}

/** Builds a company through the API. Its projects each have much of one kind of data, and the audit log records it all. */
export class Company {
  readonly sizes: Sizes;
  adminId = '';
  schemaId = '';
  changedSchemaId = '';
  webhookId = '';
  requestId = '';
  /** The time at which `shop` had the first versions of its configs. */
  earlier = '';
  userIds: readonly string[] = [];
  deletedUserIds: readonly string[] = [];
  teamIds: readonly string[] = [];
  serviceIds: readonly string[] = [];
  readonly #projects = new Map<string, Project>();
  readonly #instances: Watcher[] = [];

  constructor(
    readonly client: Client,
    scale: number,
    /** A receiver of webhooks on this machine. */
    private readonly receiverUrl: string,
  ) {
    this.sizes = Object.fromEntries(Object.entries(smallSizes).map(([name, size]) => [name, size * scale])) as Sizes;
  }

  async build(): Promise<void> {
    this.adminId = (await this.client.get<Created>('/v1/auth/me')).id;
    await this.#addSchemas();
    await this.#addUsers();
    await Promise.all([this.#addVersions(), this.#addProjects()]);
  }

  close(): void {
    for (const { socket } of this.#instances) socket.destroy();
  }

  /** `name` may be that of an environment, such as `shop/production`. */
  project(name: string): Project {
    const project = this.#projects.get(name);
    if (!project) throw new Error(`the company has no project ${name}`);
    return project;
  }

  /** Without a name, it gets a new one. */
  async addProject(name = `project-${this.#projects.size}`): Promise<Project> {
    return this.#remember(name, await this.client.post('/v1/projects', { name }));
  }

  async addEnvironment(base: Project, name: string): Promise<Project> {
    return this.#remember(`${base.name}/${name}`, await this.client.post(`${base.path}/environments`, { name }));
  }

  #remember(name: string, { id, apiKey }: Pick<Project, 'id' | 'apiKey'>): Project {
    const project = { id, name, apiKey, path: `/v1/projects/${id}` };
    this.#projects.set(name, project);
    return project;
  }

  /** Returns the body of an import. */
  fileOf(count: number, createContent: (n: number) => object = contentOf): object {
    const configs = sequence(count).map((n) => [keyOf(n), { schema: 'any', content: createContent(n) }] as const);
    return { format: 1, schemas: { any: {} }, configs: Object.fromEntries(configs) };
  }

  /** Creates or replaces configs. */
  async writeConfigs(
    { path }: Project,
    createContent?: (n: number) => object,
    count = this.sizes.configs,
  ): Promise<void> {
    await this.client.post(`${path}/import?onConflict=replace`, this.fileOf(count, createContent));
  }

  addConfig({ path }: Project, key: string, content: object): Promise<Created> {
    return this.client.post(`${path}/configs`, { key, schemaId: this.schemaId, content });
  }

  /** Returns the time of the project's last change. Any later write has a later time. */
  async markTime({ id }: Project): Promise<string> {
    const { items } = await this.client.get<{ items: [{ at: string }] }>(`/v1/activity?projectId=${id}&limit=1`);
    return items[0].at;
  }

  /** Shares a config with the production of every service. */
  async share(owner: Project, key: string): Promise<void> {
    await this.addConfig(owner, key, contentOf(0));
    await times(this.sizes.services, (n) => this.#link(owner, key, this.project(`service-${n}/production`)));
  }

  async #link(owner: Project, key: string, consumer: Project): Promise<void> {
    await this.client.send('PUT', `${owner.path}/shares/${key}/${consumer.id}`);
    await this.client.send('PUT', `${consumer.path}/links/${key}`, { sourceProjectId: owner.id });
  }

  async addTeam(name: string, userIds: readonly string[]): Promise<string> {
    const { id } = await this.client.post('/v1/teams', { name });
    await times(userIds.length, (n) => this.client.send('PUT', `/v1/teams/${id}/members/${userIds[n]}`));
    return id;
  }

  async #addSchemas(): Promise<void> {
    const { client, sizes } = this;
    const create = async (name: string) => (await client.post('/v1/schemas', { name, content: {} })).id;
    this.schemaId = await create('any');
    this.changedSchemaId = await create('changed');
    await times(sizes.schemas, (n) => create(`schema-${n}`));
    for (const n of sequence(sizes.schemaVersions)) {
      const change = { content: { title: `Version ${n}` }, expectedVersion: n + 1 };
      await client.send('PUT', `/v1/schemas/${this.changedSchemaId}`, change);
    }
  }

  async #addUsers(): Promise<void> {
    const { client, sizes, adminId } = this;
    const create = async (name: string) =>
      (await client.post('/v1/users', { email: `${name}@example.com`, password })).id;
    this.userIds = await times(sizes.users, (n) => create(`user-${n}`));
    this.deletedUserIds = await times(sizes.deletions, (n) => create(`former-${n}`));
    for (const id of this.deletedUserIds) await client.send('DELETE', `/v1/users/${id}`);
    this.teamIds = await times(sizes.teams, (team) =>
      this.addTeam(`team-${team}`, [adminId, ...this.userIds.filter((_id, n) => n % sizes.teams === team)]),
    );
    await this.addTeam('everyone', this.userIds);
    // An administrator's tokens would appear in every project of the access review, and so grow it a hundredfold.
    const user = await Client.logIn(client.url, 'user-1@example.com');
    await times(sizes.tokens, (n) => user.post(`/v1/users/${this.userIds[1]}/tokens`, { name: `token-${n}` }));
    for (const _session of sequence(sizes.sessions - 1)) await Client.logIn(client.url);
  }

  async #addVersions(): Promise<void> {
    const project = await this.addProject('versions');
    await this.addConfig(project, 'app', contentOf(0));
    for (let version = 1; version < this.sizes.versions; version++)
      await this.client.send('PUT', `${project.path}/configs/app`, {
        content: contentOf(version),
        expectedVersion: version,
      });
  }

  async #addProjects(): Promise<void> {
    await this.#addServices();
    await this.#addShop();
    await this.#addAccess();
    await this.#addSecrets();
    await this.#addChangeRequests();
    await this.#addDeletions();
    await this.#addFleet();
  }

  async #addServices(): Promise<void> {
    const { client, sizes } = this;
    this.serviceIds = await times(sizes.services, async (n) => {
      const service = await this.addProject(`service-${n}`);
      await this.addConfig(service, 'app', contentOf(n));
      for (const name of ['staging', 'production']) await this.addEnvironment(service, name);
      const grant = { teamId: this.teamIds[n % sizes.teams], role: 'editor', allEnvironments: true };
      await client.post(`${service.path}/team-roles`, grant);
      return service.id;
    });
    const [platform, library, consumer] = [
      await this.addProject('platform'),
      await this.addProject('library'),
      await this.addProject('consumer'),
    ];
    await this.share(platform, 'kafka');
    await this.writeConfigs(library, contentOf, sizes.services);
    await times(sizes.services, (n) => this.#link(library, keyOf(n), consumer));
    const regions = await this.addProject('regions');
    await times(sizes.environments, (n) => this.addEnvironment(regions, `region-${n}`));
  }

  async #addShop(): Promise<void> {
    const { client, sizes } = this;
    const shop = await this.addProject('shop');
    const production = await this.addEnvironment(shop, 'production');
    const limitsOf = (value: number) => Object.fromEntries(sequence(sizes.overrides).map((n) => [`limit${n}`, value]));
    await this.writeConfigs(shop);
    await this.addConfig(shop, 'limits', limitsOf(1));
    await client.post(`${production.path}/promotions`);
    await client.send('PUT', `${production.path}/configs/limits`, { content: limitsOf(2), expectedVersion: 1 });
    this.earlier = await this.markTime(shop);
    await this.writeConfigs(shop, (n) => contentOf(n, 'db-1.internal'));
  }

  async #addAccess(): Promise<void> {
    const { client, sizes } = this;
    const { path } = await this.addProject('access');
    await times(sizes.users, (n) => client.post(`${path}/roles`, { userId: this.userIds[n], role: 'viewer' }));
    await times(sizes.teams, (n) => client.post(`${path}/team-roles`, { teamId: this.teamIds[n], role: 'viewer' }));
    await times(sizes.groups, (n) => client.post(`${path}/group-roles`, { group: `group-${n}`, role: 'viewer' }));
    await times(sizes.apiKeys - 1, (n) => client.post(`${path}/api-keys`, { name: `key-${n}` }));
    const webhooks = await times(sizes.webhooks, (n) =>
      client.post(`${path}/webhooks`, { url: `${this.receiverUrl}/${n}` }),
    );
    this.webhookId = webhooks[0]?.id ?? '';
    for (const _delivery of sequence(sizes.deliveries)) await client.post(`${path}/webhooks/${this.webhookId}/test`);
    const grant = { userId: this.userIds[0], role: 'viewer' };
    await times(sizes.services, (n) => client.post(`/v1/projects/${this.serviceIds[n]}/roles`, grant));
  }

  async #addSecrets(): Promise<void> {
    const { client, sizes } = this;
    const vault = await this.addProject('vault');
    const put = (name: string, value: string) => client.send('PUT', `${vault.path}/secrets/${name}`, { value });
    await times(sizes.secrets, (n) => put(`secret-${n}`, 'first value'));
    await this.writeConfigs(vault, () => ({ password: { $secret: 'secret-0' } }), sizes.configsOfSecret);
    for (const n of sequence(rotationCount)) await put('secret-0', `value ${n}`);
  }

  async #addChangeRequests(): Promise<void> {
    const { client, sizes } = this;
    const project = await this.addProject('reviews');
    await this.writeConfigs(project, contentOf, sizes.changeRequests);
    const requests = await times(sizes.changeRequests, (n) => client.post('/v1/requests', draftChange(project, n)));
    this.requestId = requests[0]?.id ?? '';
    await times(sizes.comments, (n) =>
      client.post(`/v1/requests/${this.requestId}/comments`, { text: `Comment ${n}` }),
    );
    await times(sizes.changeRequests, (n) => client.post('/v1/changesets', draftChange(project, n, 'retries')));
  }

  async #addDeletions(): Promise<void> {
    const { client, sizes } = this;
    await times(sizes.deletions, async (n) => client.send('DELETE', (await this.addProject(`closed-${n}`)).path));
    const project = await this.addProject('emptied');
    await this.writeConfigs(project);
    for (let start = 0; start < sizes.configs; start += smallSizes.configs) {
      const keys = sequence(smallSizes.configs).map((n) => keyOf(start + n));
      const items = keys.map((key) => ({ projectId: project.id, key, operation: 'delete', expectedVersion: 1 }));
      await client.post('/v1/changesets', { title: 'Delete', items });
    }
  }

  /** The rollouts are halted, so that they do not change the company while it is measured. */
  async #addFleet(): Promise<void> {
    const { client, sizes } = this;
    const project = await this.addProject('fleet');
    await this.writeConfigs(project, contentOf, sizes.rollouts);
    await times(sizes.instances, async (n) => {
      const request = [
        `GET /v1/watch?keys=${keyOf(n % sizes.rollouts)} HTTP/1.1`,
        'Host: 127.0.0.1',
        `X-API-Key: ${project.apiKey}`,
        'X-Config-Rollouts: 1',
        `X-Config-App: app-${n % sizes.rollouts}`,
        `X-Config-Instance: pod-${n}`,
        `X-Config-Client: ${n}`,
      ];
      this.#instances.push(await Watcher.open(client.url, `${request.join('\r\n')}\r\n\r\n`));
    });
    const stages = [10, 100].map((percent) => ({ percent, seconds: 3_600 }));
    for (const n of sequence(sizes.rollouts)) {
      const { id, hash } = await client.post<Created & { hash: string }>('/v1/requests', {
        ...draftChange(project, n),
        stages,
      });
      await client.post('/v1/rollouts', { requestId: id, hash });
      await client.post(`/v1/rollouts/${id}/halt`);
    }
  }
}

function draftChange({ id: projectId }: Project, n: number, field = 'port'): object {
  const patch = [{ op: 'replace', path: `/${field}`, value: 1 }];
  return { title: `Change ${keyOf(n)}`, items: [{ projectId, key: keyOf(n), operation: 'patch', patch }] };
}
