import { Command, CommanderError, InvalidArgumentError } from 'commander';
import { settings } from '../common/settings/env';
import { release } from '../common/release';
import { say } from '../common/say';
import type { BackupOptions } from './backup';

const ours = 'config-guardian';
const shownSettings = ['host', 'port', 'dataDir', 'databaseUrl', 'adminEmail', 'adminPassword', 'logLevel'] as const;

/** Loads the code of a command only when it runs, so that help and mistyped commands are answered at once. */
export function program(): Command {
  const commands = [startCommand(), backupCommand(), restoreCommand(), recoverCommand(), resetPasswordCommand()];
  const names = commands.map((command) => command.name()).join(', ');
  const all = aCommand(ours, { calledAs: ours, usage: 'COMMAND', afterError: `The commands are ${names}.` })
    .description('A configuration service: every change is validated, versioned, explained and agreed by a majority.')
    .version(release, '-v, --version', 'show the release')
    .helpCommand('help [command]', 'show what a command takes')
    .addHelpText(
      'after',
      `
A node is configured by variables of its environment: see ${ours} start --help.
Exit codes: 0 done, 1 failed or refused, 2 typed wrongly or a variable with a wrong value.`,
    );
  for (const command of commands) all.addCommand(command);
  return all;
}

function startCommand(): Command {
  const variables = shownSettings.map((key) => `  ${settings[key].name.padEnd(16)}${settings[key].meaning}`);
  const example = `PORT=9000 ${ours} start`;
  return aCommand('start', { usage: '', afterError: `It takes variables in place of options: ${example}` })
    .summary('start a node')
    .description('Starts a node. Its data is in ./data, unless DATA_DIR says otherwise. Ctrl-C or SIGTERM stops it.')
    .addHelpText('after', ['', `Variables, for example ${example}:`, ...variables].join('\n'))
    .addHelpText('after', '\nAll variables: docs/reference/configuration.md, in the folder of this package.')
    .action(async () => (await import('./start.js')).start());
}

export function backupCommand(calledAs?: string): Command {
  return aCommand('backup', { calledAs, usage: '--out FILE [--url http://127.0.0.1:8080] [--force]' })
    .summary('take a backup of a running cluster')
    .description(
      'Takes a backup of a running cluster from any of its nodes. It gets its name when it was checked and is whole. ' +
        'ADMIN_EMAIL and ADMIN_PASSWORD (or ADMIN_PASSWORD_FILE) are those of a system administrator.',
    )
    .requiredOption('--out <file>', 'where to write it', requireText)
    .option('--url <url>', 'the node to ask, when it is not the one that HOST and PORT describe', requireUrl)
    .option('--force', 'replace a file of that name')
    .action(async (options: BackupOptions) => (await import('./backup.js')).backUp(options));
}

export function restoreCommand(calledAs?: string): Command {
  return aCommand('restore', { calledAs, usage: 'FILE' })
    .summary('put a backup into this node, which is stopped and empty')
    .description(
      'Puts a backup into the node that DATA_DIR and DATABASE_URL describe. It must be stopped, and hold no data yet.',
    )
    .argument('<file>', 'the backup')
    .action(async (file: string) => (await import('./restore.js')).restore(file));
}

export function recoverCommand(calledAs = `${ours} recover`): Command {
  return aCommand('recover', { calledAs, usage: '[--yes]' })
    .summary('let this node go on alone, when most nodes are lost for good')
    .description(
      'For a cluster that has lost the majority of its nodes for good. Says what this node holds and what would be ' +
        'lost, and changes nothing without --yes. The node must be stopped.',
    )
    .option('--yes', 'do it')
    .action(async ({ yes = false }: { readonly yes?: boolean }) =>
      (await import('./recover.js')).recoverNode(yes, calledAs),
    );
}

function resetPasswordCommand(): Command {
  return aCommand('reset-password', { usage: '[E-MAIL] [--password-stdin]' })
    .summary('give a user a new password, on the machine of a node')
    .description(
      'Gives a user of the running cluster a new password, and ends all their logins. Run it on the machine of any ' +
        'node, with the DATA_DIR of that node, as its account or as root.',
    )
    .argument('[e-mail]', 'whose; it may be left out when there is one administrator')
    .option('--password-stdin', 'read the password from a pipe, or ask for it; without this one is generated')
    .action(async (email: string | undefined, { passwordStdin }: { readonly passwordStdin?: boolean }) => {
      const given = [...(email === undefined ? [] : [email]), ...(passwordStdin ? ['--password-stdin'] : [])];
      process.exitCode = await (await import('./reset-password.js')).resetPassword(given);
    });
}

/** The exit code is 2 when something was typed wrongly; the commands set any other. */
export async function run(command: Command, given: readonly string[]): Promise<void> {
  try {
    if (given.length === 0 && command.commands.length > 0) command.outputHelp();
    else await command.parseAsync(withoutVainHelp(command, given), { from: 'user' });
  } catch (error) {
    // Commander has printed the message already. It also ends --help and --version with an error.
    if (!(error instanceof CommanderError)) throw error;
    process.exitCode = error.exitCode === 0 ? 0 : 2;
  }
}

/** Without this, `help` with an unknown command would show the list of commands, and not that the command is unknown. */
function withoutVainHelp({ commands }: Command, given: readonly string[]): readonly string[] {
  const [first, about] = given;
  const isVain = first === 'help' && about !== undefined && commands.every((command) => command.name() !== about);
  return isVain ? given.slice(1) : given;
}

interface Manner {
  /** How the command is called, if that is by a file or an npm script. */
  readonly calledAs?: string | undefined;
  readonly usage: string;
  readonly afterError?: string;
}

function aCommand(name: string, { calledAs = `${ours} ${name}`, usage, afterError }: Manner): Command {
  const line = `${calledAs} ${usage}`.trimEnd();
  const hints = [`Usage: ${line}`, ...(afterError === undefined ? [] : [afterError]), `More: ${calledAs} --help`];
  return new Command(name)
    .exitOverride()
    .configureOutput({
      writeOut: (text) => say(process.stdout, text),
      writeErr: (text) => say(process.stderr, text),
    })
    .configureHelp({ commandUsage: () => line })
    .helpOption('-h, --help', 'show this')
    .showHelpAfterError(hints.join('\n'));
}

function requireText(value: string): string {
  if (value === '') throw new InvalidArgumentError('It is empty.');
  return value;
}

function requireUrl(value: string): string {
  // `localhost:8080` would be a valid URL, with the scheme localhost.
  if (!/^https?:\/\//i.test(value) || !URL.canParse(value))
    throw new InvalidArgumentError('It takes a URL with http:// or https://, such as http://127.0.0.1:8080.');
  return value;
}
