import { Agent, request } from 'node:http';
import { ChangeRequestScheduler } from '../../apps/server/src/changes/change-requests/publishing/change-request-scheduler';
import { includesVersion, removedRangesOf } from '../../apps/server/src/content/configs/removed-versions.rules';
import { ConsensusService } from '../../apps/server/src/storage/consensus/consensus.service';
import { ExpiredSessionPurge } from '../../apps/server/src/access/auth/expired-session-purge';
import { LogClock } from '../../apps/server/src/storage/consensus/log/log-clock';
import { HistoryPruner } from '../../apps/server/src/changes/retention/history-pruner';
import { adminEmail, adminPassword, aWorld, type World } from '../support/node/world';

export interface Response<Body> {
  readonly status: number;
  readonly body: Body;
}

/** A real node in this process, whose log time moves and whose history is pruned only when the test says so. */
export class ControlledNode {
  #now = Date.now();
  readonly #sessions = new Map<string, Record<string, string>>();
  readonly #agent = new Agent({ keepAlive: true });
  readonly #realClock = Object.getOwnPropertyDescriptor(LogClock.prototype, 'now')!;

  private constructor(readonly world: World) {
    // Replacing `Date.now` would also move the timeouts of HTTP and PostgreSQL.
    Object.defineProperty(LogClock.prototype, 'now', { configurable: true, get: () => this.#now });
    // A background pass would prune at another step in each run of a seed.
    world.app.get(HistoryPruner).perform = () => Promise.resolve();
    // Sequences share their sessions, although log time passes months during a run.
    world.app.get(ExpiredSessionPurge).perform = () => Promise.resolve();
  }

  static async start(): Promise<ControlledNode> {
    return new ControlledNode(await aWorld({ ACCESS_TOKEN_TTL: '1d' }));
  }

  get now(): number {
    return this.#now;
  }

  get url(): string {
    return this.world.url;
  }

  get appliedIndex(): number {
    return this.world.app.get(ConsensusService).appliedIndex;
  }

  /** Moves log time forward, and waits until the scheduler has nothing left to do. */
  async advanceTo(now: number): Promise<void> {
    const scheduler = this.world.app.get(ChangeRequestScheduler);
    // A pass that is already running has read the old time.
    await scheduler.runPass();
    this.#now = now;
    for (let index = -1; index !== this.appliedIndex; await scheduler.runPass()) index = this.appliedIndex;
  }

  prune(): Promise<void> {
    return this.world.app.get(HistoryPruner).prune();
  }

  /** The API does not show this for a deletion, which has no content. */
  hasRemoved(projectId: string, key: string, version: number): boolean {
    return includesVersion(removedRangesOf(this.world.app.get(ConsensusService).state, { projectId, key }), version);
  }

  /** Returns the headers of a user's session, and creates the user on first use. Sequences share their users. */
  async sessionOf(email: string): Promise<Record<string, string>> {
    if (!this.#sessions.has(email)) {
      const credentials = { email, password: adminPassword };
      if (email !== adminEmail) await this.send(await this.sessionOf(adminEmail), 'POST', '/v1/users', credentials);
      const { body } = await this.send<{ accessToken: string }>({}, 'POST', '/v1/auth/login', credentials);
      this.#sessions.set(email, { authorization: `Bearer ${body.accessToken}` });
    }
    return this.#sessions.get(email)!;
  }

  /** Uses plain HTTP, because supertest and the OpenAPI check would take most of a run's time. */
  send<Body>(headers: Record<string, string>, method: string, path: string, input?: object): Promise<Response<Body>> {
    const options = {
      method,
      agent: this.#agent,
      headers: { ...headers, ...(input && { 'content-type': 'application/json' }) },
    };
    return new Promise((resolve, reject) => {
      request(`${this.world.url}${path}`, options, (response) => {
        let text = '';
        response
          .setEncoding('utf8')
          .on('data', (chunk: string) => (text += chunk))
          .on('error', reject);
        response.on('end', () => resolve({ status: response.statusCode!, body: JSON.parse(text || 'null') as Body }));
      })
        .on('error', reject)
        .end(input && JSON.stringify(input));
    });
  }

  async close(): Promise<void> {
    this.#agent.destroy();
    await this.world.close();
    Object.defineProperty(LogClock.prototype, 'now', this.#realClock);
  }
}
