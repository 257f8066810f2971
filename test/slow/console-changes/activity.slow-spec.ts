import type { Browser } from 'playwright-core';
import { countClicks } from '../../support/console-clicks';
import { ConsoleUser } from '../../support/console-page';
import { describeConsole, setUpConsole } from '../../support/console-suite';
import { eventually } from '../../support/eventually';
import type { Session, TestProject, TestSchema, World } from '../../support/world';

const timeZone = 'Asia/Tokyo';

describeConsole('activity', () => {
  let world: World;
  let browser: Browser;
  let schema: TestSchema;
  let shop: TestProject;
  let production: TestProject;
  let ada: Session;
  let bob: Session;
  let user: ConsoleUser;

  const pathOf = ({ id }: TestProject) => `/v1/projects/${id}/configs/checkout`;
  const update = async (project: TestProject, timeout: number, expectedVersion: number, options = {}) =>
    (
      await world
        .as(ada, 'put', pathOf(project))
        .send({ content: { timeout }, expectedVersion, ...options })
        .expect(200)
    ).body;
  const liveTimeout = async () => (await world.asAdmin('get', pathOf(production)).expect(200)).body.content.timeout;
  const protect = () =>
    world
      .asAdmin('put', `/v1/projects/${production.id}/protection`)
      .send({ approvals: 1, undoHours: 24, emergency: 'admin' })
      .expect(200);
  const row = (hasText: string) => user.page.getByRole('row').filter({ hasText });
  const dialog = () => user.page.getByRole('dialog');
  const rollBackTo = (text: string) => row(text).getByRole('button', { name: 'Roll back to here' }).click();

  setUpConsole((setup) => ({ world, browser } = setup));
  beforeEach(async () => {
    [shop, schema] = [await world.aProject(), await world.aSchema({})];
    [ada, bob] = [await world.aMember(shop, 'admin'), await world.aMember(shop, 'admin')];
    production = (
      await world.asAdmin('post', `/v1/projects/${shop.id}/environments`).send({ name: 'prod-eu' }).expect(201)
    ).body;
    await world.aConfig(shop, schema, 'checkout', { timeout: 30 });
    await world.asAdmin('post', `/v1/projects/${production.id}/promotions`).send({}).expect(200);
    user = await ConsoleUser.with(browser, world.url, { width: 1400, timezoneId: timeZone });
  });
  afterEach(async () => {
    expect(user.browserErrors).toEqual([]);
    await user.close();
  });

  it('finds and undoes what changed in any production around a time, in five clicks', async () => {
    const { page } = user;
    await protect();
    const { updatedAt } = await update(production, 1, 1, { emergency: '<b>Queue</b> is full' });
    await update(shop, 99, 1);
    const clockTime = new Date(updatedAt).toLocaleTimeString('en-GB', { timeZone });
    await user.signIn(bob);
    const clicks = await countClicks(page, async () => {
      await page
        .getByRole('navigation')
        .getByRole('link', { name: /activity/i })
        .click();
      await row('30 → 99').waitFor();
      await page.getByRole('button', { name: 'Any production' }).click();
      await row('30 → 99').waitFor({ state: 'detached' });
      await page.getByLabel('Around a time').click();
      await page.keyboard.type(clockTime.slice(0, 5));
      await page.waitForURL(({ searchParams }) => searchParams.get('around') === `${updatedAt.slice(0, 16)}:00.000Z`);
      await page.reload();
      await page.getByText('Asia/Tokyo (UTC+09:00)').first().waitFor();
      for (const text of [clockTime, ada.email, 'Emergency <b>Queue</b> is full'])
        await row('30 → 1').getByText(text).waitFor();
      expect(await user.a11yViolations()).toEqual([]);
      await row('30 → 1').getByRole('button', { name: 'Undo' }).click();
      await dialog().getByRole('button', { name: 'Undo', exact: true }).click();
      await page.getByText('Undid “checkout”.').waitFor();
    });
    expect([clicks, await liveTimeout()]).toEqual([5, 30]);
    await page.getByLabel('Day', { exact: true }).fill('2020-01-01');
    await page.getByText('No matching activity').waitFor();
  });

  it('warns that undoing an earlier promotion creates overrides', async () => {
    for (const [index, content] of [{ timeout: 5 }, { timeout: 5, retries: 2 }].entries()) {
      await world
        .as(ada, 'put', pathOf(shop))
        .send({ content, expectedVersion: index + 1 })
        .expect(200);
      await world.asAdmin('post', `/v1/projects/${production.id}/promotions`).send({}).expect(200);
    }
    await user.signIn(bob, `/projects/${shop.id}/activity?where=${production.id}&last=day`);
    await row('30 → 5').getByRole('button', { name: 'Undo' }).click();
    await dialog().getByText('The restored values become overrides').waitFor();
    await dialog().getByRole('button', { name: 'Undo', exact: true }).click();
    await user.page.getByText(/^Undid /).waitFor();
    const { body } = await world.asAdmin('get', `${pathOf(production)}/overrides`).expect(200);
    expect(body).toMatchObject([{ pointer: '/timeout' }]);
  });

  it('rolls back to a change with approval, and names the approver even after their deletion', async () => {
    const { page } = user;
    for (const version of [1, 2, 3]) await update(production, version, version);
    await protect();
    await user.signIn(bob, `/projects/${shop.id}/activity?where=${production.id}&last=day`);
    await rollBackTo('30 → 1');
    await dialog().getByText('timeout 3 → 1').waitFor();
    const opened = page.waitForResponse(
      (response) => response.url().endsWith('/v1/requests') && response.status() === 201,
    );
    await dialog().getByRole('button', { name: 'Request approval' }).click();
    const { id, hash } = await (await opened).json();
    expect(await liveTimeout()).toBe(3);
    await world.as(ada, 'post', `/v1/requests/${id}/approve`).send({ hash }).expect(200);
    await eventually('the rollback is published', async () => (await liveTimeout()) === 1);
    await world.asAdmin('delete', `/v1/users/${ada.userId}`).expect(204);

    const name = `${ada.email.split('@')[0]} (deleted)`;
    await user.open('/activity?environment=prod-eu&key=checkout');
    await row(`approved by ${name}`).getByRole('link', { name: 'Change request' }).click();
    await page.getByRole('heading', { level: 1, name: /Roll back to/ }).waitFor();
    await page.getByText(name).first().waitFor();
    for (const path of ['configs/checkout?tab=history', 'audit']) {
      await user.open(`/projects/${production.id}/${path}`);
      await page.getByText(name).first().waitFor();
    }
  });

  it('rolls back more configs than fit in a changeset, and reports an erased version', async () => {
    await update(production, 1, 1, { note: 'Leaked' });
    await update(production, 2, 2, { note: 'Known good' });
    await world
      .asAdmin('post', `${pathOf(production)}/erasures`)
      .send({ versions: [2] })
      .expect(200);
    const creation = { projectId: production.id, operation: 'create', schemaId: schema.id, content: 1 };
    for (const title of ['a', 'b']) {
      const items = Array.from({ length: 101 }, (_, n) => ({ ...creation, key: `${title}-${n}` }));
      await world.asAdmin('post', '/v1/changesets').send({ title, items }).expect(201);
    }
    await user.signIn(bob, '/activity');
    await rollBackTo('Leaked');
    await dialog().getByText('The content of checkout from that time was pruned or erased').waitFor();
    expect(user.browserErrors.splice(0)).toEqual([expect.stringContaining('410')]);
    await user.page.keyboard.press('Escape');
    await rollBackTo('Known good');
    await dialog().getByRole('button', { name: 'Roll back 202' }).click();
    await user.page.getByText(/^Rolled back 202 configs/).waitFor();
    const { body } = await world.asAdmin('get', `/v1/projects/${production.id}/configs`).expect(200);
    expect(body.items).toMatchObject([{ key: 'checkout', version: 3 }]);
  });
});
