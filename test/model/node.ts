import { Agent, request } from 'node:http';
import { ChangeRequestScheduler } from '../../apps/server/src/change-requests/change-request-scheduler';
import { ConsensusService } from '../../apps/server/src/consensus/consensus.service';
import { LogClock } from '../../apps/server/src/consensus/log-clock';
import { adminEmail, adminPassword, aWorld } from '../support/world';
import type { World } from '../support/world';

export interface Response<Body> {
  readonly status: number;
  readonly body: Body;
}

/** A real node in this process, whose log time moves only when the test sets it. */
export class ControlledNode {
  #now = Date.now();
  readonly #agent = new Agent({ keepAlive: true });
  readonly #realClock = Object.getOwnPropertyDescriptor(LogClock.prototype, 'now')!;

  private constructor(private readonly world: World) {
    // Replacing `Date.now` would also move the timeouts of HTTP and PostgreSQL.
    Object.defineProperty(LogClock.prototype, 'now', { configurable: true, get: () => this.#now });
  }

  static async start(): Promise<ControlledNode> {
    return new ControlledNode(await aWorld());
  }

  get now(): number {
    return this.#now;
  }

  /** Moves log time forward, and waits until the scheduler has nothing left to do. */
  async advanceTo(now: number): Promise<void> {
    const [scheduler, consensus] = [this.world.app.get(ChangeRequestScheduler), this.world.app.get(ConsensusService)];
    // A pass that is already running has read the old time.
    await scheduler.runPass();
    this.#now = now;
    for (let index = -1; index !== consensus.appliedIndex; await scheduler.runPass()) index = consensus.appliedIndex;
  }

  /** Returns the headers of a new session. */
  async logIn(email = adminEmail, password = adminPassword): Promise<Record<string, string>> {
    const { body } = await this.send<{ accessToken: string }>({}, 'POST', '/v1/auth/login', { email, password });
    return { authorization: `Bearer ${body.accessToken}` };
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
