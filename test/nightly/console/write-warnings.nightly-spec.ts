import type { JsonValue, Warning } from '@config-guardian/values';
import type { Page } from 'playwright-core';
import { inAnHour, initialContent, mistakes, MistakeScene } from '../../support/changes/mistakes';
import { type ConsoleUser, field } from '../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../support/console/console-suite';
import { longStages } from '../../support/safety/rollouts';
import type { World } from '../../support/node/world';

describeConsole("the server's warnings in the console", () => {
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
    page.getByRole('button', { name, exact: true, disabled: false }).first().click();
  const withPlainPassword = { ...initialContent, password: 'typed' };

  async function expectOnce(message: string, level: Warning['level'] = 'risk'): Promise<void> {
    const name = level === 'risk' ? 'This change is risky' : 'Hint';
    await page.getByRole('status', { name }).getByText(message).waitFor();
    expect(await page.getByText(message).count()).toBe(1);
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
  }

  it.each(mistakes)('shows $code in the review of a draft', async ({ code, level, content, prepare }) => {
    await prepare?.(scene);
    const dryRun = { title: 'Preview', items: [await scene.update(content)], dryRun: true };
    const { warnings } = await scene.send('post', '/v1/changesets', dryRun);
    await review(content);
    await expectOnce(warnings.find((warning: Warning) => warning.code === code).message, level);
  });

  it('stops a submission that was made before the risks were known', async () => {
    let release: (() => void) | undefined;
    const released = new Promise<void>((resolve) => (release = resolve));
    await page.route('**/v1/changesets', (route) => released.then(() => route.continue()), { times: 1 });
    await review({ ...withPlainPassword, timeuot: 6 });
    await press('Publish');
    release?.();
    await expectOnce('with plain text');
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    expect(await scene.version()).toBe(1);
    await press('Publish');
    await press(/^Accept risk/);
    await page.getByText('Version 2 published').waitFor();
  });

  it('warns about the drafts in the value table', async () => {
    await review({});
    await open('/configs');
    await press(/^Review draft/);
    await expectOnce('This change empties app.');
  });

  it('warns about a new config', async () => {
    await open('/new-config');
    await field(page, 'Key').fill('mail');
    await press('Continue without a schema');
    await enterJson({ password: '{cipher}typed' });
    await expectOnce('mail#/password');
  });

  it('warns about a rollback past a rotation', async () => {
    await scene.request({ ...initialContent, host: 'new' });
    await scene.send('put', `${scene.path}/secrets/db`, { value: 'second' });
    await open('/configs/app?tab=history');
    await press('Roll back to version 1');
    await expectOnce('has changed since');
  });

  it('warns about an undo, with and without a dialog', async () => {
    await scene.request(withPlainPassword);
    await review(initialContent);
    await press('Publish');
    await press('Undo version 3');
    await expectOnce('with plain text');
    await page.getByRole('alert').getByRole('button', { name: 'Dismiss' }).click();
    expect(await scene.version()).toBe(4);
    await scene.request(initialContent);
    await open('/activity');
    await press(/^Undo /);
    await expectOnce('with plain text');
    expect(await scene.version()).toBe(5);
  });

  it('warns that replaced text returns', async () => {
    const host = scene.project.id;
    await scene.request({ host, backup: host });
    await scene.request({ host: 'other', backup: host }, { until: inAnHour() });
    await user.navigate(`/search?q=${host}`);
    await press(/^Replace/);
    await field(page, 'Replace with').fill('new');
    await press('Preview changes');
    await expectOnce('The replaced text returns to app');
  });

  it('warns about an import', async () => {
    await open('/configs');
    await press('More actions');
    await page.getByRole('menuitem', { name: /^Import/ }).click();
    const buffer = Buffer.from(JSON.stringify(withPlainPassword));
    await page.getByLabel('Choose files').setInputFiles({ name: 'app.json', mimeType: 'text/plain', buffer });
    await page.getByLabel('Replace configs that already exist').check();
    await press('Preview');
    await expectOnce('with plain text');
  });

  it('warns about a promotion, and shows a reviewer which environment is at risk', async () => {
    await scene.request({ host: 'old' });
    const { id } = await scene.send('post', `${scene.path}/environments`, { name: 'production' });
    await scene.send('post', `/v1/projects/${id}/promotions`, {});
    await scene.request({});
    await open('/configs');
    await press('Promote to production');
    await page.getByRole('checkbox', { name: 'Whole config' }).check();
    await expectOnce('This change empties app.');

    await scene.send('put', `/v1/projects/${id}/protection`, { approvals: 1 });
    const item = await scene.update({ host: 'new' });
    const items = [item, { ...item, projectId: id, content: {}, expectedVersion: 1 }];
    await open(
      `/requests/${(await scene.send('post', '/v1/requests?accept=config-emptied', { title: 'Clean up', items })).id}`,
    );
    await page.getByRole('status', { name: 'This change is risky' }).getByText('production').waitFor();
    await expectOnce('This change empties app.');
  });

  it('reports the hint of a rotation that follows a halted one', async () => {
    const rotation = { value: 'typed', stages: longStages };
    await scene.startAndHalt((await scene.send('post', `${scene.path}/secrets/db/rotations`, rotation)).id);
    await open('/secrets');
    await press('Rotate: db');
    await page.getByLabel('Value', { exact: true }).fill('typed');
    await press('Rotate secret');
    await expectOnce('This one has no stages', 'hint');
    await page.getByText('Saved secret db.').waitFor();
    expect(await scene.version()).toBe(2);
  });
});
