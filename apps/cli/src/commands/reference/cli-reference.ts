import type { Argument, Command, Option } from 'commander';
import { formatExamples, getExamples } from '../../terminal/examples';

/** An option that at least this many commands have, with the same description, is described only once. */
const minCommandsPerSharedOption = 5;

/** Renders docs/reference/cli.md. The output is already formatted the way oxfmt would format it. */
export function renderReference(root: Command): string {
  const groups = [...new Set(subcommandsOf(root).map((command) => command.helpGroup()))].map((heading) => ({
    title: heading.replace(/:$/, ''),
    commands: subcommandsOf(root).filter((command) => command.helpGroup() === heading),
  }));
  const index = groups.map(({ title, commands }) => `- ${title}: ${commands.map(formatLink).join(', ')}`);
  const sharedItems = findSharedOptions(root).map(formatOption);
  const blocks = [
    '# CLI reference',
    '<!-- Generated from the commands in apps/cli by `npm run generate -- cli`. Do not edit. -->',
    'This page lists every `cg` command, as shown by `cg COMMAND --help`. Arguments are listed in their order, as `<required>` or `[optional]`. For an introduction, see the [command line guide](../guides/command-line.md).',
    index.join('\n'),
    '## Global options',
    root.options.map(formatOption).join('\n'),
    ...notesOf(root),
    '## Shared options',
    'Many commands take some of these options, and name them under _Shared_.',
    sharedItems.join('\n'),
    ...groups.flatMap(({ title, commands }) => [
      `## ${title}`,
      ...commands.flatMap((command) => renderCommand(command, 3, sharedItems)),
    ]),
  ];
  return `${blocks.join('\n\n')}\n`;
}

/** A flag such as `--yes` has several meanings, of which only the most common one is shared. */
function findSharedOptions(root: Command): Option[] {
  const options = descendantsOf(root).flatMap((command) => command.options);
  return [...Map.groupBy(options, ({ flags }) => flags).values()].flatMap((sameFlag) => {
    const meanings = [...Map.groupBy(sameFlag, formatOption).values()];
    const [mostCommon = []] = meanings.toSorted((a, b) => b.length - a.length);
    return mostCommon.length >= minCommandsPerSharedOption ? mostCommon.slice(0, 1) : [];
  });
}

function renderCommand(command: Command, level: number, sharedItems: readonly string[]): string[] {
  const subcommands = subcommandsOf(command);
  const isGroup = subcommands.length > 0 && command.options.length === 0;
  const aliases = command.aliases().map((alias) => `\`${alias}\``);
  return [
    `${'#'.repeat(level)} ${pathOf(command)}`,
    `${formatProse(command.description())}.${aliases.length > 0 ? ` Alias: ${aliases.join(', ')}.` : ''}`,
    ...renderParameters(command, sharedItems),
    ...notesOf(command),
    // A group's examples only repeat those of its subcommands.
    ...(isGroup ? [] : [['```sh', ...getExamples(command), '```'].join('\n')]),
    ...subcommands.flatMap((subcommand) => renderCommand(subcommand, level + 1, sharedItems)),
  ];
}

function renderParameters(command: Command, sharedItems: readonly string[]): string[] {
  const isShared = (option: Option): boolean => sharedItems.includes(formatOption(option));
  const sharedFlags = command.options.filter(isShared).map((option) => `\`${option.long}\``);
  const items = [
    ...command.registeredArguments.map(formatArgument),
    ...command.options.filter((option) => !isShared(option)).map(formatOption),
    ...(sharedFlags.length > 0 ? [`- [Shared](#shared-options): ${sharedFlags.join(', ')}`] : []),
  ];
  return items.length > 0 ? [items.join('\n')] : [];
}

const descendantsOf = (command: Command): Command[] =>
  subcommandsOf(command).flatMap((subcommand) => [subcommand, ...descendantsOf(subcommand)]);

const subcommandsOf = (command: Command): Command[] =>
  command
    .createHelp()
    .visibleCommands(command)
    .filter((subcommand) => subcommand.name() !== 'help');

const pathOf = (command: Command): string =>
  command.parent ? `${pathOf(command.parent)} ${command.name()}` : command.name();

/** Commander has no getter for `addHelpText`, so cut the notes out of the rendered help. */
function notesOf(command: Command): string[] {
  let help = '';
  command.configureOutput({ writeOut: (text) => void (help += text) }).outputHelp();
  const notes = help.slice(command.helpInformation().length).replace(formatExamples(getExamples(command)), '');
  return notes.trim() === '' ? [] : [formatProse(notes.trim().replaceAll('\n', ' '))];
}

function formatArgument(argument: Argument): string {
  const name = argument.name() + (argument.variadic ? '...' : '');
  return `- \`${argument.required ? `<${name}>` : `[${name}]`}\`: ${describeParameter(argument)}`;
}

const formatOption = (option: Option): string => `- \`${option.flags}\`: ${describeParameter(option)}`;

function describeParameter({
  description,
  argChoices,
  defaultValue,
  defaultValueDescription,
}: Argument | Option): string {
  const details = [
    ...(argChoices ? [`one of ${argChoices.map((choice) => `\`${choice}\``).join(', ')}`] : []),
    ...(defaultValue === undefined ? [] : [`default \`${defaultValueDescription ?? String(defaultValue)}\``]),
  ];
  return formatProse(description) + (details.length > 0 ? ` (${details.join('; ')})` : '');
}

/** Help text is plain, so mark its flags and environment variables as code. */
const formatProse = (text: string): string =>
  text.replace(/(?<![\w-])(?:--[a-z][a-z-]*|\$[A-Z]+|[A-Z]+(?:_[A-Z]+)+)/g, '`$&`');

const formatLink = (command: Command): string => `[\`${command.name()}\`](#${pathOf(command).replaceAll(' ', '-')})`;
