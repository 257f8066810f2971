import { readFileSync } from 'node:fs';
import type { Browser, Page } from 'playwright-core';
import { ChangeRequests } from '../../support/change-requests';
import { CommandLine } from '../../support/command-line';
import { countClicks } from '../../support/console-clicks';
import { ConsoleUser, field } from '../../support/console-page';
import { startSnippet } from '../../support/console-snippets';
import { describeConsole, setUpConsole } from '../../support/console-suite';
import { eventually } from '../../support/eventually';
import { longStages, Rollouts } from '../../support/rollouts';
import { unique, World } from '../../support/world';
import type { TestProject, TestSchema } from '../../support/world';

describeConsole('the home page, imports and exports', () => {
  let world: World;
  let browser: Browser;
  let user: ConsoleUser;
  let page: Page;
  let project: TestProject;
  let schema: TestSchema;

  setUpConsole((setup) => ({ world, browser, user, page } = setup));
  beforeEach(async () => {
    project = await world.aProject();
    schema = await world.aSchema();
    await world.aConfig(project, schema, 'web', { port: 1 });
  });

  const button = (name: string, on = page) => on.getByRole('button', { name, exact: true });
  const raisePort = () => [
    { projectId: project.id, key: 'web', operation: 'update', expectedVersion: 1, content: { port: 2 } } as const,
  ];
  const read = async ({ apiKey } = project): Promise<string> =>
    (await world.http('get', '/v1/read').set('X-API-Key', apiKey).expect(200)).text;

  it('leads from an empty server to a connected service in 2 clicks', async () => {
    const empty = await World.create();
    const newcomer = await ConsoleUser.signedIn(browser, empty);
    const [tab, shell] = [newcomer.page, new CommandLine()];
    try {
      const clicks = await countClicks(tab, async () => {
        await field(tab, 'Name').fill('shop');
        await button('Create project', tab).click();
        await button('Add a sample config', tab).click();
        await tab.getByRole('heading', { name: 'Add a config (done)' }).waitFor();
        await tab.getByText('Waiting for your service').waitFor();
        const service = await startSnippet(shell, tab.getByRole('tabpanel'));
        try {
          await tab.getByText('Your service is connected').waitFor();
          await eventually(() => service.output().includes('Hello'));
          expect(await newcomer.a11yViolationsOnAllDevices()).toEqual([]);
        } finally {
          await service.stop();
        }
      });
      expect(clicks).toBe(2);
      await tab.reload();
      await tab.getByText('No SDK or agent is connected').waitFor();
    } finally {
      shell.remove();
      await newcomer.close();
      await empty.close();
    }
  });

  it('lets a reviewer approve in 2 clicks', async () => {
    const [requests, title] = [new ChangeRequests(world, schema), unique('<b>Raise</b>')];
    await requests.protect(project).expect(200);
    await requests
      .open(await world.aMember(project, 'editor'), raisePort(), { title, publishOnApproval: true })
      .expect(201);
    await user.navigate('/');
    const clicks = await countClicks(page, async () => {
      await page.getByRole('region', { name: 'Waiting for your review' }).getByRole('link', { name: title }).click();
      await page.getByRole('button', { name: /^Approve/ }).click();
      await eventually(async () => (await read()).includes('"port":2'));
    });
    expect(clicks).toBe(2);
  });

  it('shows on a phone why a rollout halted, and its details after 1 click', async () => {
    const [rollouts, title, reason] = [new Rollouts(world, project), unique('Raise'), unique('port <i>in use</i>')];
    await rollouts.connectMany(2);
    const { id } = (
      await new ChangeRequests(world, schema).open(world.admin, raisePort(), { title, stages: longStages }).expect(201)
    ).body;
    await rollouts.start(id);
    await (await rollouts.holdersOf(id))[0]?.reject(reason);
    await rollouts.waitFor(id, { state: 'halted' });
    await user.navigate(`/?q=${project.name}`);
    await page.getByText('2 instances of shop').waitFor();
    await rollouts.close();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    await page.setViewportSize({ width: 390, height: 844 });
    const clicks = await countClicks(page, async () => {
      const section = page.getByRole('region', { name: 'Rollouts' });
      await section.getByText(reason).waitFor();
      await section.getByRole('link', { name: title }).click();
      await page.getByRole('heading', { name: title }).waitFor();
      await page.getByText(reason).first().waitFor();
    });
    await page.setViewportSize({ width: 1280, height: 900 });
    expect(clicks).toBe(1);
  });

  async function openDialog({ id }: TestProject, name: RegExp): Promise<void> {
    await user.navigate(`/projects/${id}/configs`);
    await button('More actions').click();
    await page.getByRole('menuitem', { name }).click();
  }

  async function preview(files: Readonly<Record<string, string>>): Promise<void> {
    await page
      .getByLabel('Choose files')
      .setInputFiles(
        Object.entries(files).map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })),
      );
    await button('Preview').click();
  }

  it('imports several files after a preview, and copies them to another project as an export', async () => {
    await openDialog(project, /^Import/);
    await preview({
      'web.env': 'port=eighty',
      'ids.yaml': 'max: 9223372036854775807\r\nratio: 1.0',
      'nginx.conf': 'a;\r\n',
    });
    await page.getByText('This change would be rejected').waitFor();
    await button('Back').click();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    await preview({ 'web.env': 'port=80' });
    await page.getByText('2 new, 1 changed, 0 unchanged').waitFor();
    await world.asAdmin('post', '/v1/changesets').send({ title: 'Concurrent edit', items: raisePort() }).expect(201);
    await button('Import').click();
    await page.getByText('Some configs changed after you opened this preview').waitFor();
    expect(await read()).not.toContain('nginx');
    await button('Back').click();
    await button('Preview').click();
    await button('Import').click();
    await page.getByText('Imported 3 configs.').waitFor();

    await openDialog(project, /^Export/);
    const [download] = await Promise.all([page.waitForEvent('download'), button('Download').click()]);
    expect(download.suggestedFilename()).toContain(project.name);
    const copy = await world.aProject();
    await openDialog(copy, /^Import/);
    await preview({ [download.suggestedFilename()]: readFileSync(await download.path(), 'utf8') });
    await button('Import').click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    for (const content of ['{"port":80}', '{"max":9223372036854775807,"ratio":1.0}', String.raw`"a;\r\n"`])
      expect(await read(copy)).toContain(content);
  });

  it('opens a change request for an import into a protected project', async () => {
    const requests = new ChangeRequests(world, schema);
    const reviewer = await world.aMember(project, 'admin');
    await requests.protect(project).expect(200);
    const before = await read();
    await openDialog(project, /^Import/);
    await preview({ 'web.json': '{"port": 3}', 'db.properties': 'pool=5\nzip=007' });
    await button('Request approval').click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect(await read()).toBe(before);
    const { items } = (await world.asAdmin('get', `/v1/requests?projectId=${project.id}`).expect(200)).body;
    await requests.decide(items[0].id, 'approve', reviewer);
    for (const content of ['{"port":3}', '{"pool":5,"zip":"007"}']) expect(await read()).toContain(content);
  });
});
