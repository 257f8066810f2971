import { release } from '../common/release';
import { program, run } from './program';

const exitCode = process.exitCode;
afterEach(() => {
  jest.restoreAllMocks();
  process.exitCode = exitCode;
});

describe('config-guardian', () => {
  const commands = ['start', 'backup', 'restore', 'recover', 'reset-password'];

  async function toldBy(...given: readonly string[]): Promise<string> {
    let told = '';
    jest.spyOn(process.stdout, 'write').mockImplementation((text) => ((told += String(text)), true));
    await run(program(), given);
    expect(process.exitCode ?? 0).toBe(0);
    return told;
  }

  it.each([[[]], [['--help']], [['help']]])('lists its commands when called with %j', async (given) => {
    const told = await toldBy(...given);
    const listed = [...told.matchAll(/^ {2}([a-z]+(?:-[a-z]+)*) /gm)].map(([, name]) => name);
    expect(listed).toEqual([...commands, 'help']);
    expect(told).toMatch(/--version .*\n.*--help /);
  });

  it.each(commands)('shows the usage of %s', async (name) => {
    expect(await toldBy(name, '--help')).toMatch(new RegExp(`^Usage: config-guardian ${name}\\b`));
  });

  it('prints its version', async () => {
    expect(await toldBy('--version')).toBe(`${release}\n`);
  });
});

describe('an unknown command', () => {
  it.each([
    ['run', ['strat']],
    ['passed to help', ['help', 'strat']],
  ])('is reported when it is %s', async (_what, given) => {
    let told = '';
    const command = program().configureOutput({
      writeErr: (text) => (told += text),
      writeOut: (text) => (told += text),
    });
    await run(command, given);
    expect(told).toMatch(/^error: unknown command 'strat'\n\(Did you mean start\?\)\n/);
    expect(process.exitCode).toBe(2);
  });
});
