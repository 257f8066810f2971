import { type Session, type TestProject, unique } from '../../support/node/remote-world';
import type { MatrixFixture } from './actors';
import { type Call, row, type Row } from './row';
import * as may from './rules';

/** Creates a fixture lazily and only once, because a project can have only a few environments. */
function once<T>(make: (fixture: MatrixFixture) => Promise<T>): (fixture: MatrixFixture) => Promise<T> {
  const cache = new WeakMap<MatrixFixture, Promise<T>>();
  return (fixture) => {
    const value = cache.get(fixture) ?? make(fixture);
    cache.set(fixture, value);
    return value;
  };
}

/** The author of the change requests that the actors review: a project administrator who is not one of the actors. */
const anAuthor = once(({ world, project }): Promise<Session> => world.aMember(project, 'admin'));

/** An environment with the project's roles. Protecting the project itself would interfere with other rows. */
const anEnvironment = once(async (fixture): Promise<TestProject> => {
  await anAuthor(fixture);
  const path = `/v1/projects/${fixture.project.id}/environments`;
  const { body } = await fixture.world
    .asAdmin('post', path)
    .send({ name: unique('environment') })
    .expect(201);
  return body;
});

const protect = ({ world }: MatrixFixture, { id }: TestProject) =>
  world.asAdmin('put', `/v1/projects/${id}/protection`).send({ approvals: 1 }).expect(200);

/** Returns the path of an environment that protects secrets, and lists the editor and the viewer as approvers. */
const aListingEnvironment = once(async (fixture): Promise<string> => {
  const { world, project, viewer, tokens } = fixture;
  await anAuthor(fixture);
  const { body: editor } = await world.as({ accessToken: tokens.editor! }, 'get', '/v1/auth/me').expect(200);
  const { body: environment } = await world
    .asAdmin('post', `/v1/projects/${project.id}/environments`)
    .send({ name: unique('listed') })
    .expect(201);
  const path = `/v1/projects/${environment.id}`;
  await world
    .asAdmin('put', `${path}/protection`)
    .send({ approvals: 1, secrets: true, approvers: [editor.email, viewer.email] })
    .expect(200);
  return path;
});

/** Each call creates a secret, because a rotation replaces its author's earlier one for the same secret. */
async function aProtectedSecret(fixture: MatrixFixture): Promise<string> {
  const path = `${await aListingEnvironment(fixture)}/secrets/${unique('secret')}`;
  await fixture.world.asAdmin('put', path).send({ value: 'old' }).expect(200);
  return path;
}

async function aRotation(fixture: MatrixFixture): Promise<Call> {
  const path = `${await aProtectedSecret(fixture)}/rotations`;
  const { body } = await fixture.world
    .as(await anAuthor(fixture), 'post', path)
    .send({ value: 'new' })
    .expect(201);
  return { parameters: { requestId: body.id }, body: { hash: body.hash } };
}

async function anApprovedRotation(fixture: MatrixFixture): Promise<Call> {
  const call = await aRotation(fixture);
  await fixture.world
    .as({ accessToken: fixture.tokens.editor! }, 'post', `/v1/requests/${call.parameters?.['requestId']}/approve`)
    .send(call.body)
    .expect(200);
  return call;
}

async function anEmergencyRotation(fixture: MatrixFixture): Promise<Call> {
  const { world } = fixture;
  const author = await anAuthor(fixture);
  await world
    .as(author, 'put', await aProtectedSecret(fixture))
    .send({ value: 'new', emergency: 'It has leaked.' })
    .expect(200);
  const { body } = await world.as(author, 'get', '/v1/requests?limit=1').expect(200);
  return { parameters: { requestId: body.items[0].id }, body: {} };
}

/** A change scheduled for tomorrow. */
async function aChange({ world, project, schema }: MatrixFixture): Promise<object> {
  const { key } = await world.aConfig(project, schema);
  const item = { projectId: project.id, key, operation: 'update', content: { port: 2 }, expectedVersion: 1 };
  return { title: 'Tomorrow', items: [item], publishAt: new Date(Date.now() + 86_400_000).toISOString() };
}

async function aRequest(fixture: MatrixFixture, author?: Session): Promise<Call> {
  const { world } = fixture;
  const path = '/v1/requests';
  const input = await aChange(fixture);
  const { body } = await world
    .as(author ?? world.admin, 'post', path)
    .send(input)
    .expect(201);
  return { parameters: { requestId: body.id }, body: { hash: body.hash } };
}

async function aTemporaryChange(fixture: MatrixFixture): Promise<Call> {
  const input = {
    ...(await aChange(fixture)),
    publishAt: null,
    until: new Date(Date.now() + 86_400_000).toISOString(),
  };
  const { body } = await fixture.world.asAdmin('post', '/v1/requests').send(input).expect(201);
  return { parameters: { requestId: body.id } };
}

async function aRequestOfDeletedUser(fixture: MatrixFixture): Promise<Call> {
  const { world, project } = fixture;
  const author = await world.aMember(project, 'editor');
  const call = await aRequest(fixture, author);
  await world.asAdmin('delete', `/v1/users/${author.userId}`).expect(204);
  return call;
}

const aRequestToReview = async (fixture: MatrixFixture): Promise<Call> => aRequest(fixture, await anAuthor(fixture));

async function anApprovedRequest(fixture: MatrixFixture): Promise<Call> {
  const { world, schema } = fixture;
  const [author, environment] = [await anAuthor(fixture), await anEnvironment(fixture)];
  await protect(fixture, environment);
  const create = { projectId: environment.id, key: unique('config'), operation: 'create', schemaId: schema.id };
  const items = [{ ...create, content: { port: 2 } }];
  const opened = await world.as(author, 'post', '/v1/requests').send({ title: 'Now', items }).expect(201);
  const { id: requestId, hash } = opened.body;
  await world.asAdmin('post', `/v1/requests/${requestId}/approve`).send({ hash }).expect(200);
  return { parameters: { requestId }, body: { hash } };
}

async function anEmergency(fixture: MatrixFixture): Promise<Call> {
  const { world, schema } = fixture;
  const [author, environment] = [await anAuthor(fixture), await anEnvironment(fixture)];
  await protect(fixture, environment);
  const input = { key: unique('config'), schemaId: schema.id, content: { port: 1 }, emergency: 'Checkout is down.' };
  await world.as(author, 'post', `/v1/projects/${environment.id}/configs`).send(input).expect(201);
  const { body } = await world.asAdmin('get', `/v1/requests?projectId=${environment.id}`).expect(200);
  return { parameters: { requestId: body.items[0].id } };
}

const aDiscussedRequest = once(async (fixture) => ({
  requestId: String((await aRequest(fixture)).parameters?.['requestId']),
}));
const onDiscussedRequest = async (fixture: MatrixFixture): Promise<Call> => ({
  parameters: await aDiscussedRequest(fixture),
});

async function aComment(fixture: MatrixFixture): Promise<Call> {
  const [author, { requestId }] = [await anAuthor(fixture), await aDiscussedRequest(fixture)];
  const { body } = await fixture.world
    .as(author, 'post', `/v1/requests/${requestId}/comments`)
    .send({ text: 'Why?' })
    .expect(200);
  return { parameters: { requestId, commentId: body.id } };
}

const inEnvironment = async (fixture: MatrixFixture, body: object = {}): Promise<Call> => ({
  parameters: { projectId: (await anEnvironment(fixture)).id },
  body,
});

/** A user who may make a change may also open a change request for it, and review one opened by someone else. */
export const changeRequestRowsForApiTokens: Readonly<Record<string, Row>> = {
  getProtection: row(may.members),
  listRequests: row(may.anyUser),
  'listRequests of a project': row(may.members, ({ project }) => ({ query: `?projectId=${project.id}` })),
  openRequest: row(may.editors, async (fixture) => ({ body: await aChange(fixture) }), 201),
  getRequest: row(may.membersOfRequest, (fixture) => aRequest(fixture)),
  editRequest: row(may.authorOfRequest, async (fixture) => {
    const { body, ...call } = await aRequest(fixture);
    return { ...call, body: { ...body, ...(await aChange(fixture)) } };
  }),
  updateRequest: row(may.authorOfRequest, (fixture) => aRequest(fixture)),
  withdrawRequest: row(may.adminsOfRequest, async (fixture) => ({ ...(await aRequestToReview(fixture)), body: {} })),
  listComments: row(may.membersOfRequest, onDiscussedRequest),
  addComment: row(may.membersOfRequest, async (fixture) => ({
    ...(await onDiscussedRequest(fixture)),
    body: { text: 'Why?' },
  })),
  deleteComment: row(may.adminsOfRequest, aComment, 204),
  expireRequest: row(may.editorsOfRequest, aTemporaryChange),
  reopenRequest: row(may.editorsOfRequest, aRequestOfDeletedUser),
  publishRequest: row(may.adminsOfRequest, anApprovedRequest),
};

export const changeRequestRows: Readonly<Record<string, Row>> = {
  setProtection: row(may.projectManagers, (fixture) => inEnvironment(fixture, { approvals: 1 })),
  liftProtection: row(may.systemAdminOfProject, (fixture) => inEnvironment(fixture), 204),
  previewApprovers: row(may.allowManageTokens(may.members), ({ project }) => ({
    body: { changes: [{ projectId: project.id, operation: 'update' }] },
  })),
  getApprovers: row(may.allowManageTokens(may.membersOfRequest), onDiscussedRequest),
  'deleteComment with erase': row(
    may.authorOfRequest,
    async (fixture) => ({ ...(await aComment(fixture)), query: '?erase=true' }),
    204,
  ),
  approveRequest: row(may.editorsOfRequest, aRequestToReview),
  rejectRequest: row(may.editorsOfRequest, aRequestToReview),
  confirmEmergency: row(may.editorsOfRequest, anEmergency),
  'approveRequest with listed approvers': row(may.listedApprovers, aRotation),
  'rejectRequest with listed approvers': row(may.listedApprovers, aRotation),
  'confirmEmergency with listed approvers': row(may.listedApprovers, anEmergencyRotation),
  'publishRequest of a rotation': row(may.allowApiTokens(may.editorsOfRequest), anApprovedRotation),
};
