import type { Browser, Page } from 'playwright-core';
import { ConsoleUser, field } from '../../support/console/console-page';
import { describeConsole, setUpBrowser } from '../../support/console/console-suite';
import type { Session, TestProject, World } from '../../support/node/world';

describeConsole('a browser session with several tabs', () => {
  let world: World;
  let browser: Browser;
  let visitor: ConsoleUser;
  let project: TestProject;
  let member: Session;
  let path: string;
  let other: Page;
  /** The access token of the other tab. */
  let accessToken: string;

  setUpBrowser((setup) => ({ world, browser } = setup));
  beforeEach(async () => {
    project = await world.aProject();
    const { key } = await world.aConfig(project, await world.aSchema(), undefined, { port: 8080 });
    path = `/projects/${project.id}/configs/${key}`;
    member = await world.aMember(project, 'editor');
    visitor = await ConsoleUser.with(browser, world.url);
    await visitor.signIn(member, path);
    const authorizedRequest = visitor.context.waitForEvent(
      'request',
      (request) => 'authorization' in request.headers(),
    );
    other = await visitor.anotherTab(path);
    accessToken = ((await authorizedRequest).headers()['authorization'] ?? '').replace('Bearer ', '');
    await field(other, 'port').fill('9090');
    await other.getByText('1 change', { exact: true }).waitFor();
  });
  afterEach(() => visitor.close());

  const signOut = async ({ page } = visitor): Promise<void> => {
    await page.getByRole('button', { name: 'Your account' }).click();
    await page.getByRole('menuitem', { name: 'Sign out' }).click();
  };
  const signIn = async (page: Page, { email, password }: Session): Promise<void> => {
    await page.getByLabel('Email').fill(email);
    await page.getByLabel('Password', { exact: true }).fill(password);
    await page.getByRole('button', { name: 'Sign in' }).click();
  };
  const publishWith = async (token: string): Promise<number> => {
    const change = { content: { port: 1 }, expectedVersion: 1 };
    return (await world.as({ accessToken: token }, 'put', `/v1${path}`).send(change)).status;
  };

  it('ends in all tabs immediately, revokes its access tokens, and keeps drafts for the same user', async () => {
    await signOut();
    await other.getByText('You signed out in another tab').waitFor();
    expect(await field(other, 'port').count()).toBe(0);
    expect(await publishWith(accessToken)).toBe(401);
    await signIn(other, member);
    await other.getByText('1 change', { exact: true }).waitFor();
    expect(await field(other, 'port').inputValue()).toBe('9090');
    // That signs in the first tab too.
    await visitor.page.getByRole('button', { name: 'Your account' }).waitFor();
  });

  it('switches every tab when a different user signs in', async () => {
    const next = await world.aMember(project, 'viewer');
    await signOut();
    await signIn(visitor.page, next);
    await other.getByRole('button', { name: 'Your account' }).click();
    await other.getByRole('menu').getByText(next.email).waitFor();
    expect(await other.evaluate(`Object.keys(sessionStorage).filter((name) => name.startsWith('draft ')).length`)).toBe(
      0,
    );
  });
});
