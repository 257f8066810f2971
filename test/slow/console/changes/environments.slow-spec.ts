import type { Browser } from 'playwright-core';
import { sampleUnlessNightly } from '../../../support/runner/cases';
import { ConsoleUser, field } from '../../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../../support/console/console-suite';
import { Rollouts } from '../../../support/safety/rollouts';
import { type TestProject, unique, type World } from '../../../support/node/world';

describeConsole('environments in the console', () => {
  let world: World;
  let browser: Browser;
  let author: ConsoleUser;
  let reviewer: ConsoleUser | undefined;
  let rollouts: Rollouts | undefined;

  setUpConsole((setup) => ({ world, browser, user: author } = setup));
  afterEach(async () => {
    // Notifications that stay open would cover the buttons of the next test.
    await author.page.reload();
    await author.page.getByRole('main').waitFor();
    await reviewer?.close();
    await rollouts?.close();
  });

  const press = ({ page }: ConsoleUser, name: string) =>
    page.getByRole('button', { name, exact: true, disabled: false }).click();
  const see = ({ page }: ConsoleUser, text: string | RegExp) => page.getByText(text).first().waitFor();
  const flagsPath = ({ id }: TestProject): string => `/v1/projects/${id}/configs/flags`;
  const flagsOf = async (project: TestProject) => (await world.asAdmin('get', flagsPath(project)).expect(200)).body;

  async function aFamily(
    content: object,
    names: readonly [string, string],
  ): Promise<readonly [TestProject, TestProject, TestProject]> {
    const base = await world.aProject();
    await world.aConfig(base, await world.aSchema(true), 'flags', content);
    const create = async (name: string): Promise<TestProject> => {
      const { body } = await world.asAdmin('post', `/v1/projects/${base.id}/environments`).send({ name }).expect(201);
      await world.asAdmin('post', `/v1/projects/${body.id}/promotions`).send({}).expect(200);
      return body;
    };
    return [base, await create(names[0]), await create(names[1])];
  }

  it('offers base if the source is behind it, and warns of a field that would stop following it', async () => {
    const [base, , staging] = await aFamily({ old: true }, ['dev', 'staging']);
    const content = { old: true, sale: true };
    await world.asAdmin('put', flagsPath(base)).send({ content, expectedVersion: 1 }).expect(200);
    await author.navigate(`/projects/${base.id}/configs`);
    await press(author, 'Promote to staging');
    await see(author, 'dev is behind base');
    await press(author, 'Use base as the source');
    const dialog = author.page.getByRole('dialog');
    await dialog.getByRole('checkbox', { name: 'sale' }).check();
    await see(author, 'it will stop following the base');
    await dialog.getByRole('checkbox', { name: 'Whole config' }).check();
    await dialog.getByRole('button', { name: 'Promote to staging', disabled: false }).click();
    await see(author, 'flags promoted to staging');
    expect(await flagsOf(staging)).toMatchObject({ content, baseVersion: 2 });
  });

  it('splits a replacement that reaches an environment with required stages', async () => {
    const host = `${unique('db')}.internal`;
    const [base, staging, production] = await aFamily({ host }, ['staging', 'production']);
    const stages = [{ percent: 100, seconds: 3_600 }];
    await world.asAdmin('put', `/v1/projects/${production.id}/safeguards`).send({ stages }).expect(200);
    await author.navigate(`/search?q=${host}`);
    await author.page.getByRole('button', { name: 'Replace' }).click();
    await field(author.page, 'Replace with').fill('new');
    await press(author, 'Preview changes');
    const dialog = author.page.getByRole('dialog');
    await dialog.getByRole('checkbox', { name: /^\d of 3 configs/ }).check();
    await dialog.getByRole('status', { name: 'require a rollout' }).getByText('production').waitFor();
    await press(author, 'Open change requests');
    await see(author, 'Not live yet. Publish or start each one');
    const unchanged = { content: { host } };
    expect(await Promise.all([base, staging, production].map(flagsOf))).toMatchObject([
      unchanged,
      unchanged,
      unchanged,
    ]);
    const { body } = await world.asAdmin('get', `/v1/requests?projectId=${production.id}`).expect(200);
    expect(body.items).toMatchObject([{ title: 'Find and replace', state: 'approved', stages }]);
  });

  const widths = [
    [1400, 390],
    [390, 1400],
  ] as const;

  it.each(sampleUnlessNightly(widths, ([width]) => width === 390))(
    'takes one of two flags to a new, protected production in stages (author at %i px, reviewer at %i px)',
    async (authorWidth, reviewerWidth) => {
      const base = await world.aProject();
      const colleague = await world.aMember(base, 'editor');
      await world.aConfig(base, await world.aSchema(true), 'flags', { newCheckout: false, newSearch: false });
      const environmentsPath = `/v1/projects/${base.id}/environments`;
      const { body: staging } = await world.asAdmin('post', environmentsPath).send({ name: 'staging' }).expect(201);
      await world.asAdmin('post', `/v1/projects/${staging.id}/promotions`).send({}).expect(200);
      const tested = { content: { newCheckout: true, newSearch: true }, expectedVersion: 1, note: 'Try both' };
      await world.asAdmin('put', flagsPath(staging)).send(tested).expect(200);

      const { page } = author;
      const dialog = page.getByRole('dialog');
      await page.setViewportSize({ width: authorWidth, height: 700 });
      await author.navigate(`/projects/${staging.id}/configs`);
      const isPhone = authorWidth < 768;
      if (isPhone) await press(author, 'More actions');
      await page.getByRole(isPhone ? 'menuitem' : 'button', { name: 'Add environment' }).click();
      await field(page, 'Name').fill('production');
      await see(author, 'the defaults for all environments');
      await dialog.getByRole('button', { name: 'Add environment' }).click();
      const apiKey = await dialog.getByText(/^cfg_[\w-]+$/).innerText();
      await press(author, 'I have copied the key');
      const { items } = (await world.asAdmin('get', environmentsPath).expect(200)).body;
      const production: TestProject = { ...items.find(({ id }: TestProject) => id !== staging.id), apiKey };
      rollouts = new Rollouts(world, production);
      await rollouts.connectMany(10);

      await press(author, 'Promote');
      await see(author, /Changed in staging by you, .*: Try both/);
      await dialog.getByRole('checkbox', { name: 'newSearch false → true' }).waitFor();
      expect(await dialog.getByRole('region').getByRole('checkbox', { checked: true }).count()).toBe(0);
      await dialog.getByRole('checkbox', { name: 'newCheckout false → true' }).check();
      await press(author, 'Roll out in stages');
      await see(author, '10 instances');
      const plan = (await dialog.getByText(/^Reaches 10% of the instances/).boundingBox())!;
      expect(plan.y + plan.height).toBeLessThan((await dialog.locator('.foot').boundingBox())!.y);
      await press(author, 'Request approval');
      await see(author, 'waiting for 1 approval');

      reviewer = await ConsoleUser.with(browser, world.url, { width: reviewerWidth });
      await reviewer.signIn(colleague, `/projects/${base.id}/requests`);
      await reviewer.page.getByRole('link', { name: 'Promote flags › newCheckout to production' }).click();
      await see(reviewer, '10 instances');
      const review = reviewer.page.getByRole('main');
      const lines = review.getByRole('listitem').filter({ hasText: '→' });
      expect(await lines.allInnerTexts()).toEqual(['newCheckout false → true']);
      const target = await review.getByRole('group', { name: 'Affected environments' }).textContent();
      expect(target).toBe(`${base.name}/production, 10 instances`);
      const id = reviewer.page.url().split('/').at(-1) ?? '';
      await press(reviewer, 'Approve and start rollout');
      await reviewer.page.waitForURL(`**/${id}/rollout`);

      expect(await rollouts.holdersOf(id)).toHaveLength(1);
      expect((await flagsOf(production)).version).toBe(1);
      await rollouts.control(id, 'finish').expect(200);
      expect((await flagsOf(production)).content).toEqual({ newCheckout: true, newSearch: false });
      expect([(await flagsOf(base)).version, (await flagsOf(staging)).version]).toEqual([1, 2]);
      expect([...author.browserErrors, ...reviewer.browserErrors]).toEqual([]);
    },
  );
});
