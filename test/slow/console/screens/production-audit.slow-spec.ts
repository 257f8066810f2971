import type { ConsoleUser } from '../../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../../support/console/console-suite';
import { unique } from '../../../support/node/world';
import type { TestProject, World } from '../../../support/node/world';

describeConsole('production in the console', () => {
  let world: World;
  let user: ConsoleUser;
  let base: TestProject;
  let production: TestProject;

  setUpConsole((setup) => ({ world, user } = setup));
  beforeEach(async () => {
    base = await world.aProject();
    const creation = world.asAdmin('post', `/v1/projects/${base.id}/environments`).send({ name: 'production' });
    production = (await creation.expect(201)).body;
  });

  it("filters the system audit log, and names a promotion's configs", async () => {
    const { page } = user;
    const key = unique('limits');
    await world.aConfig(base, await world.aSchema(), key);
    await world.asAdmin('post', `/v1/projects/${production.id}/promotions`).send({}).expect(200);
    await user.navigate(`/audit?project=${base.id}`);
    await page.getByText(`Create config ${key}`).waitFor();
    await page.getByRole('button', { name: 'Any production' }).click();
    await page.getByText(`Create config ${key}`).waitFor({ state: 'detached' });
    await page.getByText(key, { exact: true }).waitFor();
    await page.getByText('Create environment production').waitFor();
  });

  it('names a deleted user once in each action', async () => {
    const { page } = user;
    const { userId, email } = await world.aMember(production, 'editor');
    await world.asAdmin('delete', `/v1/users/${userId}`).expect(204);
    await user.navigate('/audit');
    for (const action of ['Delete user', 'Grant the role editor to user'])
      await page.getByText(`${action} ${email} (deleted)`, { exact: true }).waitFor();
  });

  it('keeps its stricter protection when the base project is protected with all environments', async () => {
    const { page } = user;
    const path = `/v1/projects/${production.id}/protection`;
    await world.asAdmin('put', path).send({ approvals: 3 }).expect(200);
    await user.navigate(`/projects/${base.id}/protection`);
    await page.getByLabel('Required approvals').first().click();
    await page.getByRole('option', { name: '1 approval' }).click();
    await page.getByLabel('Base and all environments').first().check();
    await page.getByRole('button', { name: 'Save' }).first().click();
    await page.getByText(/Saved only in base.*production.*stricter than requested/).waitFor();
    expect((await world.asAdmin('get', path)).body.approvals).toBe(3);
  });
});
