import { type Command, Option } from 'commander';
import { abortCommand } from '../../terminal/command-error';
import { type Check, parseCheck, parseStages, type Stage } from './stages';

export interface RolloutOptions {
  /** `true` selects the project's default stages. */
  readonly stages?: true | readonly Stage[];
  readonly check?: readonly Check[];
  /** The server checks the names. */
  readonly ignore?: readonly string[];
  readonly requireWork?: boolean;
  readonly detach?: true;
  readonly unstaged?: true;
}

/** Also matches common mistakes, such as `10%,100%` and `10/5m`, so that they are reported instead of used as values. */
const looksLikeStages = (text = ''): boolean => /^\d+(?:%[/,:]|\/\d+[hms])/.test(text);

/**
 * Adds `--stages [list]`. Commander would take any following argument as its value, as in `cg apply --stages configs`,
 * so the flag gets an empty value unless stages follow.
 */
export function addStagesOption(command: Command, description: string): Option {
  const option = new Option('--stages [list]', description).argParser((text) => text === '' || parseStages(text));
  const parseOptions = command.parseOptions.bind(command);
  command.parseOptions = (args) =>
    parseOptions(
      args.map((arg, position) => {
        const isFlag = arg === '--stages' && !args.slice(0, position).includes('--');
        return isFlag && !looksLikeStages(args[position + 1]) ? '--stages=' : arg;
      }),
    );
  command.addOption(option);
  return option;
}

export const checkOption = (description: string): Option =>
  new Option('--check <check>', `${description}: 'NAME: QUERY <= MAX' or 'NAME: QUERY >= MIN'. Repeatable`).argParser(
    (text: string, earlier: readonly Check[] | undefined) => [...(earlier ?? []), parseCheck(text)],
  );

const ignoreOption = (): Option =>
  new Option(
    '--ignore <signals>',
    'Do not halt or wait for these signals, separated by commas: refusals, latency, calls, probes, outcomes, stalls, reads',
  ).argParser((text: string, earlier: readonly string[] | undefined) => {
    const names = text.split(',').map((name) => name.trim());
    return [...(earlier ?? []), ...names];
  });

export const detachOption = (): Option => new Option('--detach', 'Do not wait for the rollout to end');

export const unstagedOption = (): Option =>
  new Option('--unstaged', 'Publish immediately if no connected instance can take part in the rollout');

export const confirmOption = (): Option =>
  new Option(
    '--confirm',
    'Allow a list, object or text to halve or double, despite the size guard. Accepts config-shrunk',
  );

/** Adds the options that roll a change out in stages. */
export function withRolloutOptions(command: Command): Command {
  const heading = 'Staged rollout:';
  addStagesOption(
    command,
    "Roll out in stages, such as 10%/10m,100%/1h, or in the project's default stages. Waits for approval and for the " +
      'last stage. Exits with 1 if it halts',
  )
    .conflicts(['emergency', 'until'])
    .helpGroup(heading);
  const dependentOptions = [
    checkOption('Halt if a Prometheus query is out of bounds'),
    ignoreOption(),
    new Option(
      '--require-work',
      'Pass a stage only after 20 successful requests or jobs with the change. The default if an instance counts them',
    ),
    new Option('--no-require-work', 'Let a stage pass without work, and publish the change untested'),
    detachOption(),
    // The server starts these rollouts itself, and never without stages.
    unstagedOption().conflicts(['at', 'publishOnApproval']),
  ];
  for (const option of dependentOptions) command.addOption(option.helpGroup(heading));
  return command.hook('preAction', () => {
    const stray = dependentOptions.find((option) => {
      const value: unknown = command.getOptionValue(option.attributeName());
      return option.negate ? value === false : Boolean(value);
    });
    if (stray && command.getOptionValue('stages') === undefined)
      abortCommand('failed', `${stray.long} needs --stages.`);
  });
}
