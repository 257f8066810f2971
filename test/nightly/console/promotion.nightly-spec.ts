import type { Page } from 'playwright-core';
import { type ConsoleUser, field } from '../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../support/console/console-suite';
import type { TestProject, World } from '../../support/node/world';

describeConsole('the promotion dialog', () => {
  let world: World;
  let user: ConsoleUser;
  let page: Page;
  let base: TestProject;
  let staging: TestProject;
  let production: TestProject;

  const pathOf = ({ id }: TestProject, key: string): string => `/v1/projects/${id}/configs/${key}`;
  const read = async (project: TestProject, key: string) =>
    (await world.asAdmin('get', pathOf(project, key)).expect(200)).body;
  const set = async (project: TestProject, key: string, content: unknown, fields: object = {}): Promise<void> => {
    const body = { content, expectedVersion: (await read(project, key)).version, ...fields };
    await world.asAdmin('put', pathOf(project, key)).send(body).expect(200);
  };
  const promote = ({ id }: TestProject) => world.asAdmin('post', `/v1/projects/${id}/promotions`).send({}).expect(200);
  const open = async (name = 'Promote to production'): Promise<void> => {
    await user.navigate(`/projects/${base.id}/configs`);
    await page.getByRole('button', { name }).click();
  };
  const press = (name: string) => page.getByRole('dialog').getByRole('button', { name, disabled: false }).click();
  const checkbox = (key: string, name: string) =>
    page.getByRole('region', { name: key }).getByRole('checkbox', { name });
  const see = (text: string | RegExp) => page.getByText(text).first().waitFor();
  const text = (workers: number, port: number): string => `workers ${workers};\ngzip on;\nlog off;\nlisten ${port};\n`;

  setUpConsole((setup) => ({ world, user, page } = setup));
  beforeEach(async () => {
    base = await world.aProject();
    const schema = await world.aSchema(true);
    const configs = { flags: { sale: false }, pool: { size: 1, host: 'a', debug: false }, nginx: text(1, 80) };
    for (const [key, content] of Object.entries(configs)) await world.aConfig(base, schema, key, content);
    const create = async (name: string): Promise<TestProject> => {
      const { body } = await world.asAdmin('post', `/v1/projects/${base.id}/environments`).send({ name }).expect(201);
      await promote(body);
      return body;
    };
    [staging, production] = [await create('staging'), await create('production')];
  });

  it('marks older values and overrides, and skips them when selecting all', async () => {
    await set(base, 'pool', { size: 2, host: 'a', debug: false });
    await promote(staging);
    await set(base, 'flags', { sale: true });
    await world
      .asAdmin('post', `/v1/projects/${production.id}/promotions`)
      .send({ keys: ['flags'] })
      .expect(200);
    await set(staging, 'pool', { size: 2, host: 'a', debug: true });
    await set(production, 'pool', { size: 1, host: 'live', debug: false });
    await open();
    await press('Select all configs');
    await see('Overrides stay where they are');
    expect(await checkbox('flags', 'Whole config Older than in production').isChecked()).toBe(false);
    await checkbox('flags', 'sale true → false Older than in production').check();
    await see('Promote fields and whole configs separately');
    await press('Clear');
    await checkbox('pool', 'size 1 → 2').check();
    await see('Override in production');
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    await press('Promote to production');
    await see('pool › size promoted to production');
    expect((await read(production, 'pool')).content).toEqual({ size: 2, host: 'live', debug: false });
  });

  it('promotes a whole config with its schema, and only as it was previewed', async () => {
    const { id: schemaId } = await world.aSchema(true);
    await set(base, 'flags', { sale: true }, { schemaId });
    await open('Promote to staging');
    await checkbox('flags', 'Whole config').check();
    await see(/schema: .* → /);
    await set(base, 'flags', { sale: 'soon' });
    await press('Promote to staging');
    await see('changed after you opened this preview');
    await see('sale false → "soon"');
    await press('Promote to staging');
    await see('flags promoted to staging');
    expect(await read(staging, 'flags')).toMatchObject({ version: 2, schemaId, content: { sale: 'soon' } });
  });

  it('reports a text that conflicts, and merges its other lines on request', async () => {
    await set(production, 'nginx', text(8, 80));
    await set(base, 'nginx', text(2, 443));
    await set(base, 'flags', { sale: true });
    await promote(staging);
    await open();
    await see('Copy without merging');
    await press('Select all configs');
    await press('Promote to production');
    await press('Accept risk');
    await see(/flags promoted to production\..*nginx/);
    await page.getByRole('alert').getByRole('button', { name: 'Dismiss' }).click();
    await open();
    await checkbox('nginx', 'Whole config').check();
    await checkbox('nginx', 'Keep the conflicting lines of production').check();
    await see('listen 443');
    await press('Promote to production');
    await see('nginx promoted to production');
    expect((await read(production, 'nginx')).content).toBe(text(8, 443));
  });

  it('tells the reviewer why a selected text is not in the change request', async () => {
    await set(production, 'nginx', text(8, 80));
    await set(base, 'nginx', text(2, 80));
    await set(base, 'flags', { sale: true });
    await promote(staging);
    await world.asAdmin('put', `/v1/projects/${production.id}/protection`).send({ approvals: 1 }).expect(200);
    await open();
    await press('Select all configs');
    await press('Request approval');
    await press('Accept risk');
    await page.getByRole('link', { name: 'View change request' }).click();
    await page.getByRole('main').getByText('nginx is not promoted').first().waitFor();
  });

  it('moves a shared override, and a config that only the source has, into base', async () => {
    for (const project of [staging, production]) await set(project, 'flags', { sale: true });
    await world.aConfig(staging, await world.aSchema(true), 'mail', { port: 25 });
    await open();
    await checkbox('flags', 'Make it the default: sale').check();
    await checkbox('mail', 'Whole config').check();
    await see('port new: 25');
    await press('Promote to production');
    await see('2 configs promoted to production');
    expect((await read(base, 'flags')).content).toEqual({ sale: true });
    expect((await read(production, 'mail')).content).toEqual({ port: 25 });
  });

  it('refuses a field whose secret the target lacks, and reports that to a new environment', async () => {
    await world.asAdmin('put', `/v1/projects/${base.id}/secrets/db`).send({ value: 'password' });
    await set(base, 'flags', { sale: { $secret: 'db' } });
    await open('Promote to staging');
    await checkbox('flags', 'sale').check();
    await see('flags would be rejected in staging');
    await open('Add environment');
    await field(page, 'Name').fill('dev');
    await press('Add environment');
    await see('Configs are missing');
    await press('I have copied the key');
  });
});
