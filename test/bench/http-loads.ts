import type autocannon from 'autocannon';
import { json, sampleConfig, type Target } from './http-target';
import { type LoadStats, runLoad } from './load-run';

type Request = autocannon.Request;

export const connections = 64;

/** The HTTP workloads, each running for the given number of seconds. */
export class HttpLoads {
  /** Each connection updates its own config, and tracks that config's current version. */
  readonly #versions = new Array<number>(connections).fill(1);

  constructor(
    private readonly target: Target,
    private readonly seconds: number,
    /** The connections are spread over these, round-robin. */
    private readonly urls: readonly string[] = [target.url],
    private readonly pids: readonly number[] = [target.pid],
  ) {}

  get(path: string): Promise<LoadStats> {
    return runLoad({ url: `${this.target.url}${path}`, pid: this.target.pid, connections, duration: this.seconds });
  }

  /** Reads one config through the read API, spread over the nodes like the updates. */
  reads(query = ''): Promise<LoadStats> {
    const path = `/v1/read/${this.target.apiKey}/config-1${query}`;
    const url = this.urls.map((each) => `${each}${path}`);
    return runLoad({ url, pid: this.pids, connections, duration: this.seconds });
  }

  updates(extraFields: object = {}): Promise<LoadStats> {
    return this.#perConnection((n) => this.#update(n, extraFields));
  }

  /** A typical admin UI mix, in which every fourth request is an update. */
  mixed(): Promise<LoadStats> {
    const { authorization, configs } = this.target;
    const headers = { ...json, authorization };
    const get = (path: string): Request => ({ method: 'GET', path, headers });
    const body = JSON.stringify({ content: sampleConfig(1) });
    const reads = [
      get(`${configs}/config-1`),
      get(`${configs}?limit=20`),
      get(`${configs}/config-2/revisions?limit=10`),
      get('/v1/auth/me'),
      get(`${configs}?q=config-1&limit=20`),
      { method: 'POST' as const, path: `${configs}/config-1/validate`, headers, body },
    ];
    return this.#perConnection((n, turn) =>
      turn % 4 === 0 ? this.#update(n) : (reads[turn % reads.length] ?? get('/health')),
    );
  }

  /** Each connection sends the requests that `next` returns, one at a time. */
  async #perConnection(next: (n: number, turn: number) => Request): Promise<LoadStats> {
    await this.#loadCurrentVersions();
    let connection = 0;
    return runLoad({
      url: this.urls,
      pid: this.pids,
      connections,
      duration: this.seconds,
      setupClient: (client) => {
        const n = connection++ % connections;
        let turn = n;
        client.setRequests([next(n, turn)]);
        client.on('response', () => client.setRequests([next(n, ++turn)]));
      },
    });
  }

  /** The previous run may have ended with updates in flight, whose responses were never read. */
  async #loadCurrentVersions(): Promise<void> {
    const { url, configs, authorization } = this.target;
    const page = await fetch(`${url}${configs}?limit=200`, { headers: { authorization } });
    const { items } = (await page.json()) as { items: { key: string; version: number }[] };
    for (const { key, version } of items) this.#versions[Number(key.replace('config-', ''))] = version;
  }

  #update(n: number, extraFields: object = {}): Request {
    const { authorization, configs } = this.target;
    const expectedVersion = this.#versions[n] ?? 1;
    return {
      method: 'PUT',
      path: `${configs}/config-${n}`,
      headers: { ...json, authorization },
      body: JSON.stringify({ content: { ...sampleConfig(n + expectedVersion), ...extraFields }, expectedVersion }),
      onResponse: (status, text) => {
        const { version, currentVersion = version } = JSON.parse(text) as { version?: number; currentVersion?: number };
        // A 409 means that the version moved through an update whose response was lost with the previous run's
        // connection.
        if ((status === 200 || status === 409) && currentVersion !== undefined) this.#versions[n] = currentVersion;
      },
    };
  }
}
