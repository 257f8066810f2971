import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { ChangeRequests } from '../../../support/changes/change-requests';
import { countClicks } from '../../../support/console/console-clicks';
import type { ConsoleUser } from '../../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../../support/console/console-suite';
import { eventually } from '../../../support/common/eventually';
import { unique } from '../../../support/node/world';
import type { TestProject, TestSchema, World } from '../../../support/node/world';

describeConsole('the home page, imports and exports', () => {
  let world: World;
  let user: ConsoleUser;
  let page: Page;
  let project: TestProject;
  let schema: TestSchema;

  setUpConsole((setup) => ({ world, user, page } = setup));
  beforeEach(async () => {
    project = await world.aProject();
    schema = await world.aSchema();
    await world.aConfig(project, schema, 'web', { port: 1 });
  });

  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const raisePort = () => [
    { projectId: project.id, key: 'web', operation: 'update', expectedVersion: 1, content: { port: 2 } } as const,
  ];
  const read = async ({ apiKey } = project): Promise<string> =>
    (await world.http('get', '/v1/read').set('X-API-Key', apiKey).expect(200)).text;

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
});
