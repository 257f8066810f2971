import { sampleConfig, password, schema } from './http-target';

interface CreatedResource {
  readonly id: string;
  readonly apiKey: string;
}

interface ConfigSummary {
  readonly projectId: string;
  readonly key: string;
  readonly version: number;
}

/** A project with many configs, and bulk operations on them. */
export class LargeProject {
  readonly #headers: Readonly<Record<string, string>>;
  #path = '';
  #apiKey = '';

  private constructor(
    private readonly url: string,
    token: string,
  ) {
    this.#headers = { authorization: `Bearer ${token}` };
  }

  /** Logs in without creating a project. */
  static async logIn(url: string): Promise<LargeProject> {
    const credentials = JSON.stringify({ email: 'admin@example.com', password });
    const headers = { 'content-type': 'application/json' };
    const login = await fetch(`${url}/v1/auth/login`, { method: 'POST', headers, body: credentials });
    return new LargeProject(url, ((await login.json()) as { accessToken: string }).accessToken);
  }

  static async create(url: string, configs: number): Promise<LargeProject> {
    const project = await LargeProject.logIn(url);
    const created = JSON.parse(
      await project.request('/v1/projects', JSON.stringify({ name: 'large' })),
    ) as CreatedResource;
    project.#path = `/v1/projects/${created.id}`;
    project.#apiKey = created.apiKey;
    const contents = Array.from({ length: configs }, (_, n): [string, object] => [
      `config-${String(n).padStart(6, '0')}`,
      { schema: 'service', content: sampleConfig(n) },
    ]);
    const file = { format: 1, schemas: { service: schema }, configs: Object.fromEntries(contents) };
    await project.import(JSON.stringify(file));
    return project;
  }

  export(format: string): Promise<string> {
    return this.request(`${this.#path}/export?format=${format}`);
  }

  import(file: string, query = 'onConflict=replace', type = 'application/json'): Promise<string> {
    return this.request(`${this.#path}/import?${query}`, file, 'POST', type);
  }

  get apiKey(): string {
    return this.#apiKey;
  }

  delete(): Promise<string> {
    return this.request(`${this.#path}?accept=deletes-followed-config`, '', 'DELETE');
  }

  restore(): Promise<string> {
    return this.request(`${this.#path}/restore`, '{}');
  }

  /** Creates an environment and returns a function that promotes all configs to it. */
  async preparePromotion(options: object): Promise<() => Promise<string>> {
    const { id } = JSON.parse(
      await this.request(`${this.#path}/environments`, '{"name":"production"}'),
    ) as CreatedResource;
    return () => this.request(`/v1/projects/${id}/promotions`, JSON.stringify(options));
  }

  /** Updates the schema that all configs use, which revalidates them. */
  async changeSchema(): Promise<string> {
    const changed = { content: { ...schema, title: 'new' }, expectedVersion: 1 };
    return this.request(await this.#schemaPath(), JSON.stringify(changed), 'PUT');
  }

  /** Rejects if the content is too large. Resolves if it merely fails validation. */
  async validate(content: string): Promise<string> {
    return this.request(`${await this.#schemaPath()}/validate`, `{"content":${content}}`);
  }

  async #schemaPath(): Promise<string> {
    const { items } = JSON.parse(await this.request('/v1/schemas?q=service')) as { items: readonly CreatedResource[] };
    return `/v1/schemas/${items[0]?.id}`;
  }

  /** Updates the first 200 configs in one changeset, padding each with `padding` characters. */
  async change(padding: number): Promise<string> {
    const items = (await this.#buildChanges(padding)).map((change) => ({ ...change, operation: 'update' }));
    return this.request('/v1/changesets', JSON.stringify({ title: 'Many', items }));
  }

  async changeAndCompare(key: string, content: object): Promise<void> {
    const path = `${this.#path}/configs/${key}`;
    await this.request(path, JSON.stringify({ content, expectedVersion: 1 }), 'PUT');
    for (const read of ['/diff?from=1&to=2', '/revisions', '']) await this.request(`${path}${read}`);
    await fetch(`${this.url}/v1/read/${this.#apiKey}/${key}`).then((response) => response.text());
  }

  /** Like `change`, with one request per config. */
  async changeOneByOne(padding: number): Promise<void> {
    for (const { key, content, expectedVersion } of await this.#buildChanges(padding))
      await this.request(`${this.#path}/configs/${key}`, JSON.stringify({ content, expectedVersion }), 'PUT');
  }

  async #buildChanges(padding: number) {
    const page = JSON.parse(await this.request(`${this.#path}/configs?limit=200`)) as {
      items: Readonly<ConfigSummary>[];
    };
    return page.items.map(({ projectId, key, version }, n) => ({
      projectId,
      key,
      expectedVersion: version,
      content: { ...sampleConfig(n), version: version + 1, more: 'x'.repeat(padding) },
    }));
  }

  async request(path: string, body?: string, method = 'POST', type = 'application/json'): Promise<string> {
    const response = await fetch(`${this.url}${path}`, {
      headers: { ...this.#headers, 'content-type': type },
      ...(body !== undefined && { method, body }),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${path}: ${text}`);
    return text;
  }
}
