import type { Response, Test } from 'supertest';
import { acceptingRisks } from '../http/accepted-risks';
import { eventually } from '../common/eventually';
import type { Session, TestProject, World } from '../node/world';

type Caller = Pick<Session, 'accessToken'>;

export const replace = (path: string, value: unknown) => ({ op: 'replace', path, value });

/** Changes single values of one config through the API, and accepts every risk. */
export class ValueChanges {
  constructor(
    private readonly world: World,
    readonly project: TestProject,
    readonly key = 'menu',
  ) {}

  get path(): string {
    return `/v1/projects/${this.project.id}/configs/${this.key}`;
  }

  item(...patch: readonly object[]): object {
    return { projectId: this.project.id, key: this.key, operation: 'patch', patch };
  }

  async create(content: unknown, schemaId: string): Promise<void> {
    const body = { key: this.key, schemaId, content };
    await this.world
      .asAdmin('post', `/v1/projects/${this.project.id}/configs`)
      .query(acceptingRisks)
      .send(body)
      .expect(201);
  }

  async read(): Promise<{ content: unknown; version: number; until?: string; untilBy?: string; schemaId: string }> {
    return (await this.world.asAdmin('get', this.path)).body;
  }

  async content(): Promise<unknown> {
    return (await this.read()).content;
  }

  async put(content: unknown, fields: object = {}, caller: Caller = this.world.admin): Promise<Response> {
    const { version: expectedVersion } = await this.read();
    return this.world
      .as(caller, 'put', this.path)
      .query(acceptingRisks)
      .send({ content, expectedVersion, ...fields });
  }

  patch(patch: readonly object[], fields: object = {}, caller: Caller = this.world.admin): Test {
    return this.world
      .as(caller, 'post', '/v1/changesets')
      .query(acceptingRisks)
      .send({ title: 'Edit', items: [this.item(...patch)], ...fields });
  }

  /** Opens a change request with a patch, and returns its ID. */
  async open(patch: readonly object[], fields: object = {}, caller: Caller = this.world.admin): Promise<string> {
    const body = { title: 'Edit', items: [this.item(...patch)], ...fields };
    return (await this.world.as(caller, 'post', '/v1/requests').query(acceptingRisks).send(body).expect(201)).body.id;
  }

  async request(id: string) {
    return (await this.world.asAdmin('get', `/v1/requests/${id}`).expect(200)).body;
  }

  async waitForState(id: string, state: string): Promise<void> {
    await eventually(async (seen) => seen(await this.request(id)).state === state);
  }

  expire(id: string, caller: Caller = this.world.admin): Test {
    return this.world.as(caller, 'post', `/v1/requests/${id}/expire`);
  }

  async activity() {
    return (await this.world.asAdmin('get', `/v1/activity?projectId=${this.project.id}`).expect(200)).body.items;
  }

  async planUndo(index: number) {
    return (await this.world.asAdmin('post', `/v1/activity/${index}/undo`).expect(200)).body;
  }

  /** Submits the server's plan for the change at this log index. */
  async undo(index: number, caller: Caller = this.world.admin): Promise<Response> {
    const { items, reverts } = await this.planUndo(index);
    return this.world.as(caller, 'post', '/v1/changesets').send({ title: 'Undo', items, reverts });
  }

  async lastIndex(): Promise<number> {
    return (await this.activity())[0].index;
  }
}
