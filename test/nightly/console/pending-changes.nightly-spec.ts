import type { Page } from 'playwright-core';
import { type ConsoleUser, field } from '../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../support/console/console-suite';
import type { TestProject, World } from '../../support/node/world';

const key = 'menu';
const inHours = (hours: number): string => new Date(Date.now() + hours * 3_600_000).toISOString();

describeConsole('pending and temporary changes in the console', () => {
  let world: World;
  let user: ConsoleUser;
  let page: Page;
  let project: TestProject;
  let schemaId: string;

  setUpConsole((setup) => ({ world, user, page } = setup));
  beforeEach(async () => {
    project = await world.aProject();
    const schema = await world.aSchema({ type: 'object', properties: { pct: { type: 'integer' } } });
    schemaId = schema.id;
    await world.aConfig(project, schema, key, { pct: 1, title: 'a' });
  });
  afterEach(() => expect(user.browserErrors.splice(0)).toEqual([]));

  const configPath = () => `/projects/${project.id}/configs/${key}`;
  const readConfig = async () => (await world.asAdmin('get', `/v1${configPath()}`).expect(200)).body;
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const inDialog = (name: string) =>
    page.getByRole('dialog').getByRole('button', { name, exact: true, disabled: false });
  const patchItems = (patch: readonly object[]) => [{ projectId: project.id, key, operation: 'patch', patch }];
  const setPct = (value: number) => patchItems([{ op: 'replace', path: '/pct', value }]);
  const openRequest = async (body: object) => (await world.asAdmin('post', '/v1/requests').send(body).expect(201)).body;

  it('extends a temporary change, expires it, and makes another one permanent', async () => {
    const { id } = await openRequest({ title: 'Ramp up', items: setPct(50), until: inHours(1) });
    await openRequest({ title: 'Full rollout', items: setPct(100), publishAt: inHours(48) });
    await user.navigate(`/projects/${project.id}/requests`);
    await page.getByRole('heading', { name: 'Running temporary changes' }).waitFor();
    await user.navigate(configPath());
    await page.getByRole('link', { name: 'Full rollout' }).waitFor();
    await button('Extend').waitFor();
    await field(page, 'pct').fill('7');
    await button('Review').click();
    await page.getByText('“Full rollout” also changes menu › pct').waitFor();
    await inDialog('Back').click();
    await field(page, 'pct').fill('50');

    await button('Extend').click();
    await page.getByLabel('Expires at').fill('2099-01-31T09:00');
    await inDialog('Extend').click();
    await page.getByRole('link', { name: 'Extend: Ramp up' }).waitFor();
    await user.navigate(`/requests/${id}`);
    await page.getByText('Replaced', { exact: true }).waitFor();
    await page.getByRole('link', { name: '“Extend: Ramp up”' }).click();
    expect(await readConfig()).toMatchObject({ content: { pct: 50 }, until: expect.stringMatching(/^2099-/) });
    await page.getByText('Set /pct to 50').waitFor();
    await button('Expire now').click();
    await inDialog('Expire now').click();
    await page.getByText('“Extend: Ramp up” has expired.').waitFor();
    expect((await readConfig()).content).toEqual({ pct: 1, title: 'a' });

    const items = patchItems([
      { op: 'replace', path: '/pct', value: 20 },
      { op: 'remove', path: '/title' },
    ]);
    await openRequest({ title: 'Trial', items, until: inHours(1) });
    await user.navigate(configPath());
    await page.getByRole('link', { name: 'Trial' }).waitFor();
    await button('Make permanent').click();
    await inDialog('Make permanent').click();
    await page.getByText('“Trial” is now permanent.').waitFor();
    const { content, until } = await readConfig();
    expect([content, until]).toEqual([{ pct: 20 }, undefined]);
  });

  it('warns before it publishes a draft that was merged into a temporary object', async () => {
    const delivery = { type: 'object', properties: { fee: { type: 'integer' }, city: { type: 'string' } } };
    await world.aConfig(project, await world.aSchema({ type: 'object', properties: { delivery } }), 'shop', {});
    await user.navigate(`/projects/${project.id}/configs/shop`);
    await button('Add delivery').click();
    await button('Add fee').click();
    await field(page, 'fee').fill('2');
    const patch = [{ op: 'add', path: '/delivery', value: { city: 'Oslo' } }];
    const items = [{ projectId: project.id, key: 'shop', operation: 'patch', patch }];
    await openRequest({ title: 'Trial', items, until: inHours(1) });
    await button('Merge').click();
    await button('Review').click();
    await page.getByText(/ends the expiry of shop.*delivery/).waitFor();
    await inDialog('Publish').click();
    await inDialog('Accept risk').click();
    await page.getByText('Version 3 published').waitFor();
    // The browser logs the refusal that led to the question.
    expect(user.browserErrors.splice(0)).toEqual([expect.stringContaining('status of 409')]);
    const { body } = await world.asAdmin('get', `/v1/projects/${project.id}/configs/shop`).expect(200);
    expect([body.content, body.until]).toEqual([{ delivery: { city: 'Oslo', fee: 2 } }, undefined]);
  });

  it('rolls back all differing configs, even if they fill more than one page and one changeset', async () => {
    const keys = Array.from({ length: 205 }, (_, n) => `config-${n}`);
    const writeAll = async (fields: object): Promise<string> => {
      let createdAt = '';
      for (const batch of [keys.slice(0, 200), keys.slice(200)]) {
        const items = batch.map((name) => ({ projectId: project.id, key: name, ...fields }));
        ({ createdAt } = (
          await world.asAdmin('post', '/v1/changesets').send({ title: 'All', items }).expect(201)
        ).body);
      }
      return createdAt;
    };
    const at = await writeAll({ operation: 'create', schemaId, content: { pct: 1 } });
    await writeAll({ operation: 'update', expectedVersion: 1, content: { pct: 2 } });
    await user.navigate(`/projects/${project.id}/compare?left=${project.id}&right=${project.id}&at=${at}`);
    await page.getByLabel('0 of 50+ selected').click();
    await page.getByText('Roll back 205').click();
    const dialog = page.locator('[role=dialog]');
    await dialog.getByText('These configs do not fit in one changeset').waitFor();
    await dialog.locator('button:enabled', { hasText: 'Roll back 205' }).click();
    await page.getByText('Rolled back 205 configs').waitFor();
    const comparison = `/v1/compare?left=${project.id}@${at}&right=${project.id}&differing=true`;
    expect((await world.asAdmin('get', comparison).expect(200)).body.items).toEqual([]);
  });
});
