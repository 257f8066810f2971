import type { Browser } from 'playwright-core';
import { ConsoleUser, field } from '../../../support/console/console-page';
import { describeConsole, setUpBrowser } from '../../../support/console/console-suite';
import { eventually } from '../../../support/common/eventually';
import type { TestProject, World } from '../../../support/node/world';

const key = 'checkout';
describeConsole('a change request in the console', () => {
  let world: World;
  let browser: Browser;
  let project: TestProject;
  const users: ConsoleUser[] = [];

  setUpBrowser((setup) => ({ world, browser } = setup));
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

    const reviewer = await anEditor(`/projects/${project.id}/requests`, 390);
    const phone = reviewer.page;
    await phone.getByRole('heading', { name: 'Needs your attention' }).waitFor();
    await eventually(async () => (await phone.title()).startsWith('(1) '));
    await phone.getByRole('link', { name: `${key}: port` }).click();
    await phone.getByText('port 8080 → 8081').waitFor();
    await phone.getByRole('button', { name: 'Reject' }).click();
    await phone.getByRole('dialog').getByLabel('Reason', { exact: true }).fill('It is taken.');
    await phone.getByRole('dialog').getByRole('button', { name: 'Reject' }).click();
    await phone.getByText('Rejected: It is taken.').waitFor();

    await page.getByText('Rejected: It is taken.').waitFor();
    await page.getByText(/^Requested by you, rejected by user/).waitFor();
    await page.getByRole('button', { name: 'Edit' }).click();
    // An abandoned edit does not come back.
    await field(page, 'host').fill('abandoned');
    await page.getByRole('button', { name: 'Back', exact: true }).click();
    await page.getByRole('button', { name: 'Edit' }).click();
    expect(await field(page, 'host').inputValue()).toBe('a');
    await field(page, 'port').fill('8082');
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByText('Saved. The change request needs to be approved again.').waitFor();

    // A reviewer who saw the earlier content has to review the edit first.
    await phone.getByRole('button', { name: 'I have reviewed it' }).click();
    await phone.getByText('port 8080 → 8082').waitFor();
    await phone.getByRole('button', { name: 'Approve and publish' }).click();
    await phone.getByText('Change request approved and published').waitFor();

    expect(await currentPort()).toBe(8082);
    await page.getByRole('button', { name: 'Undo' }).click();
    await page.getByRole('dialog').getByText('port 8082 → 8080').waitFor();
    await page.getByRole('dialog').getByRole('button', { name: 'Undo', disabled: false }).click();
    await page.getByText(`Undid “${key}: port”`).waitFor();
    expect(await currentPort()).toBe(8080);
    expect([...author.browserErrors, ...reviewer.browserErrors]).toEqual([]);
  });
});
