import { ApiClient } from '../../support/api-client';

export interface Made {
  readonly id: string;
}
export interface MadeProject extends Made {
  readonly apiKey: string;
}

/** The item that changesets, promotions and imports return for each changed config. */
export interface ChangedConfig {
  readonly projectId: string;
  readonly key: string;
  readonly version: number;
}
export interface MadeChangeset extends Made {
  readonly items: readonly ChangedConfig[];
}

/** Creates data through the API as an administrator, and tracks the latest version of every key that ever existed. */
export class Storyteller {
  readonly #versions = new Map<string, Record<string, number>>();

  private constructor(readonly admin: ApiClient) {}

  static async on(url: string): Promise<Storyteller> {
    const admin = new ApiClient(url);
    await admin.logIn();
    return new Storyteller(admin);
  }

  /** Sends a request with `If-Match: *`, and throws if it fails. */
  async change<Body = void>(
    method: string,
    path: string,
    body?: unknown,
    headers: Readonly<Record<string, string>> = {},
  ): Promise<Body> {
    const { status, body: answer } = await this.admin.send<Body>(method, path, body, { 'if-match': '*', ...headers });
    if (status >= 300) throw new Error(`${method} ${path}: ${status} ${JSON.stringify(answer)}`);
    return answer;
  }

  project(name: string, description = ''): Promise<MadeProject> {
    return this.admin.ask('POST', '/v1/projects', { name, description });
  }

  grant(projectId: string, userId: string, role: string): Promise<unknown> {
    return this.admin.ask('POST', `/v1/projects/${projectId}/roles`, { userId, role });
  }

  schema(name: string, content: unknown, description = ''): Promise<Made> {
    return this.admin.ask('POST', '/v1/schemas', { name, content, description });
  }

  async create(projectId: string, key: string, schemaId: string, content: unknown, more: object = {}): Promise<void> {
    const body = { key, schemaId, content, ...more };
    this.note([await this.change<ChangedConfig>('POST', `/v1/projects/${projectId}/configs`, body)]);
  }

  async update(projectId: string, key: string, body: object): Promise<void> {
    this.note([await this.change<ChangedConfig>('PUT', at(projectId, key), body)]);
  }

  async rollBack(projectId: string, key: string, targetVersion: number, more: object = {}): Promise<void> {
    const body = { targetVersion, ...more };
    this.note([await this.change<ChangedConfig>('POST', `${at(projectId, key)}/rollback`, body)]);
  }

  async delete(projectId: string, key: string, query = ''): Promise<void> {
    await this.change('DELETE', `${at(projectId, key)}${query}`);
    this.note([{ projectId, key, version: (this.versionsIn(projectId)[key] ?? 0) + 1 }]);
  }

  /** Returns the ID of the changeset. */
  async changeset(title: string, items: readonly object[], more: object = {}): Promise<string> {
    const made = await this.change<MadeChangeset>('POST', '/v1/changesets', { title, items, ...more });
    this.note(made.items);
    return made.id;
  }

  async revert(changesetId: string, body: object = {}): Promise<string> {
    const made = await this.change<MadeChangeset>('POST', `/v1/changesets/${changesetId}/revert`, body);
    this.note(made.items);
    return made.id;
  }

  /** Records versions that the node created itself, for example through a schedule or a secret rotation. */
  async noteCurrentVersions(projectId: string): Promise<void> {
    const path = `/v1/projects/${projectId}/configs?limit=200`;
    const { items } = await this.admin.ask<{ items: readonly ChangedConfig[] }>('GET', path);
    this.note(items.map(({ key, version }) => ({ projectId, key, version })));
  }

  note(changed: readonly ChangedConfig[]): void {
    for (const { projectId, key, version } of changed)
      this.#versions.set(projectId, { ...this.versionsIn(projectId), [key]: version });
  }

  versionsIn(projectId: string): Readonly<Record<string, number>> {
    return this.#versions.get(projectId) ?? {};
  }
}

const at = (projectId: string, key: string): string => `/v1/projects/${projectId}/configs/${key}`;
