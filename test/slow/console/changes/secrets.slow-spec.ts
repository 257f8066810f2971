import type { Page } from 'playwright-core';
import { replace, ValueChanges } from '../../../support/changes/value-changes';
import { type ConsoleUser, field, publish } from '../../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../../support/console/console-suite';
import { type TestProject, unique, type World } from '../../../support/node/world';

/** Everything that the browser stores for the console, as one string. */
const browserStorage = (page: Page): Promise<string> =>
  page.evaluate<string>(`(async () => {
    const all = [JSON.stringify({ ...localStorage }), JSON.stringify({ ...sessionStorage }), document.cookie, location.href];
    for (const { name } of await indexedDB.databases()) {
      const opened = await new Promise((resolve, reject) => {
        const request = indexedDB.open(name);
        request.onsuccess = () => resolve(request.result);
        request.onerror = () => reject(request.error);
      });
      for (const store of opened.objectStoreNames)
        all.push(await new Promise((resolve, reject) => {
          const request = opened.transaction(store).objectStore(store).getAll();
          request.onsuccess = () => resolve(JSON.stringify(request.result));
          request.onerror = () => reject(request.error);
        }));
      opened.close();
    }
    for (const name of await caches.keys())
      for (const request of await (await caches.open(name)).keys())
        all.push(await (await caches.match(request)).text());
    return all.join('\\n');
  })()`);

describeConsole('secrets in the console', () => {
  let world: World;
  let user: ConsoleUser;
  let project: TestProject;

  setUpConsole((setup) => ({ world, user } = setup));
  beforeEach(async () => {
    user.browserErrors.length = 0;
    project = await world.aProject();
  });

  const readAsService = async (key: string, { apiKey } = project): Promise<unknown> =>
    (await world.http('get', `/v1/read/${apiKey}/${key}`).expect(200)).body.content;
  const loginSchema = {
    type: 'object',
    properties: { password: { type: 'string', format: 'password', minLength: 4 } },
  };

  it('warns before a staged rotation that an expiry would halt it', async () => {
    const { page } = user;
    await world.asAdmin('put', `/v1/projects/${project.id}/secrets/db`).send({ value: 'old' }).expect(200);
    const menu = new ValueChanges(world, project);
    await menu.create({ password: { $secret: 'db' }, discount: 0 }, (await world.aSchema({})).id);
    await menu.open([replace('/discount', 20)], { title: 'Sale', until: new Date(Date.now() + 1_200_000) });

    await user.open(`/projects/${project.id}/secrets`);
    await page.getByRole('button', { name: 'Rotate: db' }).click();
    await page.getByLabel('Value', { exact: true }).fill('new');
    await page.getByRole('button', { name: 'Roll out in stages' }).click();
    expect(await page.getByText('"Sale" expires at').textContent()).toContain('halts this rollout');
  });

  it('protects secrets, rotates one through a listed approver, and undoes that in an emergency', async () => {
    const { page } = user;
    const approver = await world.aMember(project, 'editor');
    await world.asAdmin('put', `/v1/projects/${project.id}/secrets/db`).send({ value: 'old' }).expect(200);
    await world.aConfig(project, await world.aSchema({}), 'login', { $secret: 'db' });
    await user.open(`/projects/${project.id}/protection`);
    await page.getByRole('combobox', { name: 'Required approvals' }).click();
    await page.getByRole('option', { name: '1 approval' }).click();
    await field(page, 'Approvers').fill(`${approver.email}\ngroup:sre`);
    await field(page, 'Undo window (hours)').fill('0');
    await page.getByRole('button', { name: 'Save', exact: true }).first().click();
    await page.getByText('Requires 1 approval from').waitFor();

    await user.open(`/projects/${project.id}/secrets`);
    await page.getByRole('button', { name: 'Rotate: db' }).click();
    await page.getByLabel('Value', { exact: true }).fill('new');
    await page.getByText('Requires 1 approval from').waitFor();
    await page.getByLabel('Value', { exact: true }).press('Enter');
    await page.getByRole('link', { name: 'rotation waiting' }).click();
    await page.getByText('0 connected instances may read it.').waitFor();
    expect(await user.a11yViolations()).toEqual([]);
    expect(await readAsService('login')).toBe('old');
    const [{ id, hash }] = (await world.as(approver, 'get', '/v1/requests').expect(200)).body.items;
    await world.as(approver, 'post', `/v1/requests/${id}/approve`).send({ hash }).expect(200);
    expect(await readAsService('login')).toBe('new');

    await user.open(`/projects/${project.id}/secrets`);
    await page.getByRole('button', { name: 'Undo the rotation of db' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Undo' }).click();
    await field(page, 'Reason for bypassing approval').fill('Login is down.');
    await page.getByRole('button', { name: 'Undo without approval' }).click();
    await page.getByText('Restored the previous value of db.').waitFor();
    expect(await readAsService('login')).toBe('old');
  });

  it('moves a password to a secret, undoes its rotation, and stores it nowhere in the browser', async () => {
    const { page } = user;
    const key = unique('login');
    await world.aConfig(project, await world.aSchema(loginSchema), key, { password: 'hunter2-open' });
    await user.open(`/projects/${project.id}/configs/${key}`);
    await page.getByText('Anyone who can view this config can read this value.').waitFor();
    await page.getByRole('button', { name: 'Move to secret: password' }).click();
    await page.getByLabel('Name', { exact: true }).fill('db');
    await page.getByRole('dialog').getByRole('button', { name: 'Move to secret', exact: true }).click();
    await page.getByRole('combobox', { name: 'password' }).waitFor();

    await page.getByRole('button', { name: 'Review' }).click();
    const review = page.getByRole('dialog', { name: `Publish ${key}` });
    await review.getByText('The old value remains in the history').waitFor();
    await review.getByText('secret "db"').first().waitFor();
    await page.keyboard.press('Escape');
    await publish(page);
    expect(await readAsService(key)).toEqual({ password: 'hunter2-open' });

    await page.getByRole('button', { name: 'Rotate: db' }).click();
    await page.getByLabel('Value', { exact: true }).fill('hunter3-hidden');
    await page.getByRole('button', { name: 'Rotate secret' }).click();
    await page.getByText(`The config ${key} gets a new version with this value.`).waitFor();
    expect(await readAsService(key)).toEqual({ password: 'hunter3-hidden' });
    // The rotation did not change the text being edited.
    await page.getByText('Version 3 by').waitFor();
    expect(await page.getByText('Version 3 was published').count()).toBe(0);
    await page.getByText('No changes').waitFor();

    const storage = await browserStorage(page);
    expect(storage).toContain('{');
    expect(storage).not.toMatch(/hunter/);
    expect(await page.content()).not.toMatch(/hunter/);

    await user.open(`/projects/${project.id}/activity`);
    await page.getByRole('button', { name: 'Undo the rotation of db' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Undo' }).click();
    await page.getByText('Restored the previous value of db.').waitFor();
    expect(await readAsService(key)).toEqual({ password: 'hunter2-open' });
    expect(user.browserErrors).toEqual([]);
  });

  it("shows an environment's missing secrets, and configs whose reference is not resolved", async () => {
    const { page } = user;
    const key = unique('old');
    await world.aConfig(project, await world.aSchema({}), key, { password: { $secret: 'db' } });
    const { body: production } = await world
      .asAdmin('post', `/v1/projects/${project.id}/environments`)
      .send({ name: 'production' })
      .expect(201);
    await user.open(`/projects/${project.id}/secrets`);
    await page.getByRole('main').getByRole('button', { name: 'Add secret' }).click();
    const dialog = page.getByRole('dialog', { name: 'Add secret' });
    await dialog.getByLabel('Name', { exact: true }).fill('db');
    await dialog.getByLabel('Value', { exact: true }).fill('of base');
    await dialog.getByRole('button', { name: 'Add secret' }).click();
    const row = page.getByRole('row').filter({ hasText: 'missing in production' });
    await row.getByRole('button', { name: `Republish ${key}` }).click();
    await row.getByRole('link', { name: key }).waitFor();
    expect(await readAsService(key)).toEqual({ password: 'of base' });

    await page.getByRole('button', { name: 'Environment: base. Switch' }).click();
    await page.getByRole('menuitem', { name: 'production' }).click();
    await page.getByRole('heading', { name: 'Missing in this environment' }).waitFor();
    await page.getByRole('button', { name: 'Create secret: db' }).click();
    await page.getByLabel('Value', { exact: true }).fill('of production');
    await page.getByRole('dialog').getByRole('button', { name: 'Add secret' }).click();
    await page.getByRole('heading', { name: 'Missing in this environment' }).waitFor({ state: 'detached' });
    await world
      .asAdmin('post', `/v1/projects/${production.id}/promotions`)
      .send({ keys: [key] })
      .expect(200);
    expect(await readAsService(key, production as TestProject)).toEqual({ password: 'of production' });
    await page.getByRole('link', { name: key }).click();
    await page.getByRole('combobox', { name: 'password' }).waitFor();
    expect(await field(page, 'password').count()).toBe(0);
    expect(user.browserErrors).toEqual([]);
  });
});
