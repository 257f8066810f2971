import type { Locator, Page } from 'playwright-core';
import { deleteAndPurge } from '../../support/changes/purged-projects';
import { field } from '../../support/console/console-page';
import type { Scene } from '../../support/console/dialog-crawl/dialog-crawl';
import { longStages, Rollouts } from '../../support/safety/rollouts';
import type { World } from '../../support/node/world';
import { createMarkupFixture, markup } from './screens/markup-fixture';

export interface DialogFixture {
  /** A value for each parameter of the console's routes. */
  readonly parameters: Readonly<Record<string, string>>;
  /** The screens whose dialogs need other data or some input first. */
  readonly extraScenes: readonly Scene[];
  readonly close: () => Promise<void>;
}

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });

/** Some dialogs open only when the server has rejected a write. */
const rejectOnce = (page: Page, url: string, status: number, code: string): Promise<unknown> =>
  page.route(
    url,
    (route) => route.fulfill({ status, json: { type: `/problems/${code}`, code, status, detail: code } }),
    { times: 1 },
  );

/** Creates data for which the screens offer as many dialogs as possible. */
export async function createDialogFixture(world: World): Promise<DialogFixture> {
  const send = async (method: 'post' | 'put' | 'delete', path: string, body?: object) => {
    const response = await world.asAdmin(method, `/v1${path}`).send(body);
    if (!response.ok) throw new Error(`${method} ${path}: ${response.text}`);
    return response.body;
  };
  const [other, schema] = [await world.aProject(), await world.aSchema()];
  const otherPath = `/projects/${other.id}`;
  for (const name of ['web', 'rolling', 'halted', 'temporary', 'linked', 'offered'])
    await world.aConfig(other, schema, name);
  await world.aConfig(other, await world.aSchema({}), 'db', { host: 'db.internal' });
  const { updatedAt: beforeChanges } = (await world.asAdmin('get', `/v1${otherPath}/configs/offered`)).body;
  // This moves the node's clock a day ahead of the browser's.
  await deleteAndPurge(world, await world.aProject());
  const { projectId, environmentId, key, requestId, schemaId, teamId, userId, webhookId } =
    await createMarkupFixture(world);
  const project = `/projects/${projectId}`;
  await send('post', `${project}/api-keys`, { name: 'orders', configs: ['order'] });
  await send('put', `${project}/secrets/planted-secret`, { value: 'rotated', keepPrevious: true });
  await send('post', `/requests/${requestId}/comments`, { text: markup });
  await world.aUser({ isAdmin: true });
  const deleted = await world.aProject();
  await send('delete', `/projects/${deleted.id}`);

  await send('put', `${otherPath}/configs/web`, { content: { port: 2 }, expectedVersion: 1 });
  const requestFor = (name: string, fields: object) => ({
    title: markup,
    items: [{ projectId: other.id, key: name, operation: 'update', expectedVersion: 1, content: { port: 1 } }],
    ...fields,
  });
  const author = await world.aMember(other, 'admin');
  const scheduled = requestFor('offered', { publishAt: '2999-01-31T09:00:00Z' });
  const { body: othersRequest } = await world.as(author, 'post', '/v1/requests').send(scheduled).expect(201);
  const until = new Date(Date.now() + 7 * 24 * 3_600_000).toISOString();
  const temporary = await send('post', '/requests', requestFor('temporary', { until }));
  const rollouts = new Rollouts(world, other);
  await rollouts.connectMany(2);
  const [rolling, halted] = [
    await send('post', '/requests', requestFor('rolling', { stages: longStages })),
    await send('post', '/requests', requestFor('halted', { stages: longStages })),
  ];
  await rollouts.start(halted.id);
  await rollouts.control(halted.id, 'halt').send({}).expect(200);
  await rollouts.start(rolling.id);
  await send('put', `${otherPath}/shares/linked/${environmentId}`);
  await send('put', `/projects/${environmentId}/links/linked`, { sourceProjectId: other.id });
  for (const id of [projectId, environmentId]) await send('put', `${otherPath}/shares/offered/${id}`);

  const editPort = (page: Page): Promise<void> => field(page, 'port').fill('3');
  const extraScenes: readonly Scene[] = [
    { path: `/requests/${othersRequest.id}` },
    { path: `/requests/${temporary.id}` },
    { path: `/requests/${rolling.id}/rollout` },
    { path: `/requests/${halted.id}/rollout` },
    { path: `/projects/${environmentId}/shared-configs` },
    { path: `${otherPath}/configs/linked?tab=sharing` },
    { path: '/search?q=internal' },
    { path: `/schemas/${(await world.aSchema()).id}` },
    {
      path: `${project}/webhooks/${webhookId}`,
      prepare: async (page) => {
        await button(page, 'Edit').click();
        await page.getByLabel('Description').fill('edited');
      },
    },
    { path: `${otherPath}/activity`, prepare: (page) => button(page, 'Roll back to here').nth(3).click() },
    {
      path: '/',
      prepare: async (page) => {
        await rejectOnce(page, '**/restore', 409, 'name-taken');
        await button(page, `Restore ${deleted.name}`).click();
      },
    },
    {
      path: `${project}/secrets`,
      prepare: async (page) => {
        await rejectOnce(page, '**/secrets/*/undo*', 403, 'approval-required');
        await button(page, 'Undo the rotation of planted-secret').click();
        await button(page, 'Undo').click();
      },
    },
    {
      path: `${otherPath}/compare?left=${other.id}&right=${other.id}&at=${beforeChanges}`,
      prepare: (page) => page.getByRole('checkbox').first().check(),
    },
    { path: `${project}/retention`, prepare: (page) => page.getByLabel('Prune old versions').check() },
    { path: `${project}/delegation`, prepare: (page) => page.getByLabel('Editors can create configs').check() },
    { path: `${otherPath}/configs/web`, prepare: editPort },
    {
      path: `${otherPath}/configs/web`,
      prepare: async (page) => {
        await editPort(page);
        await page.getByRole('link', { name: 'Configs', exact: true }).first().click();
        await page
          .getByRole('main')
          .getByRole('button', { name: /^Review/ })
          .click();
      },
    },
  ];
  const parameters = { projectId, key, requestId, schemaId, teamId, userId, webhookId };
  return { parameters, extraScenes, close: () => rollouts.close() };
}
