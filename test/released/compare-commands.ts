import type { Command, Option } from 'commander';

/** A command's arguments and options, with the allowed values of each. */
export interface KnownCommand {
  readonly arguments: readonly { readonly name: string; readonly isRequired: boolean; readonly isRepeated: boolean }[];
  readonly options: readonly KnownOption[];
}

interface KnownOption {
  readonly names: readonly string[];
  readonly value: 'none' | 'optional' | 'required';
  readonly choices: readonly string[] | null;
  readonly isNeeded: boolean;
}

/** Keyed by the full command name, such as `cg env create`. */
export type KnownCommands = Readonly<Record<string, KnownCommand>>;

/** Describes a command and all its subcommands. */
export function commandsOf(command: Command, before = ''): KnownCommands {
  const name = `${before}${command.name()}`;
  const known: KnownCommand = {
    arguments: command.registeredArguments.map((argument) => ({
      ...{ name: argument.name(), isRequired: argument.required, isRepeated: argument.variadic },
    })),
    options: command.options.map(optionOf),
  };
  return Object.assign({ [name]: known }, ...command.commands.map((each) => commandsOf(each, `${name} `)));
}

const optionOf = ({ short, long, required, optional, argChoices, mandatory }: Option): KnownOption => ({
  names: [short, long].filter((name) => name !== undefined),
  value: required ? 'required' : optional ? 'optional' : 'none',
  choices: argChoices ?? null,
  isNeeded: mandatory,
});

/** Returns one line for each invocation that worked in a release but is now rejected or means something else. */
export function commandBreaks(released: KnownCommands, today: KnownCommands): readonly string[] {
  return Object.entries(released).flatMap(([name, before]) => {
    const now = today[name];
    return now
      ? [...argumentBreaks(before, now), ...optionBreaks(before, now)].map((told) => `${name}: ${told}`)
      : [`${name} was removed`];
  });
}

function argumentBreaks(before: KnownCommand, now: KnownCommand): readonly string[] {
  const lost = before.arguments.flatMap(({ name, isRequired, isRepeated }, place) => {
    const argument = now.arguments[place];
    if (!argument) return [`<${name}> was removed`];
    if (argument.isRequired && !isRequired) return [`<${name}> is now required`];
    return isRepeated && !argument.isRepeated ? [`<${name}> is no longer repeatable`] : [];
  });
  const added = now.arguments.slice(before.arguments.length).filter(({ isRequired }) => isRequired);
  return [...lost, ...added.map(({ name }) => `<${name}> is now required`)];
}

function optionBreaks(before: KnownCommand, now: KnownCommand): readonly string[] {
  const find = (name: string): KnownOption | undefined => now.options.find(({ names }) => names.includes(name));
  const lost = before.options.flatMap(({ names, value, choices }) =>
    names.flatMap((name) => {
      const option = find(name);
      if (!option) return [`${name} was removed`];
      const isTyped = option.value === value || (value === 'required' && option.value === 'optional');
      if (!isTyped) return [`${name} changed its value from ${value} to ${option.value}`];
      const refused =
        option.choices && (choices ?? ['any other value']).filter((choice) => !option.choices?.includes(choice));
      return (refused ?? []).map((choice) => `${name} no longer accepts ${choice}`);
    }),
  );
  const wasNeeded = new Set(before.options.filter(({ isNeeded }) => isNeeded).flatMap(({ names }) => names));
  const added = now.options.filter(({ isNeeded, names }) => isNeeded && !names.some((name) => wasNeeded.has(name)));
  return [...lost, ...added.map(({ names }) => `${names.join(', ')} is now required`)];
}
