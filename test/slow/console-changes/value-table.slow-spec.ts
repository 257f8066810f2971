import type { Browser, Page } from 'playwright-core';
import { countClicks } from '../../support/console-clicks';
import { ConsoleUser, field } from '../../support/console-page';
import { describeConsole, setUpConsole } from '../../support/console-suite';
import type { TestProject, World } from '../../support/world';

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
  const openProject = () => page.getByRole('main').getByRole('link', { name: base.name, exact: true }).click();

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

  it('switches a flag on in staging, then in production with approval', async () => {
    const account = await world.aMember(production, 'editor');
    await world.asAdmin('put', `/v1/projects/${production.id}/protection`).send({ approvals: 1 }).expect(200);
    await user.open(`/?q=${base.name}`);
    const authorClicks = await countClicks(page, async () => {
      await openProject();
      await button('Fields of checkout').click();
      await express('staging', false).click();
      await button('Review drafts').click();
      await button('Publish draft').click();
      await page.getByText('Published checkout in staging.').waitFor();
      await express('production', false).click();
      await button('Review drafts').click();
      await button('Request approval').click();
      await page.getByRole('link', { name: 'Change request: Update checkout in production' }).nth(1).waitFor();
    });
    expect(await contents()).toMatchObject([{ express: false }, { express: true }, { express: false }]);
    await page.getByRole('columnheader', { name: 'production Protected' }).waitFor();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);

    const reviewer = await ConsoleUser.with(browser, world.url);
    await reviewer.signIn(account);
    const reviewerClicks = await countClicks(reviewer.page, async () => {
      await reviewer.page.getByRole('link', { name: 'Update checkout in production' }).click();
      await reviewer.page.getByRole('button', { name: /^Approve/ }).click();
    });
    await express('production', true).waitFor();
    await reviewer.close();
    expect([authorClicks, reviewerClicks]).toEqual([8, 2]);
  });

  it('shows which values differ between staging and production, also at the URLs of earlier releases', async () => {
    await update(base, { host: 'next' });
    await update(staging, { timeout: 30 });
    const expectDifferences = async (): Promise<void> => {
      await page.getByRole('rowheader', { name: 'timeout', exact: true }).waitFor();
      expect(
        await page
          .getByRole('table')
          .getByRole('button', { name: /^Edit / })
          .allTextContents(),
      ).toEqual(['30', '5']);
    };
    await user.open(`/?q=${base.name}`);
    const clicks = await countClicks(page, async () => {
      await openProject();
      await button('staging vs production').click();
      await expectDifferences();
    });
    expect(clicks).toBe(2);
    await button('Actions for checkout in production').click();
    await page.getByRole('menuitem', { name: 'Compare with staging' }).click();
    await page.getByRole('dialog', { name: 'checkout: staging → production' }).getByText('timeout 30 → 5').waitFor();
    for (const search of ['', `?left=${staging.id}&right=${production.id}`]) {
      await user.navigate(`/projects/${base.id}/compare${search}`);
      await expectDifferences();
    }
    await user.navigate(`/projects/${base.id}/environments`);
    await button('All folders').click();
    const parts = page.getByRole('link', { name: /^mail\.part/ });
    await parts.first().waitFor({ state: 'detached' });
    await button('Folder mail.*').click();
    await parts.nth(1).waitFor();
    expect(await parts.allTextContents()).toEqual(['mail.part-2', 'mail.part-19']);
  });

  it('names the environment whose drafts need their own rollout', async () => {
    const stages = [10, 100].map((percent) => ({ percent, seconds: 60 }));
    await world.asAdmin('put', `/v1/projects/${staging.id}/safeguards`).send({ stages }).expect(200);
    await user.open(`/projects/${base.id}/configs`);
    await button('Fields of checkout').click();
    for (const environment of ['staging', 'production']) await express(environment, false).click();
    await button('Review drafts').click();
    await page.getByText('staging requires its own rollout').waitFor();
    await page.getByRole('button', { name: 'Start rollout', disabled: true }).waitFor();
    await button('Emergency…').click();
    await page.getByLabel('Reason for the emergency').fill('Outage');
    await button('Publish all 2 immediately').waitFor();
    await page.keyboard.press('Enter');
    await page.getByText('Published checkout in staging, production.').waitFor();
    expect(await contents()).toMatchObject([{ express: false }, { express: true }, { express: true }]);
  });

  it('promotes one value and nothing else, a whole config, and no temporary value', async () => {
    await update(base, { host: 'next' });
    await update(staging, { timeout: 30 });
    const items = [
      {
        projectId: staging.id,
        key: 'checkout',
        operation: 'patch',
        patch: [{ op: 'replace', path: '/express', value: true }],
      },
    ];
    const until = new Date(Date.now() + 86_400_000).toISOString();
    await world.asAdmin('post', '/v1/requests').send({ title: 'Sale', items, until }).expect(201);
    const [inBase, inStaging] = await contents();
    await user.open(`/projects/${base.id}/configs`);
    await button('Fields of checkout').click();
    const choose = async (cell: string, name: string): Promise<void> => {
      await button(`Actions for ${cell}`).click();
      await page.getByRole('menuitem', { name }).click();
    };
    const confirm = page.getByRole('dialog').getByRole('button', { name: 'Promote to production', disabled: false });
    await choose('checkout › express in staging', 'Promote value to production');
    await page.getByText('This value is temporary').waitFor();
    await button('Close').click();
    await choose('checkout › timeout in staging', 'Promote value to production');
    await confirm.click();
    await button('Edit checkout › timeout in production: 30').waitFor();
    expect(await contents()).toEqual([inBase, inStaging, { ...checkout, timeout: 30 }]);
    await choose('checkout in base', 'Promote config to production');
    await confirm.click();
    await button('Edit checkout › host in production: next').waitFor();
    expect(await contents()).toEqual([inBase, inStaging, { ...checkout, timeout: 30, host: 'next' }]);
  });

  it('shows a conflict with a draft, and merges the drafts that have none', async () => {
    await user.open(`/projects/${base.id}/configs`);
    for (const environment of ['staging', 'production']) {
      await button(`Edit checkout › timeout in ${environment}: 5`).click();
      await page.keyboard.type('7\n');
    }
    await page.getByText('2 unpublished drafts').waitFor();
    await update(staging, { host: 'theirs' });
    await update(production, { timeout: 60 });
    await page.getByRole('link', { name: 'Conflict: now 60' }).waitFor();
    await button('Review drafts').click();
    await page.getByText('Version 2 of checkout conflicts with your draft').waitFor();
    await button('Publish 1 of 2').click();
    await page.getByText('Published checkout in staging.').waitFor();
    expect(await contents()).toMatchObject([checkout, { host: 'theirs', timeout: 7 }, { timeout: 60 }]);
  });

  it('merges a version that is published while the drafts are reviewed', async () => {
    await world.asAdmin('put', `/v1/projects/${production.id}/protection`).send({ approvals: 1 }).expect(200);
    await user.open(`/projects/${base.id}/configs`);
    for (const environment of ['staging', 'production']) {
      await button(`Edit checkout › timeout in ${environment}: 5`).click();
      await page.keyboard.type('7\n');
    }
    await page.getByText('2 unpublished drafts').waitFor();
    const dryRunWith = (text: string) =>
      page.waitForResponse(
        (response) => response.url().endsWith('/v1/changesets') && String(response.request().postData()).includes(text),
      );
    await Promise.all([dryRunWith('timeout'), button('Review drafts').click()]);
    await update(staging, { host: 'theirs' });
    await Promise.all([dryRunWith('theirs'), button('Request approval').click()]);
    await page.getByText('Some configs changed after you opened this preview').waitFor();
    await button('Request approval').click();
    await page.getByRole('link', { name: 'View change request' }).waitFor();
  });

  it('names nested fields in full, opens the editor for a missing secret, and calls a removal a removal', async () => {
    await world
      .asAdmin('put', `/v1/projects/${production.id}/secrets/db`)
      .send({ value: 'hunter2', expectedVersion: 0 });
    await update(production, { db: { password: { $secret: 'db' } } });
    await update(staging, { db: { port: 1 } });
    await user.open(`/projects/${base.id}/configs`);
    await page.getByRole('cell').getByText('db › password').first().waitFor();
    expect(await page.getByRole('link', { name: 'not set' }).count()).toBe(2);
    await button('Fields of checkout').click();
    await button('Actions for checkout › db › password in staging').click();
    await page.getByRole('menuitem', { name: 'Remove from production' }).click();
    await button('Remove from production').click();
    await page.getByText('checkout › db › password removed from production.').waitFor();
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
    await page.getByText('2 unpublished drafts').waitFor();
    await button('Review drafts').press('Enter');
    await page.getByText('Fix or deselect the rejected drafts').waitFor();

    await user.navigate(pathOf(production));
    expect(await field(page, 'timeout').inputValue()).toBe('0');
    await field(page, 'timeout').fill('7');
    await user.navigate(`/projects/${base.id}/configs`);
    await button('Edit checkout › timeout in production: 7').waitFor();
    await button('Review drafts').press('Enter');
    await button('Publish all 2').press('Enter');
    await page.getByText('Published checkout in staging, production.').waitFor();
    expect((await read(staging)).text).toContain('{"host":"theirs","timeout":9223372036854775807,"express":true}');
    expect((await read(production)).body.content).toEqual({ ...checkout, timeout: 7 });

    await button('Undo').press('Enter');
    await page.getByText('Undid the change to checkout in staging, production.').waitFor();
    expect(await contents()).toEqual([checkout, { ...checkout, host: 'theirs' }, checkout]);
  });
});
