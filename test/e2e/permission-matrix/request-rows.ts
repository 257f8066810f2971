import { unique } from '../../support/remote-world';
import type { Session, TestProject } from '../../support/remote-world';
import type { Cast } from './actors';
import type { Call, Row } from './row';
import { row } from './row';
import * as may from './rules';

/** Creates a fixture lazily and only once, because a project can have only a few environments. */
function once<T>(make: (cast: Cast) => Promise<T>): (cast: Cast) => Promise<T> {
  const made = new WeakMap<Cast, Promise<T>>();
  return (cast) => {
    const one = made.get(cast) ?? make(cast);
    made.set(cast, one);
    return one;
  };
}

/** The author of the change requests that the actors review: a project administrator who is not one of the actors. */
const anAuthor = once(({ world, project }): Promise<Session> => world.aMember(project, 'admin'));

/** An environment with the project's roles. Protecting the project itself would interfere with other rows. */
const anEnvironment = once(async (cast): Promise<TestProject> => {
  await anAuthor(cast);
  const path = `/v1/projects/${cast.project.id}/environments`;
  const { body } = await cast.world
    .asAdmin('post', path)
    .send({ name: unique('environment') })
    .expect(201);
  return body;
});

const protect = ({ world }: Cast, { id }: TestProject) =>
  world.asAdmin('put', `/v1/projects/${id}/protection`).send({ approvals: 1 }).expect(200);

/** A change scheduled for tomorrow. */
async function aChange({ world, project, schema }: Cast): Promise<object> {
  const { key } = await world.aConfig(project, schema);
  const item = { projectId: project.id, key, operation: 'update', content: { port: 2 }, expectedVersion: 1 };
  return { title: 'Tomorrow', items: [item], publishAt: new Date(Date.now() + 86_400_000).toISOString() };
}

async function aRequest(cast: Cast, author?: Session): Promise<Call> {
  const { world } = cast;
  const path = '/v1/requests';
  const wanted = await aChange(cast);
  const { body } = await world
    .as(author ?? world.admin, 'post', path)
    .send(wanted)
    .expect(201);
  return { parameters: { requestId: body.id }, body: { hash: body.hash } };
}

const toDecide = async (cast: Cast): Promise<Call> => aRequest(cast, await anAuthor(cast));

async function anApprovedRequest(cast: Cast): Promise<Call> {
  const { world, schema } = cast;
  const [author, environment] = [await anAuthor(cast), await anEnvironment(cast)];
  await protect(cast, environment);
  const create = { projectId: environment.id, key: unique('config'), operation: 'create', schemaId: schema.id };
  const items = [{ ...create, content: { port: 2 } }];
  const opened = await world.as(author, 'post', '/v1/requests').send({ title: 'Now', items }).expect(201);
  const { id: requestId, hash } = opened.body;
  await world.asAdmin('post', `/v1/requests/${requestId}/approve`).send({ hash }).expect(200);
  return { parameters: { requestId }, body: { hash } };
}

async function anEmergency(cast: Cast): Promise<Call> {
  const { world, schema } = cast;
  const [author, environment] = [await anAuthor(cast), await anEnvironment(cast)];
  await protect(cast, environment);
  const wanted = { key: unique('config'), schemaId: schema.id, content: { port: 1 }, emergency: 'Checkout is down.' };
  await world.as(author, 'post', `/v1/projects/${environment.id}/configs`).send(wanted).expect(201);
  const { body } = await world.asAdmin('get', `/v1/requests?projectId=${environment.id}`).expect(200);
  return { parameters: { requestId: body.items[0].id } };
}

const inEnvironment = async (cast: Cast, body: object = {}): Promise<Call> => ({
  ...{ parameters: { projectId: (await anEnvironment(cast)).id }, body },
});

/** A user who may make a change may also open a change request for it, and review one opened by someone else. */
export const requestsOfPrograms: Readonly<Record<string, Row>> = {
  getProtection: row(may.members),
  listRequests: row(may.anyUser),
  'listRequests of a project': row(may.members, ({ project }) => ({ query: `?projectId=${project.id}` })),
  openRequest: row(may.editors, async (cast) => ({ body: await aChange(cast) }), 201),
  getRequest: row(may.membersOfRequest, (cast) => aRequest(cast)),
  editRequest: row(may.authorOfRequest, async (cast) => ({ ...(await aRequest(cast)), body: await aChange(cast) })),
  updateRequest: row(may.authorOfRequest, (cast) => aRequest(cast)),
  withdrawRequest: row(may.adminsOfRequest, async (cast) => ({ ...(await toDecide(cast)), body: {} })),
  publishRequest: row(may.adminsOfRequest, anApprovedRequest),
};

export const requests: Readonly<Record<string, Row>> = {
  setProtection: row(may.projectAdmins, (cast) => inEnvironment(cast, { approvals: 1 })),
  liftProtection: row(may.systemAdminOfProject, (cast) => inEnvironment(cast), 204),
  approveRequest: row(may.editorsOfRequest, toDecide),
  rejectRequest: row(may.editorsOfRequest, toDecide),
  confirmEmergency: row(may.editorsOfRequest, anEmergency),
};
