import type { Command } from 'commander';

/** Shell command lines. A line that starts with `#` is a comment on the next one. */
export type Examples = readonly string[];

const examplesByCommand = new WeakMap<Command, Examples>();

export const getExamples = (command: Command): Examples => examplesByCommand.get(command) ?? [];

export const isComment = (line: string): boolean => line.startsWith('#');

/** Adds an "Examples:" section to the end of a command's help. */
export function withExamples(command: Command, examples: Examples): Command {
  examplesByCommand.set(command, examples);
  // `afterAll` puts the section below the command's notes, but also fires for the help of its subcommands.
  return command.addHelpText('afterAll', (help) => (help.command === command ? formatExamples(examples) : ''));
}

export function formatExamples(examples: Examples): string {
  const lines = examples.map((line) => (isComment(line) ? `  ${line}` : `  $ ${line}`));
  return ['', 'Examples:', ...lines].join('\n');
}
