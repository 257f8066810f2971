import { Command, Option } from 'commander';
import { findCommandBreaks, commandsOf } from './compare-commands';

/** Builds a program with one command, modified by `change`. */
function program(change: (command: Command) => Command = (command) => command): Command {
  const format = new Option('-f, --format <name>').choices(['json', 'yaml']);
  const get = new Command('get').argument('<key>').argument('[more...]').option('--raw').option('--at <version>');
  return new Command('cg').addCommand(change(get.addOption(format)));
}

const breaks = (change: (command: Command) => Command): readonly string[] =>
  findCommandBreaks(commandsOf(program()), commandsOf(program(change)));

describe('comparing the current CLI with a released one', () => {
  it('allows new options and commands', () => {
    expect(breaks((get) => get.option('--new'))).toEqual([]);
    expect(findCommandBreaks(commandsOf(program()), commandsOf(program().addCommand(new Command('set'))))).toEqual([]);
  });

  it('reports a removed command', () => {
    expect(findCommandBreaks(commandsOf(program()), commandsOf(new Command('cg')))).toEqual(['cg get was removed']);
  });

  const get = (): Command => new Command('get').argument('<key>').argument('[more...]');
  const format = (): Option => new Option('-f, --format <name>').choices(['json', 'yaml']);
  it.each([
    ['a removed option', () => get().option('--at <version>').addOption(format()), ['cg get: --raw was removed']],
    [
      'an option that now requires a value',
      () => get().option('--raw <how>').option('--at <version>').addOption(format()),
      ['cg get: --raw changed its value from none to required'],
    ],
    [
      'an option that now takes an optional value',
      () => get().option('--raw [how]').option('--at <version>').addOption(format()),
      ['cg get: --raw changed its value from none to optional'],
    ],
    [
      'a removed choice',
      () =>
        get()
          .option('--raw')
          .option('--at <version>')
          .addOption(format().choices(['json'])),
      ['cg get: -f no longer accepts yaml', 'cg get: --format no longer accepts yaml'],
    ],
    [
      'a value that is now restricted to choices',
      () =>
        get()
          .option('--raw')
          .addOption(new Option('--at <version>').choices(['1']))
          .addOption(format()),
      ['cg get: --at no longer accepts any other value'],
    ],
  ])('reports %s', (_label, command, expected) => {
    expect(breaks(command)).toEqual(expected);
  });

  it('reports newly required or narrowed options and arguments', () => {
    expect(breaks((command) => command.requiredOption('--why <text>'))).toEqual(['cg get: --why is now required']);
    const withArgument = (text: string): Command => new Command('cg').argument(text);
    expect(findCommandBreaks(commandsOf(withArgument('[key]')), commandsOf(withArgument('<key>')))).toEqual([
      'cg: <key> is now required',
    ]);
    expect(findCommandBreaks(commandsOf(withArgument('<key...>')), commandsOf(withArgument('<key>')))).toEqual([
      'cg: <key> is no longer repeatable',
    ]);
    expect(findCommandBreaks(commandsOf(new Command('cg')), commandsOf(withArgument('<key>')))).toEqual([
      'cg: <key> is now required',
    ]);
  });
});
