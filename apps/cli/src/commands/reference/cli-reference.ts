import type { Argument, Command, Option } from 'commander';
import { formatExamples, getExamples } from '../../terminal/examples';

type Row = readonly [string, string];

/** Renders docs/reference/cli.md. The output is already formatted the way oxfmt would format it. */
export function renderReference(root: Command): string {
  const groups = [...new Set(subcommandsOf(root).map((command) => command.helpGroup()))].map((heading) => ({
    title: heading.replace(/:$/, ''),
    commands: subcommandsOf(root).filter((command) => command.helpGroup() === heading),
  }));
  const index = groups.map(({ title, commands }) => `- ${title}: ${commands.map(formatLink).join(', ')}`);
  const blocks = [
    '# CLI reference',
    '<!-- Generated from the commands in apps/cli by `npm run generate -- cli`. Do not edit. -->',
    'This page lists every `cg` command, as shown by `cg COMMAND --help`. For an introduction, see the [command line guide](../guides/command-line.md).',
    index.join('\n'),
    '## Global options',
    formatTable(['Option', 'Description'], root.options.map(optionRow)),
    ...notesOf(root),
    ...groups.flatMap(({ title, commands }) => [`## ${title}`, ...commands.flatMap((each) => renderCommand(each, 3))]),
  ];
  return `${blocks.join('\n\n')}\n`;
}

function renderCommand(command: Command, level: number): string[] {
  const { registeredArguments, options } = command;
  const subcommands = subcommandsOf(command);
  const isGroup = subcommands.length > 0 && options.length === 0;
  const aliases = command.aliases().map((alias) => `\`${alias}\``);
  return [
    `${'#'.repeat(level)} ${pathOf(command)}`,
    `${formatProse(command.description())}.${aliases.length > 0 ? ` Alias: ${aliases.join(', ')}.` : ''}`,
    formatCode('text', [`${pathOf(command)} ${command.usage()}`]),
    ...(registeredArguments.length > 0 ? [formatTable(['Argument', 'Description'], argumentRows(command))] : []),
    ...(options.length > 0 ? [formatTable(['Option', 'Description'], options.map(optionRow))] : []),
    ...notesOf(command),
    // A group's examples only repeat those of its subcommands.
    ...(isGroup ? [] : ['Examples:', formatCode('sh', getExamples(command))]),
    ...subcommands.flatMap((subcommand) => renderCommand(subcommand, level + 1)),
  ];
}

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

const argumentRows = (command: Command): Row[] =>
  command.registeredArguments.map((argument) => [`\`${argument.name()}\``, describeParameter(argument)]);

const optionRow = (option: Option): Row => [`\`${option.flags}\``, describeParameter(option)];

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

const formatCode = (language: string, lines: readonly string[]): string =>
  [`\`\`\`${language}`, ...lines, '```'].join('\n');

function formatTable(header: Row, rows: readonly Row[]): string {
  const widthOf = (column: 0 | 1): number => Math.max(...[header, ...rows].map((row) => row[column].length));
  const [leftWidth, rightWidth] = [widthOf(0), widthOf(1)];
  const separatorRow: Row = ['-'.repeat(leftWidth), '-'.repeat(rightWidth)];
  return [header, separatorRow, ...rows]
    .map(([name, text]) => `| ${name.padEnd(leftWidth)} | ${text.padEnd(rightWidth)} |`)
    .join('\n');
}
