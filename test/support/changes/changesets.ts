import type { Response, Test } from 'supertest';
import { randomUUID } from 'node:crypto';
import { applyChangeset } from '../../../apps/server/src/changes/changesets/commands/apply-changeset.command';
import { Deadline } from '../../../apps/server/src/common/deadline';
import type { RequestContext } from '../../../apps/server/src/common/http/request-context';
import { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import type { Session, TestProject, TestSchema, World } from '../node/world';

export type ChangesetItemBody = Readonly<Record<string, unknown>>;

/** A changeset API client for one node. */
export class Changesets {
  constructor(
    readonly world: World,
    readonly schema: TestSchema,
  ) {}

  post(
    items: readonly ChangesetItemBody[],
    overrides: object = {},
    session: Pick<Session, 'accessToken'> = this.world.admin,
  ): Test {
    return this.world.as(session, 'post', '/v1/changesets').send({ title: 'Move the port', items, ...overrides });
  }

  revert(id: string, body: object = {}, session: Pick<Session, 'accessToken'> = this.world.admin): Test {
    return this.world.as(session, 'post', `/v1/changesets/${id}/revert`).send(body);
  }

  create(project: TestProject, key: string, port: unknown = 1): ChangesetItemBody {
    return { projectId: project.id, key, operation: 'create', schemaId: this.schema.id, content: { port } };
  }

  async aConfig(project: TestProject): Promise<string> {
    return (await this.world.aConfig(project, this.schema)).key;
  }

  /**
   * Proposes a changeset that passed validation but lost a race, so that it is rejected on apply. Resolves with its ID.
   */
  async proposeConflicting(...projects: readonly TestProject[]): Promise<string> {
    const id = randomUUID();
    const { userId: actorId } = this.world.admin;
    const context = { commandId: id, actorId, requestId: id, trace: null, fingerprint: id, idempotencyKey: null };
    const items = projects.map(({ id: projectId }) => ({
      ...({ operation: 'delete', projectId, key: 'gone', expectedVersion: 1, ifMatch: null } as const),
    }));
    const payload = { changesetId: id, title: 'Too late', note: null, reverts: null, items };
    const requestContext = { ...context, deadline: Deadline.after(30_000) } as unknown as RequestContext;
    await expect(
      this.world.app.get(ConsensusService).execute(applyChangeset, payload, requestContext),
    ).rejects.toMatchObject({
      code: 'config-not-found',
    });
    return id;
  }

  async configOf(project: TestProject, key: string): Promise<Response> {
    return this.world.asAdmin('get', `/v1/projects/${project.id}/configs/${key}`);
  }
}

export const update = (project: TestProject, key: string, port: unknown, expectedVersion = 1): ChangesetItemBody => ({
  projectId: project.id,
  key,
  operation: 'update',
  content: { port },
  expectedVersion,
});

export const remove = (project: TestProject, key: string): ChangesetItemBody => ({
  projectId: project.id,
  key,
  operation: 'delete',
});
