import { CommandLine, waitForExit, like } from '../../../support/cli/command-line';
import { describeUnless, withoutTools } from '../../../support/runner/skip-reasons';
import { sharedWorld } from '../../../support/runner/shared-node';
import { type TestProject, unique, type World } from '../../../support/node/world';

let world: World;
let project: TestProject;
let shell: CommandLine;
let schema: string;

beforeAll(async () => {
  world = await sharedWorld();
  schema = unique('login');
  await world.aSchema({ properties: { password: { type: 'string', minLength: 4 } } }, schema);
});
beforeEach(async () => {
  project = await world.aProject();
  shell = CommandLine.in(world, project);
});
afterEach(() => shell.remove());

const reference = '{"$secret":"db"}';

/** Runs a command that must succeed, and returns its stdout and stderr. */
async function cg(...args: readonly string[]): Promise<string> {
  const { code, out, err } = await shell.cg(...args);
  if (code !== 0) throw new Error(`cg ${args.join(' ')}: ${err}`);
  return out + err;
}
const setSecret = (value: string, ...args: readonly string[]) => shell.with({}, value, 'secret', 'set', ...args);
const readAsService = async (key: string): Promise<unknown> =>
  (await world.http('get', `/v1/read/${project.apiKey}/${key}`).expect(200)).body.content;
const createLoginConfig = (content = `{"user":"shop","password":${reference}}`) =>
  cg('set', 'app', content, '--schema', schema);

describe('a config with a secret reference', () => {
  it("must be republished if it predates the project's first secret", async () => {
    await world.aConfig(project, await world.aSchema({}), 'old', { 'pass word': { $secret: 'db' } });
    const { err } = await setSecret('first', 'db');
    expect(await readAsService('old')).toEqual({ 'pass word': { $secret: 'db' } });
    const [, command = ''] = /To republish it, run: cg (.*)\n/.exec(err) ?? [];
    expect(await shell.bash(`cg ${command}`, {})).toMatchObject({ code: 0, out: 'Updated old to version 2.\n' });
    expect(await readAsService('old')).toEqual({ 'pass word': 'first' });
  });
});

describeUnless(withoutTools('script'), 'on a terminal', () => {
  it('the value is entered as one hidden line', async () => {
    const set = ['secret', 'set', 'db'];
    const typed = await shell.onTerminal(set, [['Value of db: ', 'unseen\r']]);
    expect(typed).toMatchObject({ code: 0, out: like(/Set secret db in .* \(version 1\)/) });
    expect(typed.written).not.toContain('unseen');
    const pasted = await shell.onTerminal(set, [['Value of db: ', 'BEGIN\rmore\rEND\r']]);
    expect(pasted).toMatchObject({
      code: 2,
      out: like(/accepts only one line.* Use standard input or --file for multi-line input\./),
    });
    expect(pasted.written).not.toContain('more');
  });

  it('watch reports that a secret may have been rotated', async () => {
    await setSecret('first', 'db');
    await createLoginConfig();
    const child = shell.start(['watch', 'app']);
    child.stderr?.once('data', () => void setSecret('second', 'db'));
    child.stdout?.once('data', () => child.kill('SIGINT'));
    const { out } = await waitForExit(child);
    expect(out).toBe('app 2  content unchanged; a referenced secret may have been rotated\n');
  });
});
