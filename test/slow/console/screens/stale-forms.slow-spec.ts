import type { Page, Request } from 'playwright-core';
import { eventually } from '../../../support/common/eventually';
import { ConsoleUser } from '../../../support/console/console-page';
import { describeConsole, setUpBrowser } from '../../../support/console/console-suite';
import { type OpenForm, Scene, type StaleForm, staleForms } from '../../../support/console/stale-forms';
import { callsOperation, versionedWritesOfConsole } from '../../../support/console/versioned-writes';
import type { Session, TestSchema, World } from '../../../support/node/world';
import { sampleUnlessNightly } from '../../../support/runner/cases';

it('has a stale form for each write of the console that takes a version or a hash', () => {
  const writes = versionedWritesOfConsole();
  expect(writes).toEqual(expect.arrayContaining(['updateConfig', 'deleteSecret', 'approveRequest']));
  expect(writes.filter((id) => !staleForms.some(({ operation }) => operation === id))).toEqual([]);
});

describeConsole('a form whose record changes elsewhere', () => {
  let world: World;
  let user: ConsoleUser;
  let page: Page;
  let colleague: Session;
  let schema: TestSchema;
  const running = new Set<Request>();

  setUpBrowser(async (setup) => {
    ({ world } = setup);
    colleague = await world.aUser();
    await world.asAdmin('patch', `/v1/users/${colleague.userId}`).send({ isAdmin: true }).expect(200);
    schema = await world.aSchema({ properties: { port: { type: 'integer' }, host: { type: 'string' } } });
    user = await ConsoleUser.with(setup.browser, world.url);
    ({ page } = user);
    page.on('request', (request) => running.add(request));
    // A stream never finishes, so a request counts as ended when its response starts.
    page.on('response', (response) => running.delete(response.request()));
    page.on('requestfailed', (request) => running.delete(request));
    await page.clock.install();
    await user.signIn(world.admin);
  });
  afterEach(async () => {
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    for (const button of (await page.getByRole('button', { name: 'Dismiss' }).all()).toReversed())
      await button.dispatchEvent('click', {}, { timeout: 1_000 }).catch(() => undefined);
  });
  afterAll(async () => {
    await user?.close();
    await world.asAdmin('delete', `/v1/users/${colleague.userId}`).expect(204);
  });

  const settle = () =>
    eventually('the page has no running request', async () => {
      await page.evaluate('new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))');
      return running.size === 0;
    });

  async function openForm({ open }: StaleForm): Promise<{ scene: Scene; form: OpenForm }> {
    const scene = new Scene(world, user, colleague, await world.aProject(), settle);
    await world.aConfig(scene.project, schema, 'app', { port: 1, host: scene.host });
    await scene.setPort(2);
    await scene.call('put', scene.secretPath, { value: 'first' });
    const form = await open(scene);
    await form.submit.click({ trial: true });
    await settle();
    return { scene, form };
  }

  /** The change requests are included, because a stale form must not open one either. */
  const readState = (scene: Scene, { record }: OpenForm) =>
    Promise.all([record, `/requests?projectId=${scene.project.id}`].map((path) => scene.call('get', path)));

  async function expectNotice({ notice = /Changed elsewhere in the meantime/, typed }: OpenForm): Promise<void> {
    await page.getByText(notice).first().waitFor();
    await settle();
    expect(await typed?.input.inputValue()).toBe(typed?.text);
  }

  const sampledForms = sampleUnlessNightly(staleForms, (_form, index) => index % 2 === 0);

  it.each(sampledForms)('$name keeps the change that the screen has refetched, and says so', async (staleForm) => {
    const { scene, form } = await openForm(staleForm);
    await form.changeElsewhere();
    const theirs = await readState(scene, form);

    await Promise.all([page.waitForResponse('**/v1/auth/me'), page.clock.fastForward(15_000)]);
    await settle();
    // The button may be disabled or gone by now.
    await form.submit.evaluateAll((buttons: { click: () => void }[]) => buttons.forEach((button) => button.click()));

    await expectNotice(form);
    expect(await readState(scene, form)).toEqual(theirs);
  });

  const aForm = (name: string): StaleForm => staleForms.find((form) => form.name === name)!;

  it.each([
    ['Rotate a secret', 'Continue with the latest', { items: [{ version: 3 }] }],
    ['Edit a change request', 'Keep my input', { title: 'mine' }],
    ['Change protection', 'Keep my input', { undoHours: 1 }],
  ])('%s is saved after the user has chosen “%s”', async (name, choice, saved) => {
    const { scene, form } = await openForm(aForm(name));
    await form.changeElsewhere();
    await page.clock.fastForward(15_000);
    await scene.button(choice).click();
    await form.submit.click();
    await page.getByText(/^(Saved|Protection updated)/).waitFor();
    expect(await scene.call('get', form.record)).toMatchObject(saved);
  });

  it('sends only the edited settings, so that a change of another one stays', async () => {
    const { scene, form } = await openForm(aForm('Change protection'));
    await scene.call('put', form.record, { approvals: 2, emergency: 'nobody' });
    await form.submit.click();
    await page.getByText('Protection updated.').waitFor();
    expect(await scene.call('get', form.record)).toMatchObject({ approvals: 2, emergency: 'nobody', undoHours: 1 });
  });

  const versionedForms = staleForms.filter(({ operation }) => operation !== undefined);
  const sample = ['editRequest', 'rejectRequest', 'withdrawRequest', 'createRotation', 'deleteSchema'];

  it.each(sampleUnlessNightly(versionedForms, ({ operation = '' }) => sample.includes(operation)))(
    '$name is rejected by the server if the screen has not refetched yet',
    async (staleForm) => {
      const { scene, form } = await openForm(staleForm);
      const { promise: submitted, resolve: releaseReads } = Promise.withResolvers<void>();
      await page.route('**/v1/**', async (route) => {
        if (route.request().method() === 'GET') {
          running.delete(route.request());
          await submitted;
        }
        await route.continue();
      });
      await settle();
      await form.changeElsewhere();
      const theirs = await readState(scene, form);

      const write = page.waitForResponse((response) => callsOperation(response.request(), staleForm.operation));
      await form.submit.click();
      releaseReads();

      expect((await write).status()).toBe(409);
      await expectNotice(form);
      expect(await readState(scene, form)).toEqual(theirs);
    },
  );
});
