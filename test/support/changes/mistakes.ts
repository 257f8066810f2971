import type { JsonValue, WarningCode } from '@config-guardian/values';
import { longStages, Rollouts } from '../safety/rollouts';
import { acceptingRisks } from '../http/accepted-risks';
import type { Method, RemoteWorld, TestProject, TestSchema } from '../node/remote-world';

export const password = { $secret: 'db' };
export const initialContent = { host: 'old', timeout: 5, password };
export const haltReason = 'Cannot reach the host.';

/** A project with the secret `db` and the config `app`, in which a test makes a mistake. */
export class MistakeScene {
  readonly path: string;
  readonly rollouts: Rollouts;

  private constructor(
    readonly world: RemoteWorld,
    readonly project: TestProject,
  ) {
    this.path = `/v1/projects/${project.id}`;
    this.rollouts = new Rollouts(world, project);
  }

  static async create(world: RemoteWorld, schema: TestSchema): Promise<MistakeScene> {
    const scene = new MistakeScene(world, await world.aProject());
    await scene.send('put', `${scene.path}/secrets/db`, { value: 'first' });
    await world.aConfig(scene.project, schema, 'app', initialContent);
    return scene;
  }

  /** Sends a request that must succeed, and returns the response's body. */
  async send(method: Method, path: string, body?: object) {
    const response = await this.world.asAdmin(method, path).send(body);
    if (!response.ok) throw new Error(`${method} ${path} returned ${response.status}: ${response.text}`);
    return response.body;
  }

  async version(key = 'app'): Promise<number> {
    return (await this.send('get', `${this.path}/configs/${key}`)).version;
  }

  async update(content: JsonValue, key = 'app') {
    return { projectId: this.project.id, key, operation: 'update', content, expectedVersion: await this.version(key) };
  }

  /** Opens a change request despite any risks. Without `fields`, it is published as soon as it needs no approval. */
  async request(content: JsonValue, fields: object = { publishOnApproval: true }) {
    return this.send('post', `/v1/requests?accept=${acceptingRisks.accept}`, {
      title: 'Change',
      items: [await this.update(content)],
      ...fields,
    });
  }

  async startRollout(requestId: string): Promise<void> {
    await this.rollouts.connect({ instance: 'web-1' });
    expect((await this.rollouts.start(requestId)).body).toMatchObject({ state: 'running' });
  }

  async startAndHalt(requestId: string): Promise<void> {
    await this.startRollout(requestId);
    await this.rollouts.control(requestId, 'halt').send({ note: haltReason }).expect(200);
    await this.rollouts.close();
  }
}

export const inAnHour = (): string => new Date(Date.now() + 3_600_000).toISOString();

export interface Mistake {
  readonly code: WarningCode;
  readonly level: 'risk' | 'hint';
  /** The new content of `app`. Every new string in it has the word "typed", which no warning may quote. */
  readonly content: JsonValue;
  readonly prepare?: (scene: MistakeScene) => Promise<unknown>;
}

const changed = (fields: Readonly<Record<string, JsonValue>>): JsonValue => ({ ...initialContent, ...fields });

/** The mistakes that any update of a config can make. */
export const mistakes: readonly Mistake[] = [
  { code: 'config-emptied', level: 'risk', content: {} },
  { code: 'secret-replaced', level: 'risk', content: changed({ password: 'typed' }) },
  { code: 'reference-unresolved', level: 'risk', content: changed({ password: { ...password, note: 'typed' } }) },
  {
    code: 'halted-change-repeated',
    level: 'risk',
    content: changed({ host: 'typed', timeout: 6 }),
    prepare: async (scene) => {
      const { id } = await scene.request(changed({ host: 'typed' }), { stages: longStages });
      await scene.startAndHalt(id);
    },
  },
  {
    code: 'expiry-changed',
    level: 'risk',
    content: changed({ limits: { a: 2, b: 1 } }),
    prepare: (scene) => scene.request(changed({ limits: { a: 1, b: 1 } }), { until: inAnHour() }),
  },
  {
    code: 'expiry-ended',
    level: 'hint',
    content: changed({ timeout: 7 }),
    prepare: (scene) => scene.request(changed({ timeout: 6 }), { until: inAnHour() }),
  },
  { code: 'field-misspelled', level: 'hint', content: changed({ timeuot: 6 }) },
  { code: 'placeholder-unresolved', level: 'risk', content: changed({ host: 'typed:{{secret db}}' }) },
  { code: 'cipher-unresolved', level: 'risk', content: changed({ host: '{cipher}typed' }) },
  { code: 'plain-password', level: 'risk', content: changed({ apiToken: 'typed' }) },
  { code: 'spring-property-duplicated', level: 'hint', content: changed({ 'a.b': 'typed', a: { b: 1 } }) },
];

export const codesPrintedIn = (text: string): readonly string[] =>
  text.match(/(?<=^Warning: .* \[)[a-z-]+(?=\]$)/gm) ?? [];
