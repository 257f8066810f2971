import type { MatrixFixture } from '../../../e2e/permission-matrix/actors';
import { rows } from '../../../e2e/permission-matrix/rows';
import { wrongRequests } from '../../../e2e/redaction/wrong-requests';
import { allOperations, fillPath } from '../../../support/http/operations';
import { type PlainRequest, type PlainResponse, send } from '../../../support/http/plain-request';

const operations = allOperations();
/** Operations whose response never ends. */
const streamingOperations = /^watch/;
const json = { 'Content-Type': 'application/json' };

/** Operations that accept a secret value or config content. */
const contentOperations = [
  'putSecret',
  'createRotation',
  'createConfig',
  'updateConfig',
  'validateConfig',
  'createChangeset',
  'importConfigs',
];

interface RecordedResponse {
  readonly to: string;
  readonly status: number;
  readonly text: string;
}

/** Calls the API as a user and records every response. */
export class RecordingClient {
  readonly responses: RecordedResponse[] = [];

  constructor(
    private readonly url: string,
    private readonly token: string,
  ) {}

  /** Sends a request and returns the response body. Throws if the status is not the expected one. */
  async request<Body = Readonly<Record<string, unknown>>>(
    method: string,
    path: string,
    body?: unknown,
    status: number | undefined = method === 'get' ? 200 : undefined,
  ): Promise<Body> {
    const text = body === undefined || typeof body === 'string' ? body : JSON.stringify(body);
    const headers = { Authorization: `Bearer ${this.token}`, ...(text !== undefined && json) };
    const response = await this.#send(`${method} ${path}`, { method, path, headers, body: text as string | undefined });
    const isExpected = status === undefined ? response.status < 300 : response.status === status;
    if (!isExpected) throw new Error(`${method} ${path}: ${response.status} ${response.body.slice(0, 1_000)}`);
    return (/^[[{]/.test(response.body) ? JSON.parse(response.body) : response.body) as Body;
  }

  /** Calls every operation correctly, except the service routes, which are allowed to return secrets. */
  async callAllOperations(
    fixture: MatrixFixture,
    validParameters: Readonly<Record<string, string | number>>,
  ): Promise<void> {
    const called = new Set<string>();
    for (const [name, { call }] of Object.entries(rows)) {
      const operation = operations.find(({ operationId }) => operationId === name.split(' ')[0]);
      if (!operation) throw new Error(`openapi.yaml has no operation ${name}`);
      called.add(operation.operationId);
      if (/^\/(?:v1\/read|v1\/watch|spring)\b/.test(operation.path)) continue;
      const { parameters, query = '', body } = await call(fixture, 'system admin');
      const path = fillPath(operation.path, { ...validParameters, ...parameters }) + query;
      const headers = { Authorization: `Bearer ${this.token}`, ...(body && json) };
      const timeoutMs = streamingOperations.test(operation.operationId) ? 300 : undefined;
      await this.#send(
        name,
        { method: operation.method, path, headers, body: body && JSON.stringify(body) },
        timeoutMs,
      );
    }
    expect([...called].sort()).toEqual(operations.map(({ operationId }) => operationId).sort());
  }

  /** Sends the secret in every place where a confused client could put it. */
  async sendMisplacedSecret(secret: string, validParameters: Readonly<Record<string, string | number>>): Promise<void> {
    for (const operation of operations.filter(({ operationId }) => contentOperations.includes(operationId)))
      for (const { what, ...wrong } of wrongRequests(operation, {
        validParameters,
        accessToken: this.token,
        secret,
        hasKnownFormat: false,
      }))
        await this.#send(`${operation.operationId}, ${what}`, wrong);
  }

  async #send(to: string, sent: PlainRequest, timeoutMs = 30_000): Promise<PlainResponse> {
    const response = await send(this.url, sent, timeoutMs);
    this.responses.push({ to, status: response.status, text: response.text });
    return response;
  }
}
