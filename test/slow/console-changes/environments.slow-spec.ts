import type { ConsoleUser } from '../../support/console-page';
import { describeConsole, setUpConsole } from '../../support/console-suite';
import type { TestProject, World } from '../../support/world';
import { unique } from '../../support/world';

describeConsole('environments in the console', () => {
  let world: World;
  let user: ConsoleUser;
  let project: TestProject;

  const post = async (path: string, body: object): Promise<{ readonly id: string }> =>
    (await world.asAdmin('post', path).send(body).expect(201)).body as { id: string };

  setUpConsole((setup) => ({ world, user } = setup));
  beforeEach(async () => {
    user.browserErrors.length = 0;
    project = await world.aProject();
  });

  it('promotes selected configs or a single one, and shows schema changes', async () => {
    const { page } = user;
    const [plain, strict] = [await world.aSchema(true, unique('plain')), await world.aSchema(true, unique('strict'))];
    const keys = ['cart', 'checkout', 'search'];
    for (const key of keys) await world.aConfig(project, plain, key, { port: 1 });
    const { id: staging } = await post(`/v1/projects/${project.id}/environments`, { name: 'staging' });
    await world.asAdmin('post', `/v1/projects/${staging}/promotions`).send({}).expect(200);
    for (const key of keys) {
      const change = { content: { port: 1 }, schemaId: strict.id, expectedVersion: 1 };
      await world.asAdmin('put', `/v1/projects/${project.id}/configs/${key}`).send(change).expect(200);
    }
    const promotedKeys = async (): Promise<readonly string[]> => {
      const { body } = await world.asAdmin('get', `/v1/projects/${staging}/configs`).expect(200);
      const { items } = body as { items: readonly { key: string; schemaId: string }[] };
      return items.flatMap(({ key, schemaId }) => (schemaId === strict.id ? key : []));
    };
    await user.open(`/projects/${project.id}/environments`);
    await page.getByRole('button', { name: 'Promote to staging' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText(`schema: ${plain.name} (version 1) → ${strict.name} (version 1)`).nth(2).waitFor();
    await dialog.getByText('Select at least one config').waitFor();
    await dialog.getByRole('checkbox', { name: 'cart' }).check();
    await dialog.getByRole('button', { name: 'Promote 1 to staging' }).click();
    await page.getByText('cart promoted to staging').waitFor();
    expect(await promotedKeys()).toEqual(['cart']);
    await user.open(`/projects/${project.id}/configs/search`);
    await page.getByRole('button', { name: 'Promote', exact: true }).click();
    await dialog.getByRole('button', { name: 'Promote to staging' }).click();
    await page.getByText('search promoted to staging').waitFor();
    expect(await promotedKeys()).toEqual(['cart', 'search']);

    // Only the configs that were previewed are promoted.
    await user.open(`/projects/${project.id}/environments`);
    await page.getByRole('button', { name: 'Promote to staging' }).click();
    await dialog.getByRole('checkbox', { name: 'checkout' }).check();
    await world.aConfig(project, strict, 'late');
    const change = { content: { port: 2 }, expectedVersion: 2 };
    await world.asAdmin('put', `/v1/projects/${project.id}/configs/checkout`).send(change).expect(200);
    await dialog.getByRole('button', { name: 'Promote 1 to staging' }).click();
    await dialog.getByText('changed after you opened this preview').waitFor();
    await dialog.getByRole('listitem').filter({ hasText: 'port new: 8080' }).waitFor();
    expect(await promotedKeys()).toEqual(['cart', 'search']);
    expect(await dialog.getByRole('checkbox', { name: 'late' }).isChecked()).toBe(false);
    await dialog.getByRole('button', { name: 'Promote 1 to staging' }).click();
    await page.getByText('checkout promoted to staging').waitFor();
    expect(await promotedKeys()).toEqual(keys);
  });
});
