import type { Browser } from 'playwright-core';
import { ConsoleUser } from '../../support/console-page';
import { describeConsole, setUpBrowser } from '../../support/console-suite';
import type { Session, TestProject, TestSchema, World } from '../../support/world';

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
  const row = (hasText: string) => user.page.getByRole('row').filter({ hasText });
  const dialog = () => user.page.getByRole('dialog');
  const rollBackTo = (text: string) => row(text).getByRole('button', { name: 'Roll back to here' }).click();

  setUpBrowser((setup) => ({ world, browser } = setup));
  beforeEach(async () => {
    [shop, schema] = [await world.aProject(), await world.aSchema({})];
    [ada, bob] = [await world.aMember(shop, 'admin'), await world.aMember(shop, 'admin')];
    production = (
      await world.asAdmin('post', `/v1/projects/${shop.id}/environments`).send({ name: 'prod-eu' }).expect(201)
    ).body;
    await world.aConfig(shop, schema, 'checkout', { timeout: 30 });
    await world.asAdmin('post', `/v1/projects/${production.id}/promotions`).send({}).expect(200);
    user = await ConsoleUser.with(browser, world.url);
  });
  afterEach(async () => {
    expect(user.browserErrors).toEqual([]);
    await user.close();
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
