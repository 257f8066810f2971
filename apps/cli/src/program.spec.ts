import { createProgram, createProgramFor } from './program';

// Jest cannot load this ES module. It only adds the completion commands.
jest.mock('@bomb.sh/tab/commander', () => jest.fn());

const allNames = createProgram().commands.map((command) => command.name());
const namesBuiltFor = async (...args: string[]): Promise<string[]> =>
  (await createProgramFor(args)).commands.map((command) => command.name());

describe('createProgramFor', () => {
  it('finds every command under its own name, and builds no other', async () => {
    for (const name of allNames) expect(await namesBuiltFor(name, 'list')).toEqual([name]);
  });

  it('skips global options and their values', async () => {
    expect(await namesBuiltFor('-p', 'list', '--output=json', '--profile', 'set', 'get', 'app')).toEqual(['get']);
  });

  it.each(['', '--help get', 'help get', 'complete -- ge', 'gte list', 'restore app', '--bogus get'])(
    'builds all commands for "cg %s"',
    async (line) => {
      expect(await namesBuiltFor(...line.split(' '))).toEqual(allNames);
    },
  );
});
