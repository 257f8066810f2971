import type { Command } from 'commander';
import { createProgram } from './program';
import { getExamples, isComment } from './terminal/examples';

// Jest cannot load this ES module. It only adds `cg completion`, which the spec of the CLI reference covers.
jest.mock('@bomb.sh/tab/commander', () => jest.fn());

/** A command and all of its descendants that appear in the help. */
const flatten = (command: Command): Command[] => [
  command,
  ...command
    .createHelp()
    .visibleCommands(command)
    .filter((child) => child.name() !== 'help')
    .flatMap(flatten),
];

const pathOf = (command: Command): string =>
  command.parent ? `${pathOf(command.parent)} ${command.name()}` : command.name();

/** The arguments that a shell would pass to `cg`, without pipes and redirections. */
function argumentsOf(example: string): string[] {
  const words: string[] = example.match(/'[^']*'|"[^"]*"|\S+/g) ?? [];
  const afterName = words.slice(words.indexOf('cg') + 1);
  const end = afterName.findIndex((word) => ['<', '>', '|'].includes(word));
  return afterName.slice(0, end < 0 ? undefined : end).map((word) => word.replace(/^(['"])(.*)\1$/, '$2'));
}

const root = createProgram();
const commands = flatten(root);

/** Parses an example without running it, and returns the path of the command that it selects. */
async function parse(example: string): Promise<string> {
  let selected = '';
  for (const command of commands.slice(1))
    command.configureOutput({ writeErr: () => undefined }).action(() => void (selected = pathOf(command)));
  await root.parseAsync(argumentsOf(example), { from: 'user' });
  return selected;
}

function helpOf(command: Command): string {
  let help = '';
  command.configureOutput({ writeOut: (text) => void (help += text) }).outputHelp();
  return help;
}

describe('command examples', () => {
  it("end every command's help, exactly once", () => {
    const withoutExamples = commands.filter((command) => {
      const sections = helpOf(command).split('\nExamples:\n');
      return sections.length !== 2 || !/^(?: {2}[#$] .+\n)* {2}\$ .+\n$/.test(sections[1] ?? '');
    });

    expect(commands.map(pathOf)).toEqual(expect.arrayContaining(['cg', 'cg secret set']));
    expect(withoutExamples.map(pathOf)).toEqual([]);
  });

  it('run their own command, with valid flags and arguments', async () => {
    const problems: string[] = [];
    for (const command of commands)
      for (const example of getExamples(command).filter((line) => !isComment(line))) {
        const outcome = await parse(example).catch((error: Error) => error.message);
        if (!`${outcome} `.startsWith(`${pathOf(command)} `)) problems.push(`${example}: ${outcome}`);
      }

    expect(problems).toEqual([]);
  });

  it('fail this check if they use an unknown flag', async () => {
    await expect(parse('cg get checkout --bogus')).rejects.toThrow("unknown option '--bogus'");
  });
});
