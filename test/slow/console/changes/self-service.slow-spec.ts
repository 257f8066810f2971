import type { Browser } from 'playwright-core';
import { ConsoleUser, field } from '../../../support/console/console-page';
import { describeConsole, setUpBrowser } from '../../../support/console/console-suite';
import { type Session, type TestProject, unique, type World } from '../../../support/node/world';

describeConsole('a team that serves itself in the console', () => {
  let world: World;
  let browser: Browser;
  const users: ConsoleUser[] = [];

  setUpBrowser((setup) => ({ world, browser } = setup));
  afterEach(async () => {
    for (const user of users.splice(0)) await user.close();
  });

  const press = ({ page }: ConsoleUser, name: string) =>
    page.getByRole('button', { name, exact: true, disabled: false }).last().click();

  async function signIn(session: Session): Promise<ConsoleUser> {
    const user = await ConsoleUser.with(browser, world.url);
    users.push(user);
    await user.signIn(session, '/');
    return user;
  }

  async function aTeamOf({ userId }: Session, name: string): Promise<{ readonly id: string; readonly name: string }> {
    const { body: team } = await world
      .asAdmin('post', '/v1/teams')
      .send({ name: unique(name) })
      .expect(201);
    await world.asAdmin('put', `/v1/teams/${team.id}/members/${userId}`).expect(204);
    return team;
  }

  /** A service whose admins may copy it. They are only editors of its production, where the reviewers approve. */
  async function aModelService(developersId: string, reviewersId: string): Promise<void> {
    const base = await world.aProject();
    const path = ({ id }: TestProject, rest: string): string => `/v1/projects/${id}/${rest}`;
    const { body: production } = await world
      .asAdmin('post', path(base, 'environments'))
      .send({ name: 'production' })
      .expect(201);
    await world.aConfig(base, await world.aSchema(), 'web', { port: 1 });
    for (const [project, teamId, role] of [
      [base, developersId, 'admin'],
      [production, developersId, 'editor'],
      [production, reviewersId, 'editor'],
    ] as const)
      await world.asAdmin('post', path(project, 'team-roles')).send({ teamId, role }).expect(201);
    await world.asAdmin('put', path(base, 'delegation')).send({ adminsCopyProject: true }).expect(200);
    await world.asAdmin('put', path(production, 'delegation')).send({ editorsCreateConfigs: true }).expect(200);
    const protection = { approvals: 1, approvers: [`team:${reviewersId}`] };
    await world.asAdmin('put', path(production, 'protection')).send(protection).expect(200);
  }

  async function enterConfig(user: ConsoleUser, key: string): Promise<void> {
    const { page } = user;
    await page.getByRole('main').getByRole('link', { name: 'Create config' }).first().click();
    await field(page, 'Key').fill(key);
    await press(user, 'Continue without a schema');
    await page.getByRole('tab', { name: 'JSON' }).click();
    await page.getByRole('textbox', { name: 'Content as JSON' }).click();
    await page.keyboard.press('ControlOrMeta+A');
    await page.keyboard.insertText('{"retries":3}');
  }

  async function approve(reviewer: ConsoleUser, title: string): Promise<void> {
    const { page } = reviewer;
    await reviewer.navigate('/');
    await page.getByRole('region', { name: 'Waiting for your review' }).getByRole('link', { name: title }).click();
    await press(reviewer, 'Approve and publish');
    await page.getByRole('main').getByText('Published', { exact: true }).first().waitFor();
  }

  it('lets a developer who is no administrator start a service, and get new configs approved into production', async () => {
    const [developerSession, reviewerSession] = [await world.aUser(), await world.aUser()];
    const [developers, reviewers] = [
      await aTeamOf(developerSession, 'payments'),
      await aTeamOf(reviewerSession, 'sre'),
    ];
    await aModelService(developers.id, reviewers.id);
    const name = unique('refunds');

    const developer = await signIn(developerSession);
    const { page } = developer;
    const dialog = page.getByRole('dialog');
    await page.getByRole('link', { name: developers.name, exact: true }).waitFor();
    await press(developer, 'Create project');
    await field(page, 'Name').fill(name);
    await dialog.getByRole('button', { name: 'Create project', disabled: false }).click();
    await dialog.getByText('Not copied from the original: configs.').waitFor();
    // The developer is only an editor of production, and so does not get its key.
    expect(await dialog.getByText(/^cfg_[\w-]+$/).count()).toBe(1);
    expect(await developer.a11yViolationsOnAllDevices()).toEqual([]);
    await press(developer, 'I have copied the keys');

    await enterConfig(developer, 'limits');
    await press(developer, 'Create config');
    await page.getByRole('heading', { level: 1, name: 'limits' }).waitFor();
    await press(developer, 'Promote');
    await dialog.getByRole('checkbox', { name: 'Whole config' }).check();
    await dialog.getByText(`Ask team ${reviewers.name}.`).waitFor();
    await press(developer, 'Request approval');
    await page.getByText('Your change request is waiting for 1 approval').waitFor();

    const { body: found } = await world.asAdmin('get', '/v1/overview').query({ q: name }).expect(200);
    const productionId: string = found.items[0].environments[1].id;
    const inProduction = (key: string) => world.asAdmin('get', `/v1/projects/${productionId}/configs/${key}`);
    await inProduction('limits').expect(404);
    const reviewer = await signIn(reviewerSession);
    await approve(reviewer, 'Promote limits to production');
    expect((await inProduction('limits').expect(200)).body.content).toEqual({ retries: 3 });

    // The reviewer is an admin nowhere, so they cannot write a schema, and their new config needs someone else's approval.
    await reviewer.navigate(`/projects/${productionId}/configs`);
    await enterConfig(reviewer, 'alerts');
    expect(await reviewer.page.getByRole('combobox', { name: 'Schema' }).inputValue()).toBe('any-json');
    await press(reviewer, 'Request approval');
    await reviewer.page.getByText('Your change request is waiting for 1 approval').waitFor();
    await inProduction('alerts').expect(404);

    // From now on, the project opens in production.
    await developer.navigate(`/projects/${productionId}/configs`);
    await page.getByRole('button', { name: /^Environment: production/ }).waitFor();
    await developer.navigate('/');
    const link = page.getByRole('region', { name: 'Projects' }).getByRole('link', { name });
    expect(await link.getAttribute('href')).toContain(productionId);
    expect([...developer.browserErrors, ...reviewer.browserErrors]).toEqual([]);
  });
});
