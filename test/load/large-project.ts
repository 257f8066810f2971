import { document, password, schema } from './http-target';

interface Made {
  readonly id: string;
  readonly apiKey: string;
}

interface Listed {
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

  static async on(url: string, configs: number): Promise<LargeProject> {
    const project = await LargeProject.logIn(url);
    const made = JSON.parse(await project.ask('/v1/projects', JSON.stringify({ name: 'large' }))) as Made;
    project.#path = `/v1/projects/${made.id}`;
    project.#apiKey = made.apiKey;
    const contents = Array.from({ length: configs }, (_, n): [string, object] => [
      `config-${String(n).padStart(6, '0')}`,
      { schema: 'service', content: document(n) },
    ]);
    const file = { format: 1, schemas: { service: schema }, configs: Object.fromEntries(contents) };
    await project.import(JSON.stringify(file));
    return project;
  }

  export(format: string): Promise<string> {
    return this.ask(`${this.#path}/export?format=${format}`);
  }

  import(file: string, query = 'onConflict=replace', type = 'application/json'): Promise<string> {
    return this.ask(`${this.#path}/import?${query}`, file, 'POST', type);
  }

  get apiKey(): string {
    return this.#apiKey;
  }

  delete(): Promise<string> {
    return this.ask(this.#path, '', 'DELETE');
  }

  restore(): Promise<string> {
    return this.ask(`${this.#path}/restore`, '{}');
  }

  /** Creates an environment and returns a function that promotes all configs to it. */
  async promotion(how: object): Promise<() => Promise<string>> {
    const { id } = JSON.parse(await this.ask(`${this.#path}/environments`, '{"name":"production"}')) as Made;
    return () => this.ask(`/v1/projects/${id}/promotions`, JSON.stringify(how));
  }

  /** Updates the schema that all configs use, which revalidates them. */
  async changeSchema(): Promise<string> {
    const changed = { content: { ...schema, title: 'new' }, expectedVersion: 1 };
    return this.ask(await this.#schema(), JSON.stringify(changed), 'PUT');
  }

  /** Rejects if the content is too large. Resolves if it merely fails validation. */
  async validate(content: string): Promise<string> {
    return this.ask(`${await this.#schema()}/validate`, `{"content":${content}}`);
  }

  async #schema(): Promise<string> {
    const { items } = JSON.parse(await this.ask('/v1/schemas?q=service')) as { items: readonly Made[] };
    return `/v1/schemas/${items[0]?.id}`;
  }

  /** Updates the first 200 configs in one changeset, padding each with `padding` characters. */
  async change(more: number): Promise<string> {
    const items = (await this.#changes(more)).map((change) => ({ ...change, operation: 'update' }));
    return this.ask('/v1/changesets', JSON.stringify({ title: 'Many', items }));
  }

  async changeAndCompare(key: string, content: object): Promise<void> {
    const path = `${this.#path}/configs/${key}`;
    await this.ask(path, JSON.stringify({ content, expectedVersion: 1 }), 'PUT');
    for (const read of ['/diff?from=1&to=2', '/revisions', '']) await this.ask(`${path}${read}`);
    await fetch(`${this.url}/v1/read/${this.#apiKey}/${key}`).then((answer) => answer.text());
  }

  /** Like `change`, with one request per config. */
  async changeOneByOne(more: number): Promise<void> {
    for (const { key, content, expectedVersion } of await this.#changes(more))
      await this.ask(`${this.#path}/configs/${key}`, JSON.stringify({ content, expectedVersion }), 'PUT');
  }

  async #changes(more: number) {
    const page = JSON.parse(await this.ask(`${this.#path}/configs?limit=200`)) as { items: Readonly<Listed>[] };
    return page.items.map(({ projectId, key, version }, n) => ({
      ...{ projectId, key, expectedVersion: version },
      content: { ...document(n), version: version + 1, more: 'x'.repeat(more) },
    }));
  }

  async ask(path: string, body?: string, method = 'POST', type = 'application/json'): Promise<string> {
    const answer = await fetch(`${this.url}${path}`, {
      headers: { ...this.#headers, 'content-type': type },
      ...(body !== undefined && { method, body }),
    });
    const text = await answer.text();
    if (!answer.ok) throw new Error(`${path}: ${text}`);
    return text;
  }
}
