import { CommandLine, like } from '../../../support/cli/command-line';
import { describeUnless, withoutTools } from '../../../support/runner/skip-reasons';
import { sharedWorld } from '../../../support/runner/shared-node';
import { type TestProject, unique, type World } from '../../../support/node/world';

let world: World;
let project: TestProject;
/** A project administrator. */
let ada: CommandLine;
/** An editor, who can approve Ada's change requests. */
let bob: CommandLine;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  project = await world.aProject();
  const schema = await world.aSchema(undefined, unique('service'));
  for (const key of ['web', 'mail']) await world.aConfig(project, schema, key, { port: 1 });
  const cliFor = async (role: 'admin' | 'editor'): Promise<CommandLine> => {
    const { accessToken } = await world.aMember(project, role);
    return new CommandLine({ CG_URL: world.url, CG_TOKEN: accessToken, CG_PROJECT: project.name, TZ: 'Asia/Tokyo' });
  };
  [ada, bob] = [await cliFor('admin'), await cliFor('editor')];
  expect(await ada.cg('protect', project.name)).toMatchObject({ code: 0 });
});
afterEach(() => {
  ada.remove();
  bob.remove();
});

describeUnless(withoutTools('script'), 'on a terminal', () => {
  it('asks before it empties a config, even if the value was piped', async () => {
    const { id } = await world.aSchema(true);
    await ada.cg('set', 'web#/port', '2', '--schema', id, '--emergency', 'Allow any content.');
    const answering = (answer: string) =>
      ada.bash(`echo ${answer} | script -qec 'echo {} | cg set web -f - --request' /dev/null`, { SHELL: '/bin/sh' });
    expect(await answering('n')).toMatchObject({ code: 2, out: like(/empties web.*\(y\/n\).*Nothing was changed/s) });
    expect((await answering('y')).out).toMatch(/\(y\/n\).*(?:Opened change request|port)/s);
  });

  it('offers a change request for a rejected change, and confirms an approval', async () => {
    const question = 'Open a change request? (y/n): ';
    const no = await ada.onTerminal(['set', 'web#/port', '2'], [[question, 'n\r']]);
    expect(no).toMatchObject({ code: 2, out: like(/\nNothing was changed: /) });
    const yes = await ada.onTerminal(['set', 'web#/port', '2'], [[question, 'y\r']]);
    expect(yes).toMatchObject({ code: 0, out: like(/\nOpened change request \w{8}\./) });
    const [, id = ''] = /cg approve (\w{8})/.exec(yes.out) ?? [];
    const declined = await bob.onTerminal(['approve', id], [['Approve this change request? (y/n): ', '\r']]);
    expect(declined).toMatchObject({ code: 0, out: like(/\/port 1 → 2\n.*\nNothing was changed\.\n$/s) });
    expect(await bob.onTerminal(['approve', id], [['Approve this change request? (y/n): ', 'y\r']])).toMatchObject({
      code: 0,
      out: like(/\nApproved, not live yet\. /),
    });
    // cg edit prompts after the file is saved.
    const edited = await ada.onTerminal(['edit', 'mail'], [[question, 'y\r']], { EDITOR: 'sed -i s/1/3/' });
    expect(edited).toMatchObject({ code: 0, out: like(/\nOpened change request /) });
  });
});
