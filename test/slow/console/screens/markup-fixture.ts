import { type TestProject, unique, type World } from '../../../support/node/world';

/** An element that exists only if the console renders user-provided text as HTML. */
export const injectedElement = '[data-planted]';
/** It has no end tag, because a project name cannot contain a slash. */
export const markup = '<b data-planted>x';

export interface MarkupFixture {
  readonly projectId: string;
  readonly environmentId: string;
  readonly schemaId: string;
  readonly webhookId: string;
  readonly webhookUrl: string;
  readonly requestId: string;
  readonly teamId: string;
  readonly userId: string;
  readonly key: string;
}

/** Puts markup into every text that users and services can write, and returns the IDs of the screens that show them. */
export async function createMarkupFixture(world: World): Promise<MarkupFixture> {
  const text = unique(markup);
  const send = async <Body = { id: string }>(path: string, body: object, status = 201): Promise<Body> =>
    (await world.asAdmin('post', path).send(body).expect(status)).body as Body;
  const nameAndDescription = { name: text, description: text };

  const project = await send<TestProject>('/v1/projects', nameAndDescription);
  const projectPath = `/v1/projects/${project.id}`;
  const jsonSchema = {
    type: 'object',
    title: text,
    description: text,
    $comment: text,
    properties: {
      [text]: { title: text, description: text, type: 'string', examples: [text] },
      choice: { enum: [text, 'other'], title: text, default: text },
    },
  };
  const schema = await send('/v1/schemas', { ...nameAndDescription, content: jsonSchema });
  await world
    .asAdmin('put', `/v1/schemas/${schema.id}`)
    .send({ content: { ...jsonSchema, minProperties: 1 }, expectedVersion: 1, note: text })
    .expect(200);
  const key = unique('planted');
  const content = { [text]: text, choice: text, other: [text, { [text]: text }] };
  await send(`${projectPath}/configs`, { key, schemaId: schema.id, content, note: text });

  await world.asAdmin('put', `${projectPath}/secrets/planted-secret`).send({ value: text }).expect(200);

  const environment = await send(`${projectPath}/environments`, nameAndDescription);
  await send(`/v1/projects/${environment.id}/promotions`, { note: text }, 200);
  await world
    .asAdmin('put', `/v1/projects/${environment.id}/configs/${key}`)
    .send({ content: { ...content, only: text }, expectedVersion: 1, note: text })
    .expect(200);
  const items = [{ projectId: project.id, key, operation: 'update', expectedVersion: 1, content: { [text]: 'now' } }];
  await send('/v1/changesets', { title: text, note: text, items });

  const later = { title: text, note: text, publishAt: '2999-01-31T09:00:00Z' };
  const changeRequest = await send('/v1/requests', { ...later, items: [{ ...items[0], expectedVersion: 2 }] });

  const userId = await addMemberWithMarkup(world, project.id, text);
  const team = await send('/v1/teams', { name: text });
  await world.asAdmin('put', `/v1/teams/${team.id}/members/${userId}`).expect(204);
  await send(`${projectPath}/team-roles`, { teamId: team.id, role: 'viewer' });
  await send(`/v1/users/${world.admin.userId}/tokens`, { name: text, expiresInDays: 7 });
  // This test triggers no event that the webhook subscribes to.
  const hook = { url: `https://127.0.0.1/${text}?${text}`, description: text, events: ['webhook.disabled'] };
  const webhook = await send<{ id: string; url: string }>(`${projectPath}/webhooks`, hook);
  await world
    .http('post', '/v1/watch/applied')
    .set('X-API-Key', project.apiKey)
    .send({ app: markup, instance: markup, index: 1 })
    .expect(204);
  return {
    projectId: project.id,
    environmentId: environment.id,
    schemaId: schema.id,
    key,
    webhookId: webhook.id,
    webhookUrl: webhook.url,
    requestId: changeRequest.id,
    teamId: team.id,
    userId,
  };
}

/** A quoted email address can contain anything. The tests' response validation rejects such addresses, so bypass it. */
async function addMemberWithMarkup({ url, admin }: World, projectId: string, name: string): Promise<string> {
  const send = async (path: string, body: object): Promise<{ readonly id: string }> => {
    const headers = { 'Content-Type': 'application/json', Authorization: `Bearer ${admin.accessToken}` };
    const response = await fetch(url + path, { method: 'POST', headers, body: JSON.stringify(body) });
    expect(response.status).toBe(201);
    return (await response.json()) as { id: string };
  };
  const email = `"${unique('<b data-planted>')}"@example.com`;
  const { id: userId } = await send('/v1/users', { email, password: 'a long password', name });
  await send(`/v1/projects/${projectId}/roles`, { userId, role: 'editor' });
  return userId;
}
