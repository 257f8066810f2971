import type { Browser } from 'playwright-core';
import { ConsoleUser } from '../../../support/console/console-page';
import { describeConsole, setUpBrowser } from '../../../support/console/console-suite';
import { createForms } from '../../../support/console/random-walk/forms';
import { Walk } from '../../../support/console/random-walk/walk';
import { Walker } from '../../../support/console/random-walk/walker';
import type { World } from '../../../support/node/world';
import { cases, isNightly } from '../../../support/runner/cases';

const firstSeed = Number(process.env['WALK_SEED'] ?? (isNightly ? Date.now() % 1_000_000 : 1));
const seeds = Array.from({ length: cases(1) }, (_, index) => firstSeed + index);
const stepsPerForm = isNightly ? 7 : 4;

describeConsole('a random walk of two users through the forms of the console', () => {
  let world: World;
  let browser: Browser;
  const consoleUsers: ConsoleUser[] = [];

  setUpBrowser((setup) => ({ world, browser } = setup));
  afterEach(async () => {
    for (const user of consoleUsers.splice(0)) await user.close();
  });

  async function signIn(name: string) {
    const session = await world.aUser({ isAdmin: true });
    const user = await ConsoleUser.with(browser, world.url);
    consoleUsers.push(user);
    const walker = new Walker(name, user);
    await user.signIn(session, '/account');
    return { session, walker };
  }

  it.each(seeds)('saves exactly what the forms show, with WALK_SEED=%i', async (seed) => {
    const users = [await signIn('A'), await signIn('B')];
    const sessions = users.map(({ session }) => session);
    const forms = await createForms(world, sessions);
    const walk = new Walk(seed, forms, users);
    try {
      await walk.run(stepsPerForm);
    } catch (error) {
      throw new Error(`${String(error)}\n\nThe steps were:\n${walk.steps.join('\n')}`, { cause: error });
    }
  });
});
