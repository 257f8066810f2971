import type { Response, Test } from 'supertest';
import { type ChangesetItemBody, Changesets } from './changesets';
import type { Session, TestProject, World } from '../node/world';

/** A client for the change request API of one node. */
export class ChangeRequests extends Changesets {
  protect(project: TestProject, overrides: object = {}): Test {
    return this.world.asAdmin('put', `/v1/projects/${project.id}/protection`).send({ approvals: 1, ...overrides });
  }

  open(session: Pick<Session, 'accessToken'>, items: readonly ChangesetItemBody[], overrides: object = {}): Test {
    return this.world.as(session, 'post', '/v1/requests').send({ title: 'Raise the port', items, ...overrides });
  }

  get(id: string, session: Pick<Session, 'accessToken'> = this.world.admin): Test {
    return this.world.as(session, 'get', `/v1/requests/${id}`);
  }

  /** Approves, rejects, publishes, updates or reopens a change request, using its current hash. */
  async decide(
    id: string,
    decision: 'approve' | 'reject' | 'publish' | 'update' | 'reopen',
    session: Pick<Session, 'accessToken'>,
    overrides: object = {},
  ): Promise<Response> {
    const { hash } = (await this.get(id, session).expect(200)).body;
    return this.world.as(session, 'post', `/v1/requests/${id}/${decision}`).send({ hash, ...overrides });
  }
}

/** Edits a change request, using its current hash, and asserts the status of the response. */
export async function editRequest(
  world: World,
  session: Pick<Session, 'accessToken'>,
  id: string,
  body: object,
  status = 200,
): Promise<Response> {
  const path = `/v1/requests/${id}`;
  const { hash } = (await world.asAdmin('get', path).expect(200)).body;
  return world
    .as(session, 'put', path)
    .send({ ...body, hash })
    .expect(status);
}

/** Asserts that the response contains a change request. */
export const expectChangeRequest = (response: Response): Response => {
  expect(response.body).toMatchObject({ id: expect.any(String) });
  return response;
};
