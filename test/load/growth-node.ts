import type { AddressInfo } from 'node:net';
import type { Server } from 'node:http';
import { Agent, request } from 'node:http';
import type { NestExpressApplication } from '@nestjs/platform-express';
import { parseSettings } from '../../apps/server/src/common/settings/settings';
import { ConsensusNode } from '../../apps/server/src/consensus/consensus-node';
import type { LeaderTask } from '../../apps/server/src/consensus/leader-tasks';
import { LeaderTasks } from '../../apps/server/src/consensus/leader-tasks';
import { createApp } from '../../apps/server/src/create-app';
import { password } from './http-target';

type Variables = Readonly<Record<string, string>>;

/** Every periodic leader task registers itself, so new ones are picked up here automatically. */
const registered: LeaderTask[] = [];
const register = Object.getOwnPropertyDescriptor(LeaderTasks.prototype, 'register')?.value as LeaderTasks['register'];
LeaderTasks.prototype.register = function (task) {
  registered.push(task);
  register.call(this, task);
};

/** An in-process node, so that its background jobs can be called as well as its routes. */
export class GrowthNode {
  readonly #agent = new Agent({ keepAlive: true });
  #authorization = '';

  private constructor(
    readonly app: NestExpressApplication,
    readonly url: string,
    readonly tasks: readonly LeaderTask[],
  ) {}

  static async start(variables: Variables): Promise<GrowthNode> {
    registered.splice(0);
    const onFatal = (error: Error): never => {
      throw error;
    };
    const app = await createApp({ settings: parseSettings({ ...variables }), onFatal });
    await app.listen(0, '127.0.0.1');
    await app.get(ConsensusNode).started;
    const { port } = (app.getHttpServer() as Server).address() as AddressInfo;
    return new GrowthNode(app, `http://127.0.0.1:${port}`, [...registered]);
  }

  async logIn(): Promise<void> {
    const login = await fetch(`${this.url}/v1/auth/login`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ email: 'admin@example.com', password }),
    });
    const { accessToken } = (await login.json()) as { accessToken: string };
    this.#authorization = `Bearer ${accessToken}`;
  }

  /** Resolves with the response size in bytes. For a stream, resolves once the full state has arrived. */
  get(path: string, headers: Readonly<Record<string, string>> = {}, isPublic = false): Promise<number> {
    const credential = isPublic ? {} : { authorization: this.#authorization };
    return new Promise((resolve, reject) => {
      const outgoing = request(`${this.url}${path}`, { agent: this.#agent, headers: { ...credential, ...headers } });
      outgoing.once('error', reject).end();
      outgoing.once('response', (response) => {
        const { statusCode = 0 } = response;
        const isStream = response.headers['content-type']?.startsWith('text/event-stream');
        let [bytes, last] = [0, ''];
        response.on('data', (chunk: Buffer) => {
          bytes += chunk.length;
          if (!isStream) return;
          // The terminator may be split across chunks, and arrive together with the next frame.
          const text = last + chunk.toString('latin1');
          last = text.slice(-3);
          if (!text.includes(']}\n\n')) return;
          resolve(bytes);
          response.destroy();
        });
        response.once('error', reject).once('end', () => {
          if (statusCode === 200 || statusCode === 304) resolve(bytes);
          else reject(new Error(`GET ${path}: ${statusCode}`));
        });
      });
    });
  }

  async close(): Promise<void> {
    this.#agent.destroy();
    await this.app.close();
  }
}
