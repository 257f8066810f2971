import { Command, CommanderError, InvalidArgumentError } from 'commander';
import { settings } from '../common/settings/env';
import { release } from '../common/release';
import { say } from '../common/say';
import type { BackupOptions } from './backup';

const ours = 'config-guardian';
const shownSettings = ['host', 'port', 'dataDir', 'databaseUrl', 'adminEmail', 'adminPassword', 'logLevel'] as const;

/** Builds the CLI. Each command's code is loaded only when it runs, so that help and usage errors are instant. */
export function program(): Command {
  const commands = [startCommand(), backupCommand(), restoreCommand(), recoverCommand(), resetPasswordCommand()];
  const names = commands.map((command) => command.name()).join(', ');
  const all = aCommand(ours, { calledAs: ours, usage: 'COMMAND', afterError: `Available commands: ${names}.` })
    .description('Run and maintain a Config Guardian node.')
    .version(release, '-v, --version', 'show the version')
    .helpCommand('help [command]', 'show help for a command')
    .addHelpText(
      'after',
      `
A node is configured with environment variables; see ${ours} start --help.
Exit codes: 0 success, 1 failure, 2 invalid usage or an invalid setting.`,
    );
  for (const command of commands) all.addCommand(command);
  return all;
}

function startCommand(): Command {
  const variables = shownSettings.map((key) => `  ${settings[key].name.padEnd(16)}${settings[key].meaning}`);
  const example = `PORT=9000 ${ours} start`;
  return aCommand('start', {
    usage: '',
    afterError: `Configure the node with environment variables, not options: ${example}`,
  })
    .summary('start a node')
    .description('Start a node. It stores its data in DATA_DIR (default: ./data). Stop it with Ctrl-C or SIGTERM.')
    .addHelpText('after', ['', `Environment variables (for example, ${example}):`, ...variables].join('\n'))
    .addHelpText('after', '\nFor all variables, see docs/reference/configuration.md in this package.')
    .action(async () => (await import('./start.js')).start());
}

export function backupCommand(calledAs?: string): Command {
  return aCommand('backup', { calledAs, usage: '--out FILE [--url http://127.0.0.1:8080] [--force]' })
    .summary('back up a running cluster')
    .description(
      'Download a backup from any node of a running cluster. The file is verified before it gets its final name. ' +
        "Set ADMIN_EMAIL and ADMIN_PASSWORD (or ADMIN_PASSWORD_FILE) to a system administrator's credentials.",
    )
    .requiredOption('--out <file>', 'the file to write', requireText)
    .option('--url <url>', "the node's URL (default: derived from HOST and PORT)", requireUrl)
    .option('--force', 'overwrite an existing file')
    .action(async (options: BackupOptions) => (await import('./backup.js')).backUp(options));
}

export function restoreCommand(calledAs?: string): Command {
  return aCommand('restore', { calledAs, usage: 'FILE' })
    .summary('restore a backup into a stopped, empty node')
    .description(
      'Restore a backup into the node at DATA_DIR and DATABASE_URL. The node must be stopped and contain no data.',
    )
    .argument('<file>', 'the backup file')
    .action(async (file: string) => (await import('./restore.js')).restore(file));
}

export function recoverCommand(calledAs = `${ours} recover`): Command {
  return aCommand('recover', { calledAs, usage: '[--yes]' })
    .summary('force a single-node cluster after permanent quorum loss')
    .description(
      'Turn this node into a new single-node cluster after the old one has permanently lost its quorum. Without ' +
        '--yes, only report what this node holds and what would be lost. The node must be stopped.',
    )
    .option('--yes', 'perform the recovery')
    .action(async ({ yes = false }: { readonly yes?: boolean }) =>
      (await import('./recover.js')).recoverNode(yes, calledAs),
    );
}

function resetPasswordCommand(): Command {
  return aCommand('reset-password', { usage: '[E-MAIL] [--password-stdin]' })
    .summary("reset a user's password from a node's machine")
    .description(
      "Reset a user's password in the running cluster and end all their sessions. Run it on any node's machine, " +
        "with that node's DATA_DIR, as the node's user or as root.",
    )
    .argument('[e-mail]', "the user's email address; optional if there is only one administrator")
    .option('--password-stdin', 'read the password from stdin or a prompt instead of generating one')
    .action(async (email: string | undefined, { passwordStdin }: { readonly passwordStdin?: boolean }) => {
      const given = [...(email === undefined ? [] : [email]), ...(passwordStdin ? ['--password-stdin'] : [])];
      process.exitCode = await (await import('./reset-password.js')).resetPassword(given);
    });
}

/** Runs the CLI. Sets exit code 2 for usage errors; the commands set the other exit codes. */
export async function run(command: Command, given: readonly string[]): Promise<void> {
  try {
    if (given.length === 0 && command.commands.length > 0) command.outputHelp();
    else await command.parseAsync(withoutVainHelp(command, given), { from: 'user' });
  } catch (error) {
    // Commander has already printed the message. It also throws after --help and --version.
    if (!(error instanceof CommanderError)) throw error;
    process.exitCode = error.exitCode === 0 ? 0 : 2;
  }
}

/**
 * Turns `help <unknown>` into `<unknown>`, so that Commander reports the unknown command instead of listing all
 * commands.
 */
function withoutVainHelp({ commands }: Command, given: readonly string[]): readonly string[] {
  const [first, about] = given;
  const isVain = first === 'help' && about !== undefined && commands.every((command) => command.name() !== about);
  return isVain ? given.slice(1) : given;
}

interface Manner {
  /** The invocation to show in help, if the command is run through a file or an npm script. */
  readonly calledAs?: string | undefined;
  readonly usage: string;
  readonly afterError?: string;
}

function aCommand(name: string, { calledAs = `${ours} ${name}`, usage, afterError }: Manner): Command {
  const line = `${calledAs} ${usage}`.trimEnd();
  const hints = [
    `Usage: ${line}`,
    ...(afterError === undefined ? [] : [afterError]),
    `For details, run: ${calledAs} --help`,
  ];
  return new Command(name)
    .exitOverride()
    .configureOutput({
      writeOut: (text) => say(process.stdout, text),
      writeErr: (text) => say(process.stderr, text),
    })
    .configureHelp({ commandUsage: () => line })
    .helpOption('-h, --help', 'show this help')
    .showHelpAfterError(hints.join('\n'));
}

function requireText(value: string): string {
  if (value === '') throw new InvalidArgumentError('It must not be empty.');
  return value;
}

function requireUrl(value: string): string {
  // `localhost:8080` would parse as a URL with the scheme `localhost`.
  if (!/^https?:\/\//i.test(value) || !URL.canParse(value))
    throw new InvalidArgumentError('Expected an http:// or https:// URL, such as http://127.0.0.1:8080.');
  return value;
}
