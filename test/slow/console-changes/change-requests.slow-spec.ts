import type { Browser, Page } from 'playwright-core';
import { countClicks } from '../../support/console-clicks';
import { ConsoleUser, field } from '../../support/console-page';
import { describeConsole, setUpConsole } from '../../support/console-suite';
import type { TestProject, World } from '../../support/world';

const key = 'checkout';
/** The page polls every 15 seconds. Skip ahead to the next poll. */
const advanceToNextPoll = (page: Page): Promise<void> => page.clock.fastForward(15_000);

describeConsole('a change request in the console', () => {
  let world: World;
  let browser: Browser;
  let project: TestProject;
  const users: ConsoleUser[] = [];

  setUpConsole((setup) => ({ world, browser } = setup));
  beforeEach(async () => {
    project = await world.aProject();
    const jsonSchema = { type: 'object', properties: { port: { type: 'integer' }, host: { type: 'string' } } };
    await world.aConfig(project, await world.aSchema(jsonSchema), key, { port: 8080, host: 'a' });
    await world.asAdmin('put', `/v1/projects/${project.id}/protection`).send({ approvals: 1 }).expect(200);
  });
  afterEach(async () => {
    for (const user of users.splice(0)) await user.close();
  });

  const configPath = () => `/projects/${project.id}/configs/${key}`;
  const currentPort = async () => (await world.asAdmin('get', `/v1${configPath()}`).expect(200)).body.content.port;
  const anEditor = async (path: string, width = 1280): Promise<ConsoleUser> => {
    const user = await ConsoleUser.with(browser, world.url, { width });
    users.push(user);
    await user.page.clock.install();
    await user.signIn(await world.aMember(project, 'editor'), path);
    return user;
  };

  it('is opened, rejected, edited, approved on a phone, published and undone', async () => {
    const author = await anEditor(configPath());
    const { page } = author;
    await field(page, 'port').fill('8081');
    await page.getByRole('button', { name: 'Review' }).click();
    await page.getByLabel('Reason', { exact: true }).fill('More room.');
    const requestApproval = page.getByRole('button', { name: 'Request approval' });
    await requestApproval.waitFor();
    expect(await page.getByRole('button', { name: /^(Publish|Emergency)/ }).count()).toBe(0);
    expect(await author.a11yViolationsOnAllDevices()).toEqual([]);
    await requestApproval.click();
    await page.getByText('Your change request is waiting for 1 approval').waitFor();
    await page.getByRole('link', { name: 'View change request' }).click();
    await page.getByText('One more approval is needed').waitFor();
    expect(await author.a11yViolationsOnAllDevices()).toEqual([]);

    const reviewer = await anEditor(`/projects/${project.id}/requests`, 390);
    const phone = reviewer.page;
    await phone.getByRole('heading', { name: 'Needs your attention' }).waitFor();
    await phone.getByRole('link', { name: `${key}: port` }).click();
    await phone.getByText('port 8080 → 8081').waitFor();
    await phone.getByRole('button', { name: 'Reject' }).click();
    await phone.getByRole('dialog').getByLabel('Reason', { exact: true }).fill('It is taken.');
    await phone.getByRole('dialog').getByRole('button', { name: 'Reject' }).click();
    await phone.getByText('Rejected: It is taken.').waitFor();

    await advanceToNextPoll(page);
    await page.getByText('Rejected: It is taken.').waitFor();
    await page.getByText(/^Requested by you, rejected by user/).waitFor();
    await page.getByRole('button', { name: 'Edit' }).click();
    await field(page, 'port').fill('8082');
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByText('Saved. The change request needs to be approved again.').waitFor();

    // A reviewer who saw the earlier content has to review the edit first.
    await advanceToNextPoll(phone);
    await phone.getByRole('button', { name: 'I have reviewed it' }).click();
    await phone.getByText('port 8080 → 8082').waitFor();
    expect(await reviewer.a11yViolationsOnAllDevices()).toEqual([]);
    await phone.getByRole('button', { name: 'Approve and publish' }).click();
    await phone.getByText('Change request approved and published').waitFor();

    await advanceToNextPoll(page);
    expect(await currentPort()).toBe(8082);
    await page.getByRole('button', { name: 'Undo' }).click();
    await page.getByRole('dialog').getByText('port 8082 → 8080').waitFor();
    await page.getByRole('dialog').getByRole('button', { name: 'Undo', disabled: false }).click();
    await page.getByText(`Undid “${key}: port”`).waitFor();
    expect(await currentPort()).toBe(8080);
    expect([...author.browserErrors, ...reviewer.browserErrors]).toEqual([]);
  });

  it('fits 149 equal changes and an exception on one screen, is discussed, and is approved on a phone in two clicks', async () => {
    const [base, schema] = [await world.aProject(), await world.aSchema()];
    const [author, reviewer] = [await world.aMember(base, 'editor'), await world.aMember(base, 'editor')];
    const { id: projectId } = (
      await world.asAdmin('post', `/v1/projects/${base.id}/environments`).send({ name: 'production' }).expect(201)
    ).body;
    const names = Array.from({ length: 150 }, (_, n) => ({ projectId, key: `part-${n}` }));
    const creations = names.map((name) => ({
      ...name,
      operation: 'create',
      schemaId: schema.id,
      content: { port: 1 },
    }));
    await world.asAdmin('post', '/v1/changesets').send({ title: 'Add parts', items: creations });
    await world.asAdmin('put', `/v1/projects/${projectId}/protection`).send({ approvals: 1 }).expect(200);
    const items = names.map((name, n) => ({
      ...name,
      operation: 'update',
      expectedVersion: 1,
      content: { port: n === 77 ? 22 : 2 },
    }));
    const { id } = (
      await world
        .as(author, 'post', '/v1/requests')
        .send({ title: 'Move the ports', items, publishOnApproval: true })
        .expect(201)
    ).body;

    const user = await ConsoleUser.with(browser, world.url);
    users.push(user);
    const { page } = user;
    await user.signIn(reviewer, `/requests/${id}`);
    await page.getByText('149 configs with the same change').waitFor();
    expect(await page.getByText(/^port 1 → /).allTextContents()).toEqual(['port 1 → 22', 'port 1 → 2']);
    await page.getByText(/^part-77.*Differs from the rest/).waitFor();
    await page.getByText(/^Requires 1 approval from you or/).waitFor();
    expect((await page.getByRole('heading', { name: 'Timeline' }).boundingBox())?.y).toBeLessThan(800);
    await field(page, 'Comment').fill('<b>Why</b> 22?');
    await page.keyboard.press('Control+Enter');
    const timeline = page.getByRole('list', { name: 'Timeline' });
    await timeline.getByText('<b>Why</b> 22?').waitFor();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);

    await page.setViewportSize({ width: 390, height: 844 });
    await user.navigate(`/projects/${base.id}/requests`);
    const clicks = await countClicks(page, async () => {
      await page.getByRole('link', { name: 'Move the ports' }).click();
      await page.getByRole('button', { name: 'Approve and publish' }).click();
      await page.getByText(`Requested by ${author.email}, approved by you`).waitFor();
    });
    expect(clicks).toBe(2);
    await page.getByRole('button', { name: 'Delete comment' }).press('Enter');
    await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
    await timeline.getByText('Deleted comment').waitFor();
    const entries = await timeline.getByRole('listitem').allTextContents();
    expect(entries.map((text) => text.split(' by ')[0])).toEqual([
      'Opened',
      'Deleted comment',
      'Approved',
      'Published',
    ]);
    expect(user.browserErrors).toEqual([]);
  });

  it('sends its author to the editor when another user changed the same value', async () => {
    const author = await anEditor(configPath());
    const { page } = author;
    await field(page, 'port').fill('8081');
    await page.getByRole('button', { name: 'Review' }).click();
    await page.getByRole('button', { name: 'Request approval' }).click();
    await page.getByRole('link', { name: 'View change request' }).click();
    await page.getByText('One more approval is needed').waitFor();
    const emergencyChange = { content: { port: 9000, host: 'b' }, expectedVersion: 1, emergency: 'Checkout is down.' };
    await world.asAdmin('put', `/v1${configPath()}`).send(emergencyChange).expect(200);

    const emergency = page.getByRole('status').filter({ hasText: 'Emergency change' });
    await advanceToNextPoll(page);
    await emergency.getByText('Checkout is down.').waitFor();
    await page.getByRole('button', { name: 'Update to latest' }).click();
    await page.getByText('Version 2 was published').waitFor();
    await page.getByRole('button', { name: 'Merge', exact: true }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('radio', { name: /^Yours: 8081/ }).check();
    await dialog.getByRole('button', { name: 'Merge', exact: true }).click();
    await page.getByRole('button', { name: 'Save', disabled: false }).click();
    await page.getByText('port 9000 → 8081').waitFor();
    expect(await page.getByRole('listitem').filter({ hasText: 'host' }).count()).toBe(0);

    await emergency.getByRole('button', { name: 'Acknowledge' }).click();
    await emergency.waitFor({ state: 'detached' });
    expect(author.browserErrors).toEqual([]);
  });
});
