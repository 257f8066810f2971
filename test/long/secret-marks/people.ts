import type { Cast } from '../../e2e/permission-matrix/actors';
import { rows } from '../../e2e/permission-matrix/rows';
import { wrongRequests } from '../../e2e/redaction/wrong-requests';
import { allOperations, filled } from '../../support/operations';
import type { PlainAnswer, Sent } from '../../support/plain-request';
import { send } from '../../support/plain-request';

const operations = allOperations();
/** Operations whose response never ends. */
const endless = /^watch/;
const json = { 'Content-Type': 'application/json' };

/** Operations that accept a secret value or config content. */
const taking = ['putSecret', 'createConfig', 'updateConfig', 'validateConfig', 'createChangeset', 'importConfigs'];

interface Told {
  readonly to: string;
  readonly status: number;
  readonly text: string;
}

/** Calls the API as a user and records every response. */
export class People {
  readonly answers: Told[] = [];

  constructor(
    private readonly url: string,
    private readonly token: string,
  ) {}

  /** Sends a request and returns the response body. Throws if the status is not the expected one. */
  async ask<Body = Readonly<Record<string, unknown>>>(
    method: string,
    path: string,
    body?: unknown,
    status: number | undefined = method === 'get' ? 200 : undefined,
  ): Promise<Body> {
    const text = body === undefined || typeof body === 'string' ? body : JSON.stringify(body);
    const headers = { Authorization: `Bearer ${this.token}`, ...(text !== undefined && json) };
    const answer = await this.#send(`${method} ${path}`, { method, path, headers, body: text as string | undefined });
    const isRight = status === undefined ? answer.status < 300 : answer.status === status;
    if (!isRight) throw new Error(`${method} ${path}: ${answer.status} ${answer.body.slice(0, 1_000)}`);
    return (/^[[{]/.test(answer.body) ? JSON.parse(answer.body) : answer.body) as Body;
  }

  /** Calls every operation correctly, except the service routes, which are allowed to return secrets. */
  async useEverything(cast: Cast, usual: Readonly<Record<string, string | number>>): Promise<void> {
    const asked = new Set<string>();
    for (const [name, { call }] of Object.entries(rows)) {
      const operation = operations.find(({ operationId }) => operationId === name.split(' ')[0]);
      if (!operation) throw new Error(`openapi.yaml has no operation ${name}`);
      asked.add(operation.operationId);
      if (/^\/v1\/(?:read|watch)\b/.test(operation.path)) continue;
      const { parameters, query = '', body } = await call(cast, 'system admin');
      const path = filled(operation.path, { ...usual, ...parameters }) + query;
      const headers = { Authorization: `Bearer ${this.token}`, ...(body && json) };
      const waitsMs = endless.test(operation.operationId) ? 300 : undefined;
      await this.#send(name, { method: operation.method, path, headers, body: body && JSON.stringify(body) }, waitsMs);
    }
    expect([...asked].sort()).toEqual(operations.map(({ operationId }) => operationId).sort());
  }

  /** Sends the secret in every place where a confused client could put it. */
  async confuse(secret: string, usual: Readonly<Record<string, string | number>>): Promise<void> {
    for (const operation of operations.filter(({ operationId }) => taking.includes(operationId)))
      for (const { what, ...wrong } of wrongRequests(operation, {
        usual,
        accessToken: this.token,
        secret,
        isOfKnownForm: false,
      }))
        await this.#send(`${operation.operationId}, ${what}`, wrong);
  }

  async #send(to: string, sent: Sent, waitsMs = 30_000): Promise<PlainAnswer> {
    const answer = await send(this.url, sent, waitsMs);
    this.answers.push({ to, status: answer.status, text: answer.text });
    return answer;
  }
}
