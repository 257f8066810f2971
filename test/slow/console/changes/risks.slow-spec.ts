import type { JsonValue } from '@config-guardian/values';
import type { Page } from 'playwright-core';
import { connect } from '../../../../libs/client/src';
import { initialContent, MistakeScene } from '../../../support/changes/mistakes';
import { eventually } from '../../../support/common/eventually';
import { ConsoleUser, field, sharedBrowser } from '../../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../../support/console/console-suite';
import type { World } from '../../../support/node/world';

describeConsole('risky writes in the console', () => {
  let world: World;
  let user: ConsoleUser;
  let page: Page;
  let scene: MistakeScene;

  setUpConsole((setup) => ({ world, user, page } = setup));
  beforeEach(async () => {
    scene = await MistakeScene.create(world, await world.aSchema(true));
  });

  const open = (path: string) => user.navigate(`/projects/${scene.project.id}${path}`);
  const press = (name: string | RegExp) =>
    page.getByRole('button', { name, exact: true, disabled: false }).last().click();
  const question = () => page.getByRole('dialog', { name: /^Accept th/ });
  const contentOf = async (key = 'app', path = scene.path) =>
    (await scene.send('get', `${path}/configs/${key}`)).content;
  const untilContentIs = (content: JsonValue, key?: string, path?: string) =>
    eventually('the write', async () => JSON.stringify(await contentOf(key, path)) === JSON.stringify(content));
  const put = async (content: JsonValue, accept: string) =>
    scene.send('put', `${scene.path}/configs/app?accept=${accept}`, {
      content,
      expectedVersion: await scene.version(),
    });

  async function accept(message: string): Promise<void> {
    await question().getByText(message).waitFor();
    await press(/^Accept risk/);
  }

  async function enterJson(content: JsonValue): Promise<void> {
    await page.getByRole('tab', { name: 'JSON' }).click();
    await page.getByRole('textbox', { name: 'as JSON' }).click();
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.insertText(JSON.stringify(content));
  }

  async function review(content: JsonValue): Promise<void> {
    await open('/configs/app');
    await enterJson(content);
    await press(/^Review/);
    await page.getByRole('status', { name: 'This change is risky' }).waitFor();
  }

  async function makeSecret(): Promise<void> {
    await press('Make it a secret');
    await page.getByRole('dialog', { name: 'Move to secret' }).getByRole('button', { name: 'Move to secret' }).click();
    await page.getByRole('status', { name: 'This change is risky' }).waitFor({ state: 'detached' });
  }

  async function previewImport(content: JsonValue): Promise<void> {
    await open('/configs');
    await press('More actions');
    await page.getByRole('menuitem', { name: /^Import/ }).click();
    const buffer = Buffer.from(JSON.stringify(content));
    await page.getByLabel('Choose files').setInputFiles({ name: 'app.json', mimeType: 'text/plain', buffer });
    await page.getByLabel('Replace configs that already exist').check();
    await press('Preview');
    await page.getByRole('status', { name: 'This change is risky' }).waitFor();
  }

  it('publishes from the editor only once the risk is accepted, and Escape returns to the review', async () => {
    await review({});
    await field(page, 'Reason').fill('Clean up');
    await press('Publish');
    await question().getByText('This change empties app.').waitFor();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    await page.keyboard.press('Escape');
    await question().waitFor({ state: 'detached' });
    expect([await field(page, 'Reason').inputValue(), await scene.version()]).toEqual(['Clean up', 1]);
    await page.getByRole('button', { name: 'Publish', exact: true, disabled: false }).waitFor();
    await page.keyboard.press('ControlOrMeta+Enter');
    await accept('This change empties app.');
    await untilContentIs({});
  });

  it('masks a plain password in the review, and makes it a secret from the question', async () => {
    await review({ ...initialContent, smtp: { password: 'hunter2-typed' } });
    expect(await page.getByRole('dialog').textContent()).not.toContain('hunter2-typed');
    await press('Publish');
    await question().waitFor();
    await makeSecret();
    await press('Publish');
    await untilContentIs({ ...initialContent, smtp: { password: { $secret: 'smtp-password' } } });
  });

  it('asks about drafts', async () => {
    await review({});
    await open('/configs');
    await press(/^Review draft/);
    await page.getByRole('status', { name: 'This change is risky' }).waitFor();
    await press('Publish draft');
    await accept('This change empties app.');
    await untilContentIs({});
  });

  it('asks about a new config, for the risk that remains after its password has become a secret', async () => {
    await open('/new-config');
    await field(page, 'Key').fill('mail');
    await press('Continue without a schema');
    await enterJson({ password: 'hunter2-typed', host: '{cipher}typed' });
    await press('Make it a secret');
    await page.getByRole('dialog').getByRole('button', { name: 'Move to secret' }).click();
    await page.getByText('mail#/password').waitFor({ state: 'detached' });
    await page.getByText('mail#/host').waitFor();
    await press('Create config');
    await accept('mail#/host');
    await page.getByText('Version 1 published.').waitFor();
    expect(await contentOf('mail')).toEqual({ password: { $secret: 'mail-password' }, host: '{cipher}typed' });
  });

  it('asks about an import, or imports its password as a secret', async () => {
    await previewImport({ apiToken: 'hunter2-typed' });
    await makeSecret();
    await press('Import');
    await untilContentIs({ apiToken: { $secret: 'app-apiToken' } });

    await previewImport({});
    await press('Import');
    await accept('This change empties app.');
    await untilContentIs({});
  });

  it('asks about a promotion', async () => {
    await put({ host: 'old' }, 'secret-replaced');
    const { id } = await scene.send('post', `${scene.path}/environments`, { name: 'production' });
    await scene.send('post', `/v1/projects/${id}/promotions`, {});
    await put({}, 'config-emptied');
    await open('/configs');
    await press('Promote to production');
    await page.getByRole('checkbox', { name: 'Whole config' }).check();
    await page.getByRole('status', { name: 'This change is risky' }).waitFor();
    await press('Promote to production');
    await accept('This change empties app.');
    await untilContentIs({}, 'app', `/v1/projects/${id}`);
  });

  it('asks the author of a change request, and the user who publishes it by hand', async () => {
    await scene.send('put', `${scene.path}/protection`, { approvals: 1 });
    await review({});
    await page.getByRole('checkbox', { name: 'Publish as soon as it is approved' }).uncheck();
    await press('Request approval');
    await accept('This change empties app.');
    await page.getByRole('link', { name: 'View change request' }).waitFor();
    const [{ id }] = (await scene.send('get', `/v1/requests?projectId=${scene.project.id}`)).items;
    const { hash } = await scene.send('get', `/v1/requests/${id}`);
    const reviewer = await world.aMember(scene.project, 'admin');
    await world.as(reviewer, 'post', `/v1/requests/${id}/approve`).send({ hash }).expect(200);
    await user.open(`/projects/${scene.project.id}/requests/${id}`);
    await press('Publish');
    await accept('This change empties app.');
    await untilContentIs({});
  });

  it('asks before it locks out the reader of an API key', async () => {
    const namedKey = await world.anApiKey(scene.project, 'orders');
    for (const apiKey of [scene.project.apiKey, namedKey])
      await world.http('get', '/v1/read').set('X-API-Key', apiKey).expect(200);
    await open('/api-key');
    await press(/^Revoke/);
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Revoke/ })
      .click();
    await accept('within the last hour');
    await press('Rotate key');
    await page.getByRole('radio', { name: /^Immediately/ }).check();
    await press('Rotate');
    await question().waitFor();
    await accept('within the last hour');
    await page.getByRole('dialog', { name: 'Your new API key' }).waitFor();
    await world.http('get', '/v1/read').set('X-API-Key', namedKey).expect(401);
  });

  it("does not delay an editor's rollback, or the restore of a deleted config", async () => {
    const withPlainPassword = { ...initialContent, password: 'typed' };
    await put(withPlainPassword, 'secret-replaced,plain-password');
    await put(initialContent, 'secret-replaced');
    const editor = await ConsoleUser.with(await sharedBrowser(), world.url);
    await editor.signIn(
      await world.aMember(scene.project, 'editor'),
      `/projects/${scene.project.id}/configs/app?tab=history`,
    );
    await editor.page.getByRole('button', { name: 'Roll back to version 2' }).click();
    await editor.page.getByRole('status', { name: 'This change is risky' }).waitFor();
    await editor.page.getByRole('button', { name: 'Roll back', exact: true }).click();
    await editor.page.getByText('Version 4 published').waitFor();
    await editor.close();

    await scene.send('delete', `${scene.path}/configs/app`);
    await open('/configs/app');
    await press('Restore version 4');
    await page.getByText('Version 6 by').waitFor();
    expect(await contentOf()).toEqual(withPlainPassword);
  });

  it('asks before it deletes a config or a project that an instance follows', async () => {
    const service = await connect({ urls: world.url, apiKey: scene.project.apiKey, app: 'shop', keys: ['app'] });
    try {
      await open('/configs/app');
      await press('Delete');
      await page.getByRole('dialog').getByText('It is followed by 1 running instance of shop').waitFor();
      await press('Delete');
      await accept('It is followed by 1 running instance of shop');
      await page.getByText('Deleted app.').waitFor();

      await open('/settings/delete');
      await press('Delete project');
      await press('Delete');
      await accept('with all its configs');
      await page.getByText(`Deleted ${scene.project.name}.`).waitFor();
    } finally {
      await service.close();
    }
  });
});
