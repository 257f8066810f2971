import type { Command, Option } from 'commander';

/** A command's arguments and options, with the allowed values of each. */
export interface CommandSignature {
  readonly arguments: readonly { readonly name: string; readonly isRequired: boolean; readonly isRepeated: boolean }[];
  readonly options: readonly OptionSignature[];
}

interface OptionSignature {
  readonly names: readonly string[];
  readonly value: 'none' | 'optional' | 'required';
  readonly choices: readonly string[] | null;
  /** Whether the option is mandatory. The name is stored in each release's commands.json. */
  readonly isNeeded: boolean;
}

/** Keyed by the full command name, such as `cg env create`. */
export type CommandSignatures = Readonly<Record<string, CommandSignature>>;

/** Describes a command and all its subcommands. */
export function commandsOf(command: Command, prefix = ''): CommandSignatures {
  const name = `${prefix}${command.name()}`;
  const signature: CommandSignature = {
    arguments: command.registeredArguments.map((argument) => ({
      name: argument.name(),
      isRequired: argument.required,
      isRepeated: argument.variadic,
    })),
    options: command.options.map(optionOf),
  };
  return Object.assign(
    { [name]: signature },
    ...command.commands.map((subcommand) => commandsOf(subcommand, `${name} `)),
  );
}

const optionOf = ({ short, long, required, optional, argChoices, mandatory }: Option): OptionSignature => ({
  names: [short, long].filter((name) => name !== undefined),
  value: required ? 'required' : optional ? 'optional' : 'none',
  choices: argChoices ?? null,
  isNeeded: mandatory,
});

/** Returns one line for each invocation that worked in a release but is now rejected or means something else. */
export function findCommandBreaks(released: CommandSignatures, current: CommandSignatures): readonly string[] {
  return Object.entries(released).flatMap(([name, before]) => {
    const now = current[name];
    return now
      ? [...argumentBreaks(before, now), ...optionBreaks(before, now)].map((message) => `${name}: ${message}`)
      : [`${name} was removed`];
  });
}

function argumentBreaks(before: CommandSignature, now: CommandSignature): readonly string[] {
  const lost = before.arguments.flatMap(({ name, isRequired, isRepeated }, position) => {
    const argument = now.arguments[position];
    if (!argument) return [`<${name}> was removed`];
    if (argument.isRequired && !isRequired) return [`<${name}> is now required`];
    return isRepeated && !argument.isRepeated ? [`<${name}> is no longer repeatable`] : [];
  });
  const added = now.arguments.slice(before.arguments.length).filter(({ isRequired }) => isRequired);
  return [...lost, ...added.map(({ name }) => `<${name}> is now required`)];
}

function optionBreaks(before: CommandSignature, now: CommandSignature): readonly string[] {
  const find = (name: string): OptionSignature | undefined => now.options.find(({ names }) => names.includes(name));
  const lost = before.options.flatMap(({ names, value, choices }) =>
    names.flatMap((name) => {
      const option = find(name);
      if (!option) return [`${name} was removed`];
      const isCompatible = option.value === value || (value === 'required' && option.value === 'optional');
      if (!isCompatible) return [`${name} changed its value from ${value} to ${option.value}`];
      const removedChoices =
        option.choices && (choices ?? ['any other value']).filter((choice) => !option.choices?.includes(choice));
      return (removedChoices ?? []).map((choice) => `${name} no longer accepts ${choice}`);
    }),
  );
  const wasRequired = new Set(before.options.filter(({ isNeeded }) => isNeeded).flatMap(({ names }) => names));
  const added = now.options.filter(({ isNeeded, names }) => isNeeded && !names.some((name) => wasRequired.has(name)));
  return [...lost, ...added.map(({ names }) => `${names.join(', ')} is now required`)];
}
