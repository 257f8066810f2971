import type { ConsoleUser } from '../../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../../support/console/console-suite';
import { type TestProject, unique, type World } from '../../../support/node/world';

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

  it("lists what the base project's settings change in each environment, and weakens one only on request", async () => {
    const { page } = user;
    const dialog = page.getByRole('dialog');
    const pathOf = ({ id }: { readonly id: string }): string => `/v1/projects/${id}/protection`;
    const { body: qa } = await world.asAdmin('post', `/v1/projects/${base.id}/environments`).send({ name: 'qa' });
    await world.asAdmin('put', pathOf(production)).send({ approvals: 3 }).expect(200);
    const readAll = () =>
      Promise.all([base, qa, production].map(async (each) => (await world.asAdmin('get', pathOf(each))).body));
    async function saveEverywhere(approvals: string, approvers?: string): Promise<void> {
      await user.open(`/projects/${base.id}/protection`);
      await page.getByLabel('Required approvals').first().click();
      await page.getByRole('option', { name: approvals }).click();
      if (approvers) await page.getByLabel('Approvers').fill(approvers);
      await page.getByLabel('Base and all environments').first().check();
      await page.getByRole('button', { name: 'Save' }).first().click();
    }

    await saveEverywhere('1 approval', 'group:sre');
    await dialog.getByText('Required approvals: 3 → 1').waitFor();
    await dialog.getByRole('button', { name: 'Change protection' }).click();
    await page.getByText('Protection updated.').waitFor();
    const copied = { approvals: 1, approvers: ['group:sre'] };
    expect(await readAll()).toMatchObject([copied, copied, { approvals: 3 }]);

    await saveEverywhere('None');
    await dialog.getByRole('checkbox', { name: 'qa' }).check();
    await dialog.getByRole('button', { name: 'Remove protection' }).click();
    await page.getByText('Protection removed.').waitFor();
    expect(await readAll()).toMatchObject([{ approvals: 0 }, { approvals: 0 }, { approvals: 3 }]);

    await user.navigate(`/projects/${base.id}/settings/delete`);
    await page.getByRole('button', { name: 'Delete project' }).click();
    await dialog.getByText('production is protected. A system administrator must remove the protection').waitFor();
    expect(await dialog.getByRole('textbox').count()).toBe(0);
    await page.keyboard.press('Escape');
  });
});
