import { once } from 'node:events';
import type { IncomingMessage, Server } from 'node:http';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import type { Random } from '../../sim/random';
import type { Action, Outcome } from '../checker/operation';
import { SequentialConfig } from '../checker/sequential-config';

/** Bugs that the clients and checkers must detect. */
export type Bug =
  | 'none'
  | 'stale-reads'
  | 'lost-writes'
  | 'doubled-writes'
  | 'local-reads-go-back'
  | 'halved-changesets';

interface FakeResponse {
  readonly status: number;
  readonly body: object;
}

/**
 * An in-memory fake of the API for one project, either correct or with one bug. Like a degraded cluster, it responds
 * late, sometimes with 503, and sometimes not at all.
 */
export class FakeService {
  readonly #configs = new Map<string, SequentialConfig>();
  readonly #responsesByKey = new Map<string, FakeResponse>();
  #index = 0;

  private constructor(
    private readonly server: Server,
    private readonly bug: Bug,
    private readonly random: Random,
  ) {
    server.on('request', (request: IncomingMessage, response) => {
      void this.#handle(request).then((result) => {
        if (result === undefined) return request.socket.destroy();
        const isEmpty = result.status === 204;
        response.writeHead(result.status, {
          'content-type': 'application/json',
          'x-config-index': this.#indexOf(result),
        });
        response.end(isEmpty ? undefined : JSON.stringify(result.body));
      });
    });
  }

  static async start(bug: Bug, random: Random): Promise<FakeService> {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    return new FakeService(server, bug, random);
  }

  get url(): string {
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.server.closeAllConnections();
    this.server.close();
  }

  #indexOf({ body }: FakeResponse): number {
    return 'index' in body ? Number(body.index) : this.#index;
  }

  async #handle(request: IncomingMessage): Promise<FakeResponse | undefined> {
    const chunks: Buffer[] = [];
    for await (const chunk of request) chunks.push(chunk as Buffer);
    const body = chunks.length === 0 ? {} : (JSON.parse(Buffer.concat(chunks).toString()) as Record<string, unknown>);
    await wait(this.random.below(8));
    if (this.random.happens(0.03)) return { status: 503, body: { code: 'no-leader' } };
    if (request.method === 'GET') return this.#read(request);
    const id = String(request.headers['idempotency-key']);
    const isReplay = this.bug !== 'doubled-writes' && this.#responsesByKey.has(id);
    const write = (): FakeResponse | Promise<FakeResponse> =>
      request.url === '/v1/changesets' ? this.#applyChangeset(body) : this.#write(request, body);
    const result = (isReplay ? this.#responsesByKey.get(id) : undefined) ?? (await write());
    this.#responsesByKey.set(id, result);
    await wait(this.random.below(8));
    return this.random.happens(0.06) ? undefined : result;
  }

  #read({ url = '' }: IncomingMessage): FakeResponse {
    const { pathname, searchParams } = new URL(url, 'http://fake');
    if (/^\/v1\/read\/[^/]+$/.test(pathname)) return this.#readAll();
    const config = this.#config(pathname.split('/').at(-1) ?? '');
    const isLocal = searchParams.get('consistency') === 'local';
    const isOld = this.bug === (isLocal ? 'local-reads-go-back' : 'stale-reads') && this.random.happens(0.1);
    if (!isOld) return toResponse(config.execute({ type: 'read' }), { type: 'read' }, config);
    const version = config.version - 1;
    const value = config.contents.get(version);
    const old: Outcome = value == null ? { type: 'missing' } : { type: 'found', version, value };
    const result = toResponse(old, { type: 'read' }, config);
    return { ...result, body: { ...result.body, ...(isLocal && { index: this.#index - 5 }) } };
  }

  #write(request: IncomingMessage, body: Record<string, unknown>): FakeResponse {
    const { pathname, searchParams } = new URL(request.url ?? '', 'http://fake');
    const [, , , , , key = String(body['key']), verb] = pathname.split('/');
    const config = this.#config(key);
    const version = body['expectedVersion'] ?? searchParams.get('expectedVersion');
    const expectedVersion = version === null || version === undefined ? null : Number(version);
    const restored = verb === undefined ? undefined : config.contents.get(Number(body['targetVersion']));
    // A client may roll back to a version that a lost write had acknowledged.
    if (verb !== undefined && config.value !== null && restored == null)
      return { status: 404, body: { code: 'revision-not-found' } };
    const value = restored ?? JSON.stringify(body['content']);
    const action: Action =
      request.method === 'DELETE'
        ? { type: 'delete', expectedVersion }
        : request.method === 'POST' && verb === undefined
          ? { type: 'create', value }
          : { type: 'write', value, expectedVersion };
    const canBeLost = action.type === 'write' && config.value !== null;
    if (this.bug === 'lost-writes' && canBeLost && this.random.happens(0.05))
      return { status: 200, body: { version: config.version + 1, content: JSON.parse(value) as unknown } };
    this.#index += 1;
    return toResponse(config.execute(action), action, config);
  }

  #readAll(): FakeResponse {
    const items = [...this.#configs].flatMap(([key, { version, value }]) => (value === null ? [] : [{ key, version }]));
    return { status: 200, body: { items } };
  }

  async #applyChangeset({ items }: Record<string, unknown>): Promise<FakeResponse> {
    const requested = items as readonly {
      key: string;
      operation: 'create' | 'update' | 'delete';
      expectedVersion?: number;
      content?: unknown;
    }[];
    const errors = requested.flatMap(({ key, expectedVersion }, position) => {
      const { version } = this.#config(key);
      return expectedVersion === undefined || version === expectedVersion
        ? []
        : [{ pointer: `/items/${position}`, currentVersion: version }];
    });
    if (errors.length > 0) return { status: 409, body: { code: 'version-conflict', errors } };
    for (const { key, operation } of requested) {
      const exists = this.#config(key).value !== null;
      if (exists && operation === 'create') return { status: 409, body: { code: 'key-taken' } };
      if (!exists && operation !== 'create') return { status: 404, body: { code: 'config-not-found' } };
    }
    const appliedItems: object[] = [];
    this.#index += 1;
    const index = this.#index;
    for (const { key, operation, content } of requested) {
      if (this.bug === 'halved-changesets') await wait(5);
      const config = this.#config(key);
      const value = JSON.stringify(content);
      if (operation === 'create') config.execute({ type: 'create', value });
      else if (operation === 'delete') config.execute({ type: 'delete', expectedVersion: null });
      else config.execute({ type: 'write', value, expectedVersion: null });
      appliedItems.push({ key, operation, version: config.version });
    }
    return { status: 201, body: { index, items: appliedItems } };
  }

  #config(key: string): SequentialConfig {
    const config = this.#configs.get(key) ?? new SequentialConfig();
    this.#configs.set(key, config);
    return config;
  }
}

function toResponse(outcome: Outcome, action: Action, config: SequentialConfig): FakeResponse {
  switch (outcome.type) {
    case 'found':
      return { status: 200, body: { version: outcome.version, content: JSON.parse(outcome.value) as unknown } };
    case 'done':
      if (action.type === 'delete') return { status: 204, body: {} };
      return {
        status: 200,
        body: { version: outcome.version, content: JSON.parse(config.value ?? 'null') as unknown },
      };
    case 'outdated':
      return { status: 409, body: { code: 'version-conflict' } };
    case 'missing':
      return { status: 404, body: { code: 'config-not-found' } };
    case 'taken':
      return { status: 409, body: { code: 'key-taken' } };
    case 'conflict':
      return { status: 409, body: { code: 'version-conflict', currentVersion: outcome.currentVersion } };
    case 'unknown':
      throw new Error('the fake service never has an unknown outcome');
  }
}
