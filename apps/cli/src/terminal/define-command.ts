import { Command, InvalidArgumentError, Option } from 'commander';
import { dayMs, parseDuration } from '@config-guardian/values';
import { version } from '../../package.json';
import { type Examples, withExamples } from './examples';
import { outputFormatNames } from './formats';

/** Options that every command accepts, before or after its name. */
const globalOptions = (): readonly Option[] => [
  new Option('-o, --output <format>', 'Output format').choices(outputFormatNames),
  new Option('-p, --project <name>', 'Project name, or PROJECT/ENVIRONMENT (CG_PROJECT)'),
  new Option('--profile <name>', 'Login profile to use (CG_PROFILE)'),
];

/** Drops the leading global options and their values. */
export function skipGlobalOptions(args: readonly string[]): readonly string[] {
  const [first = ''] = args;
  const option = globalOptions().find(({ short, long }) => first === short || first.split('=')[0] === long);
  return option ? skipGlobalOptions(args.slice(first.includes('=') ? 1 : 2)) : args;
}

/** Creates the root command, without subcommands. */
export function createRootCommand(): Command {
  const program = new Command('cg')
    // Only -V, because subcommands have their own --version option.
    .version(version, '-V', 'Show the cg version')
    .exitOverride()
    .helpOption('-h, --help', 'Show help for this command');
  for (const option of globalOptions()) program.addOption(option);
  return program;
}

export const defineCommand = (name: string, summary: string, examples: Examples): Command =>
  withExamples(new Command(name), examples)
    .description(summary)
    .exitOverride()
    .helpOption('-h, --help', 'Show help for this command')
    .configureHelp({ showGlobalOptions: true })
    .showHelpAfterError(`Run \`cg ${name} --help\` for usage.`);

export function parsePositiveInteger(text: string): number {
  if (!/^[1-9]\d{0,14}$/.test(text)) throw new InvalidArgumentError('Expected a positive integer.');
  return Number(text);
}

/** A longer timer would fire immediately. */
const maxDurationMs = 24 * dayMs;

export function parseDurationMs(text: string): number {
  const durationMs = parseDuration(text);
  if (durationMs === undefined || durationMs > maxDurationMs)
    throw new InvalidArgumentError('Expected a duration, such as 500ms, 60s or 5m, of at most 24d.');
  return durationMs;
}
