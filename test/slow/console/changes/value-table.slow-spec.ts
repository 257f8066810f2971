import type { Browser, Page } from 'playwright-core';
import { ConsoleUser, field } from '../../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../../support/console/console-suite';
import type { TestProject, World } from '../../../support/node/world';

describeConsole('the table of values by environment', () => {
  let world: World;
  let browser: Browser;
  let user: ConsoleUser;
  let page: Page;
  let base: TestProject;
  let staging: TestProject;
  let production: TestProject;

  const checkout = { host: '<b>db</b>', timeout: 5, express: false };
  const pathOf = ({ id }: TestProject) => `/projects/${id}/configs/checkout`;
  const read = (project: TestProject) => world.asAdmin('get', `/v1${pathOf(project)}`).expect(200);
  const contents = () => Promise.all([base, staging, production].map(async (each) => (await read(each)).body.content));
  const update = (project: TestProject, values: object) =>
    world
      .asAdmin('put', `/v1${pathOf(project)}`)
      .send({ content: { ...checkout, ...values }, expectedVersion: 1 })
      .expect(200);
  const button = (name: string) => page.getByRole('button', { name, exact: true, disabled: false });
  const express = (environment: string, checked: boolean) =>
    page.getByRole('switch', { name: `checkout › express in ${environment}`, checked });

  setUpConsole((setup) => ({ world, browser, user, page } = setup));
  beforeEach(async () => {
    base = await world.aProject();
    const schema = await world.aSchema({ properties: { timeout: { type: 'number', minimum: 1 } } });
    for (const key of ['checkout', 'mail.part-19', 'mail.part-2']) await world.aConfig(base, schema, key, checkout);
    const create = async (name: string): Promise<TestProject> => {
      const { body } = await world.asAdmin('post', `/v1/projects/${base.id}/environments`).send({ name }).expect(201);
      await world.asAdmin('post', `/v1/projects/${body.id}/promotions`).send({}).expect(200);
      return body;
    };
    [staging, production] = [await create('staging'), await create('production')];
  });

  it('merges a version that is published while the drafts are reviewed', async () => {
    await world.asAdmin('put', `/v1/projects/${production.id}/protection`).send({ approvals: 1 }).expect(200);
    await user.open(`/projects/${base.id}/configs`);
    for (const environment of ['staging', 'production']) {
      await button(`Edit checkout › timeout in ${environment}: 5`).click();
      await page.keyboard.type('7\n');
    }
    await page.getByText('2 unpublished drafts').waitFor();
    await button('Edit checkout › timeout in base: 5').click();
    await page.keyboard.type('1,5');
    await page.getByRole('button', { name: 'Review drafts' }).click();
    await page.getByText('Incomplete input in checkout › timeout in base').waitFor();
    expect(await page.getByRole('button', { name: 'Review drafts' }).isDisabled()).toBe(true);
    await field(page, 'checkout › timeout in base').press('Escape');
    expect(await page.getByText('was discarded').count()).toBe(0);
    const dryRunWith = (text: string) =>
      page.waitForResponse(
        (response) => response.url().endsWith('/v1/changesets') && String(response.request().postData()).includes(text),
      );
    await Promise.all([dryRunWith('timeout'), button('Review drafts').click()]);
    const resumeFollowing = await user.pauseFollowing();
    await update(staging, { host: 'theirs' });
    await Promise.all([dryRunWith('theirs'), button('Request approval').click()]);
    await page.getByText('Some configs changed after you opened this preview').waitFor();
    await resumeFollowing();
    await button('Request approval').click();
    await page.getByRole('link', { name: 'View change request' }).waitFor();
  });

  it('asks for true or false where a switch is not set', async () => {
    await update(staging, { express: undefined });
    await user.open(`/projects/${base.id}/configs`);
    await button('Fields of checkout').click();
    await button('Edit checkout › express in staging: not set').click();
    await page.keyboard.type('yes\n');
    await page.getByText('Enter true or false').waitFor();
    await page.keyboard.press('Escape');
  });

  it("follows others' changes and the user's role, and keeps typed input and drafts", async () => {
    const member = await world.aMember(staging, 'editor');
    const visitor = await ConsoleUser.with(browser, world.url);
    const { page: tab } = visitor;
    const cell = (name: string, value: unknown) =>
      tab.getByRole('button', { name: new RegExp(`^Edit checkout › ${name}.*: ${String(value)}$`) });
    await visitor.signIn(member, `/projects/${staging.id}/configs`);
    await cell('timeout', 5).click();
    await tab.keyboard.type('7');
    await update(staging, { host: 'theirs' });
    await cell('host', 'theirs').waitFor();
    await tab.keyboard.type('8\n');
    await cell('timeout', 78).waitFor();

    const rolesPath = `/v1/projects/${staging.id}/roles`;
    await world.asAdmin('patch', `${rolesPath}/${member.userId}`).send({ role: 'viewer' }).expect(200);
    await cell('host', 'theirs').waitFor({ state: 'detached' });
    await world.asAdmin('delete', `${rolesPath}/${member.userId}`).expect(204);
    await tab.getByText('Project not found').waitFor();
    expect(await tab.getByRole('main').innerText()).not.toMatch(/checkout|theirs/);
    await world.asAdmin('post', rolesPath).send({ userId: member.userId, role: 'editor' }).expect(201);
    await cell('timeout', 78).waitFor();
    await visitor.close();
  });

  it("edits by keyboard, keeps others' changes, shares drafts with the editor, and publishes them together", async () => {
    const { keyboard } = page;
    const edit = async (text: string): Promise<void> => {
      await keyboard.press('Enter');
      await keyboard.type(`${text}\n`);
    };
    await user.open(`/projects/${base.id}/configs`);
    await button('Fields of checkout').press('Enter');
    await button('Edit checkout › host in staging: <b>db</b>').press('ArrowDown');
    await edit('soon');
    await page.getByText('Enter a number').waitFor();
    await keyboard.press('Escape');
    await edit('9223372036854775807');
    await page.getByText('1 unpublished draft').waitFor();
    await update(staging, { host: 'theirs' });
    await button('Edit checkout › host in staging: theirs').waitFor();
    await keyboard.press('ArrowDown');
    await keyboard.press('Space');
    await express('staging', true).waitFor();
    await button('Edit checkout › timeout in production: 5').focus();
    await edit('0');
    await page
      .getByRole('table')
      .getByRole('alert')
      .getByText(/^timeout must/)
      .waitFor();
    const [prompt] = await Promise.all([page.waitForEvent('dialog'), page.close({ runBeforeUnload: true })]);
    await prompt.dismiss();
    await keyboard.press('Control+s');
    await page.getByText('Fix or deselect the rejected drafts').waitFor();

    await user.navigate(pathOf(production));
    expect(await field(page, 'timeout').inputValue()).toBe('0');
    await field(page, 'timeout').fill('7');
    await user.navigate(`/projects/${base.id}/configs`);
    await button('Edit checkout › timeout in production: 7').press('Control+Enter');
    await button('Publish all 2').waitFor();
    await field(page, 'Reason').press('Control+Enter');
    await page.getByText('Published checkout in staging, production.').waitFor();
    expect((await read(staging)).text).toContain('{"host":"theirs","timeout":9223372036854775807,"express":true}');
    expect((await read(production)).body.content).toEqual({ ...checkout, timeout: 7 });

    await button('Undo').press('Enter');
    const summary = /production, no connected instances.*staging, no connected instances/;
    await page.getByRole('alert').filter({ hasText: summary }).waitFor();
    await button('Undo now').press('Enter');
    await page.getByText('Undid the change to checkout in staging, production.').waitFor();
    expect(await contents()).toEqual([checkout, { ...checkout, host: 'theirs' }, checkout]);
  });
});
