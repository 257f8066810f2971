import type { Page } from 'playwright-core';
import { countClicks } from '../../support/console-clicks';
import { field, publish } from '../../support/console-page';
import type { ConsoleUser } from '../../support/console-page';
import { describeConsole, setUpConsole } from '../../support/console-suite';
import type { World } from '../../support/world';

describeConsole("the marks and columns of a config's editor", () => {
  let world: World;
  let user: ConsoleUser;
  let page: Page;

  setUpConsole((setup) => ({ world, user, page } = setup));

  const post = async (path: string, body: object) =>
    (
      await world
        .asAdmin('post', `/v1${path}`)
        .send(body)
        .expect(({ ok }) => expect(ok).toBe(true))
    ).body;
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const row = (name: string) => page.locator(`[data-pointer="/${name}"]`);

  it('show overrides, values behind base, change requests, protection and the other environments', async () => {
    const base = await world.aProject();
    await world.aConfig(base, await world.aSchema({ type: 'object' }), 'app', {
      port: 1,
      sale: false,
      title: 'a',
      hosts: ['<b>one</b>'],
    });
    const addEnvironment = async (name: string): Promise<string> =>
      (await post(`/projects/${base.id}/environments`, { name })).id;
    const [projectId, staging] = [await addEnvironment('production'), await addEnvironment('staging')];
    await post(`/projects/${projectId}/promotions`, {});
    const items = (path: string, value: unknown) => [
      { projectId, key: 'app', operation: 'patch', patch: [{ op: 'add', path, value }] },
    ];
    await post('/changesets', { title: 'Port', items: items('/port', 2) });
    await post('/changesets', { title: 'Hosts', items: items('/hosts', []) });
    await post('/requests', { title: 'Sale', items: items('/sale', true), until: '2090-01-01T00:00:00Z' });
    await post('/requests', { title: 'Banner', items: items('/banner', 'b'), publishAt: '2090-01-01T00:00:00Z' });

    const path = `/projects/${projectId}/configs/app`;
    await page.route(`**/projects/${staging}/configs?*`, (route) => route.fulfill({ status: 500, json: {} }));
    await user.navigate(path);
    await row('port').getByText('could not load').waitFor();
    await page.unrouteAll();
    await button('Load again').click();
    await row('port').getByText('config missing').waitFor();
    await row('sale').getByRole('link', { name: 'Temporary' }).waitFor();
    await row('banner').getByRole('link', { name: 'Scheduled' }).waitFor();
    await button('1 item: compare with base').click();
    await page.getByRole('dialog').getByText('<b>one</b>').waitFor();
    await page.keyboard.press('Escape');

    const clicks = await countClicks(page, async () => {
      await button('Reset to base: port').click();
      await publish(page);
    });
    expect(clicks).toBe(3);
    expect((await world.asAdmin('get', `/v1${path}/overrides`)).body).toMatchObject([
      { pointer: '/sale' },
      { pointer: '/hosts' },
    ]);

    await world.asAdmin('put', `/v1/projects/${projectId}/protection`).send({ approvals: 1 }).expect(200);
    await post('/requests', { title: 'Rename', items: items('/title', 'b') });
    await post('/changesets', { title: 'Zone', items: [{ ...items('/zone', 'eu')[0], projectId: base.id }] });
    await page.reload();
    await row('zone').getByText('Behind base').waitFor();
    expect(await page.getByText('Behind base').count()).toBe(1);
    await page.getByText('Changes need 1 approval').waitFor();
    await page.getByRole('tabpanel').getByRole('img', { name: 'Protected' }).waitFor();
    await row('title').getByRole('link', { name: 'Requested' }).waitFor();
    await field(page, 'title').fill('c');
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    const reviewer = await world.aMember({ ...base, id: projectId }, 'editor');
    await button('Review').click();
    await page.getByText(`Requires 1 approval from ${reviewer.email}`).waitFor();
    await button('Back').click();
    await button('Discard').click();
  });

  it('leave room for seven values in a window of 900 px', async () => {
    const base = await world.aProject();
    const values = { host: 'a', port: 1, sale: false, title: 'b', timeout: 5, region: 'eu', retries: 3 };
    const properties = Object.fromEntries(
      Object.entries(values).map(([name, value]) => [name, { type: typeof value, description: `The ${name}.` }]),
    );
    await world.aConfig(base, await world.aSchema({ type: 'object', properties }), 'app', values);
    await post(`/projects/${base.id}/environments`, { name: 'production' });
    await page.setViewportSize({ width: 1280, height: 900 });
    await user.navigate(`/projects/${base.id}/configs/app`);
    await row('retries').getByText('config missing').waitFor();
    const box = await row('retries').boundingBox();
    const bar = await page.locator('.edit-bar').boundingBox();
    expect(box && box.y + box.height).toBeLessThanOrEqual(900 - (bar?.height ?? 0));
  });

  it('show plain $template data as data in the history of a config that no longer has it', async () => {
    const project = await world.aProject();
    await world.aConfig(project, await world.aSchema({ type: 'object' }), 'mail', { body: { $template: 'Hi' } });
    const path = `/projects/${project.id}/configs/mail`;
    await world.asAdmin('put', `/v1${path}`).send({ content: {}, expectedVersion: 1 }).expect(200);
    await user.navigate(`${path}?tab=history&from=1&to=2`);
    await page.getByRole('table').getByText('{"$template":"Hi"}').first().waitFor();
    await page.getByRole('textbox', { name: 'Version 1' }).getByText('"$template"').waitFor();
    await button('Roll back to version 1').click();
    await page.getByRole('dialog').getByText('{"$template":"Hi"}').waitFor();
  });
});
