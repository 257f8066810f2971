import request from 'supertest';
import { acceptingRisks } from '../http/accepted-risks';
import { eventually } from '../common/eventually';
import { checkResponse } from '../http/openapi-responses';

/** The administrator that a node creates on first start. */
export const adminEmail = 'admin@example.com';
export const adminPassword = 'the first administrator';

let counter = 0;
/** Returns a name that is unique within the test run. */
export const unique = (prefix: string): string => `${prefix}-${process.pid}-${++counter}`;

export interface Session {
  readonly userId: string;
  readonly email: string;
  readonly password: string;
  readonly accessToken: string;
  readonly refreshToken: string;
}

export interface TestProject {
  readonly id: string;
  readonly name: string;
  readonly apiKey: string;
}

export interface TestSchema {
  readonly id: string;
  readonly name: string;
  readonly version: number;
  readonly modIndex: number;
}

export type Method = 'get' | 'post' | 'put' | 'patch' | 'delete' | 'head';

export const portSchema = {
  type: 'object',
  properties: { port: { type: 'integer', minimum: 1, maximum: 65535 }, host: { type: 'string' } },
  required: ['port'],
  additionalProperties: false,
};

/** A client for a running node, with fixture factories. */
export class RemoteWorld {
  constructor(
    readonly url: string,
    readonly admin: Session,
  ) {}

  /** Sends an unauthenticated request and validates the response against the OpenAPI document. */
  http(method: Method, path: string): request.Test {
    return request(this.url)
      [method](path)
      .expect((response) => checkResponse(method, path, response));
  }

  as(session: Pick<Session, 'accessToken'>, method: Method, path: string): request.Test {
    return this.http(method, path).set('Authorization', `Bearer ${session.accessToken}`);
  }

  asAdmin(method: Method, path: string): request.Test {
    return this.as(this.admin, method, path);
  }

  /** Waits until the node is ready. It can be briefly unready on a busy machine. */
  async waitUntilReady(): Promise<void> {
    await eventually('the node is ready', async () => (await this.http('get', '/ready')).status === 200);
  }

  async aUser({ isAdmin = false, email = `${unique('user')}@example.com` } = {}): Promise<Session> {
    const password = 'correct horse battery';
    await this.#create('/v1/users', { email, password, isAdmin });
    return this.logIn(email, password);
  }

  logIn(email: string, password: string): Promise<Session> {
    return logIn(this.url, email, password);
  }

  async aProject(name = unique('project')): Promise<TestProject> {
    const { id, apiKey } = await this.#create<TestProject>('/v1/projects', { name });
    return { id, name, apiKey };
  }

  async anApiKey({ id }: Pick<TestProject, 'id'>, name: string, configs?: readonly string[]): Promise<string> {
    return (await this.#create<{ apiKey: string }>(`/v1/projects/${id}/api-keys`, { name, configs })).apiKey;
  }

  async aMember(project: TestProject, role: 'admin' | 'editor' | 'viewer'): Promise<Session> {
    const user = await this.aUser();
    await this.#create(`/v1/projects/${project.id}/roles`, { userId: user.userId, role });
    return user;
  }

  aSchema(content: unknown = portSchema, name = unique('schema')): Promise<TestSchema> {
    return this.#create('/v1/schemas', { name, content });
  }

  aConfig(
    project: TestProject,
    schema: TestSchema,
    key = unique('config'),
    content: unknown = { port: 8080 },
  ): Promise<{ key: string; version: number; modIndex: number }> {
    return this.#create(`/v1/projects/${project.id}/configs`, { key, schemaId: schema.id, content }, acceptingRisks);
  }

  /** Retries on 503, as clients do: a node that is too busy to validate the content has written nothing. */
  #create<T>(path: string, input: object, query = {}): Promise<T> {
    return eventually(`POST ${path} is accepted`, async () => {
      const { status, body } = await this.asAdmin('post', path).query(query).send(input);
      if (status === 503) return undefined;
      expect({ status, body }).toMatchObject({ status: 201 });
      return body as T;
    });
  }
}

export async function logIn(url: string, email: string, password: string): Promise<Session> {
  const path = '/v1/auth/login';
  const pending = request(url).post(path).send({ email, password });
  const { body } = await pending.expect(200).expect((response) => checkResponse('post', path, response));
  return { userId: body.user.id, email, password, accessToken: body.accessToken, refreshToken: body.refreshToken };
}
