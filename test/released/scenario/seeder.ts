import { ApiClient } from '../../support/http/api-client';

export interface Created {
  readonly id: string;
}
export interface CreatedProject extends Created {
  readonly apiKey: string;
}

/** The item that changesets, promotions and imports return for each changed config. */
export interface ChangedConfig {
  readonly projectId: string;
  readonly key: string;
  readonly version: number;
}
export interface CreatedChangeset extends Created {
  readonly items: readonly ChangedConfig[];
}

/** Creates data through the API as an administrator, and tracks the latest version of every key that ever existed. */
export class Seeder {
  readonly #versions = new Map<string, Record<string, number>>();

  private constructor(readonly admin: ApiClient) {}

  static async on(url: string): Promise<Seeder> {
    const admin = new ApiClient(url);
    await admin.logIn();
    return new Seeder(admin);
  }

  /** Sends a request with `If-Match: *`, and throws if it fails. */
  async change<Body = void>(
    method: string,
    path: string,
    body?: unknown,
    headers: Readonly<Record<string, string>> = {},
  ): Promise<Body> {
    const { status, body: responseBody } = await this.admin.send<Body>(method, path, body, {
      'if-match': '*',
      ...headers,
    });
    if (status >= 300) throw new Error(`${method} ${path}: ${status} ${JSON.stringify(responseBody)}`);
    return responseBody;
  }

  project(name: string, description = ''): Promise<CreatedProject> {
    return this.admin.call('POST', '/v1/projects', { name, description });
  }

  grant(projectId: string, userId: string, role: string): Promise<unknown> {
    return this.admin.call('POST', `/v1/projects/${projectId}/roles`, { userId, role });
  }

  schema(name: string, content: unknown, description = ''): Promise<Created> {
    return this.admin.call('POST', '/v1/schemas', { name, content, description });
  }

  async create(projectId: string, key: string, schemaId: string, content: unknown, fields: object = {}): Promise<void> {
    const body = { key, schemaId, content, ...fields };
    this.recordVersions([await this.change<ChangedConfig>('POST', `/v1/projects/${projectId}/configs`, body)]);
  }

  async update(projectId: string, key: string, body: object): Promise<void> {
    this.recordVersions([await this.change<ChangedConfig>('PUT', configPath(projectId, key), body)]);
  }

  async rollBack(projectId: string, key: string, targetVersion: number, fields: object = {}): Promise<void> {
    const body = { targetVersion, ...fields };
    this.recordVersions([await this.change<ChangedConfig>('POST', `${configPath(projectId, key)}/rollback`, body)]);
  }

  async delete(projectId: string, key: string, query = ''): Promise<void> {
    await this.change('DELETE', `${configPath(projectId, key)}${query}`);
    this.recordVersions([{ projectId, key, version: (this.versionsIn(projectId)[key] ?? 0) + 1 }]);
  }

  /** Returns the ID of the changeset. */
  async changeset(title: string, items: readonly object[], fields: object = {}): Promise<string> {
    const created = await this.change<CreatedChangeset>('POST', '/v1/changesets', { title, items, ...fields });
    this.recordVersions(created.items);
    return created.id;
  }

  async revert(changesetId: string, body: object = {}): Promise<string> {
    const created = await this.change<CreatedChangeset>('POST', `/v1/changesets/${changesetId}/revert`, body);
    this.recordVersions(created.items);
    return created.id;
  }

  /** Records versions that the node created itself, for example through a schedule or a secret rotation. */
  async recordCurrentVersions(projectId: string): Promise<void> {
    const path = `/v1/projects/${projectId}/configs?limit=200`;
    const { status, body } = await this.admin.send<{ items: readonly ChangedConfig[] }>('GET', path);
    if (status !== 404) this.recordVersions(body.items.map(({ key, version }) => ({ projectId, key, version })));
  }

  recordVersions(changed: readonly ChangedConfig[]): void {
    for (const { projectId, key, version } of changed)
      this.#versions.set(projectId, { ...this.versionsIn(projectId), [key]: version });
  }

  versionsIn(projectId: string): Readonly<Record<string, number>> {
    return this.#versions.get(projectId) ?? {};
  }
}

const configPath = (projectId: string, key: string): string => `/v1/projects/${projectId}/configs/${key}`;
