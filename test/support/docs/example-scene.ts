import { createHash, randomBytes } from 'node:crypto';
import type { Test } from 'supertest';
import { exampleBodies, placeholders } from '../../../apps/server/src/node/app/openapi-example-bodies';
import { eventually } from '../common/eventually';
import type { RolloutHolder } from '../safety/rollout-holder';
import { longStages, Rollouts } from '../safety/rollouts';
import { allOperations, fillPath } from '../http/operations';
import { type RemoteWorld, type Session, type TestProject, unique } from '../node/remote-world';

type Placeholder = keyof typeof placeholders;

const operations = new Map(allOperations().map((operation) => [operation.operationId, operation]));
const placeholderNames = new Map<unknown, Placeholder>(
  Object.entries(placeholders).map(([name, { value }]) => [value, name as Placeholder]),
);

/** A project in which one example of the OpenAPI document is tried, with real values for the placeholders. */
export class ExampleScene {
  readonly values: Partial<Record<Placeholder, string | number>>;
  /** The values of path parameters. */
  readonly path: Record<string, string | number>;
  readonly query: Record<string, string> = {};
  readonly rollouts: Rollouts;
  caller: Session;

  private constructor(
    private readonly world: RemoteWorld,
    readonly project: TestProject,
  ) {
    const loginSecret = randomBytes(32).toString('base64url');
    this.caller = world.admin;
    this.rollouts = new Rollouts(world, project);
    this.path = { projectId: project.id, userId: world.admin.userId, key: 'database.primary', name: 'db-password' };
    this.values = {
      PROJECT_ID: project.id,
      PASSWORD: world.admin.password,
      NEW_PASSWORD: 'correct horse battery staple',
      LOGIN_SECRET: loginSecret,
      LOGIN_CODE: createHash('sha256').update(loginSecret).digest('hex').slice(0, 15),
    };
  }

  /** Creates a project with the schema and the config of the walkthrough. */
  static async create(world: RemoteWorld): Promise<ExampleScene> {
    const scene = new ExampleScene(world, await world.aProject());
    const schema = await scene.run('createSchema', { name: unique('schema') });
    scene.values.SCHEMA_ID = schema.id;
    scene.path['schemaId'] = schema.id;
    const config = await scene.run('createConfig');
    scene.values.LOG_INDEX = config.modIndex;
    scene.values.PAST_TIME = config.updatedAt;
    scene.path['index'] = config.modIndex;
    return scene;
  }

  /** Sends a body with its placeholders filled in, and returns the response body. Throws unless it succeeds. */
  async send(operationId: string, body?: unknown, type = 'application/json') {
    const text = typeof body === 'string' ? body : JSON.stringify(body, (_name, value) => this.#fill(value));
    const response = await eventually(`the node is available for ${operationId}`, async (seen) => {
      const attempt = await this.#request(operationId).type(type).send(text);
      seen(attempt.text);
      // On a busy machine, a validation or a leadership transfer can time out.
      return ![503, 504].includes(attempt.status) && attempt;
    });
    if (!response.ok) throw new Error(`${operationId} returned ${response.status}: ${response.text}`);
    return response.body;
  }

  /** Runs an operation with its first example, if it has one, and these fields. */
  run(operationId: string, fields: object = {}) {
    const [example] = Object.values(exampleBodies[operationId] ?? {});
    return this.send(operationId, typeof example === 'object' ? { ...example, ...fields } : example);
  }

  async addUser(): Promise<Session> {
    const user = await this.world.aUser();
    this.path['userId'] = user.userId;
    this.values.USER_ID = user.userId;
    this.values.USER_EMAIL = user.email;
    return user;
  }

  async addEditor(): Promise<Session> {
    const user = await this.addUser();
    await this.run('grantRole');
    return user;
  }

  async actAsEditor(): Promise<void> {
    this.caller = await this.addEditor();
    this.values.PASSWORD = this.caller.password;
    this.values.REFRESH_TOKEN = this.caller.refreshToken;
  }

  async addEnvironment(name: string): Promise<string> {
    const { id } = await this.run('createEnvironment', { name });
    this.values.ENVIRONMENT_ID = id;
    return id;
  }

  async openRequest(fields: object = {}): Promise<void> {
    const { id, hash } = await this.run('openRequest', { stages: undefined, ...fields });
    this.path['requestId'] = id;
    this.values.REQUEST_ID = id;
    this.values.HASH = hash;
  }

  async connectInstance(): Promise<RolloutHolder> {
    const instance = await this.rollouts.connect({ app: 'shop', instance: 'shop-1' });
    this.values.CLIENT_ID = instance.identity.client;
    return instance;
  }

  async startRollout(): Promise<RolloutHolder> {
    const instance = await this.connectInstance();
    await this.openRequest({ stages: longStages });
    await this.run('startRollout');
    this.values.ATTEMPT = await eventually(() => instance.held?.attempt);
    return instance;
  }

  #request(operationId: string): Test {
    const operation = operations.get(operationId);
    if (!operation) throw new Error(`${operationId} is not in openapi.yaml`);
    const path = fillPath(operation.path, this.path);
    return this.world.as(this.caller, operation.method, path).query(this.query).set('X-API-Key', this.project.apiKey);
  }

  #fill(value: unknown): unknown {
    const name = placeholderNames.get(value);
    if (name === undefined) return value;
    if (this.values[name] === undefined) throw new Error(`${name} has no value. Add a preparation for this example.`);
    return this.values[name];
  }
}
