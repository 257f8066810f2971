import { Command, CommanderError, InvalidArgumentError } from 'commander';
import { settingDefinitions } from '../../common/settings/settings';
import { release } from '../../common/release';
import { printText } from '../../common/print';
import type { BackupOptions } from './backup';
import type { RestoreOptions } from './restore';

const programName = 'config-guardian';
const commonSettings = ['host', 'port', 'dataDir', 'databaseUrl', 'adminEmail', 'adminPassword', 'logLevel'] as const;

/** Builds the CLI. Each command's code is loaded only when it runs, so that help and usage errors are instant. */
export function program(): Command {
  const commands = [
    startCommand(),
    backupCommand(),
    restoreCommand(),
    recoverCommand(),
    resetPasswordCommand(),
    demoCommand(),
  ];
  const names = commands.map((command) => command.name()).join(', ');
  const root = createCommand(programName, {
    invocation: programName,
    usage: 'COMMAND',
    afterError: `Available commands: ${names}.`,
  })
    .description('Run and maintain a Config Guardian node.')
    .version(release, '-v, --version', 'show the version')
    .helpCommand('help [command]', 'show help for a command')
    .addHelpText(
      'after',
      `
A node is configured with environment variables; see ${programName} start --help.
Exit codes: 0 success, 1 failure, 2 invalid usage or an invalid setting.`,
    );
  for (const command of commands) root.addCommand(command);
  return root;
}

function startCommand(): Command {
  const variables = commonSettings.map(
    (key) => `  ${settingDefinitions[key].name.padEnd(16)}${settingDefinitions[key].description}`,
  );
  const example = `PORT=9000 ${programName} start`;
  return createCommand('start', {
    usage: '',
    afterError: `Configure the node with environment variables, not options: ${example}`,
  })
    .summary('start a node')
    .description('Start a node. It stores its data in DATA_DIR (default: ./data). Stop it with Ctrl-C or SIGTERM.')
    .addHelpText('after', ['', `Environment variables (for example, ${example}):`, ...variables].join('\n'))
    .addHelpText('after', '\nFor all variables, see docs/reference/configuration.md in this package.')
    .action(async () => (await import('./start.js')).start());
}

export function backupCommand(invocation?: string): Command {
  return createCommand('backup', { invocation, usage: '--out FILE [--url http://127.0.0.1:8080] [--force]' })
    .summary('back up a running cluster')
    .description(
      'Download a backup from any node of a running cluster. The file is verified before it gets its final name. ' +
        'Set BACKUP_TOKEN (or BACKUP_TOKEN_FILE) to a token from `cg token create NAME --backup`, or ADMIN_EMAIL ' +
        "and ADMIN_PASSWORD (or ADMIN_PASSWORD_FILE) to a system administrator's credentials.",
    )
    .requiredOption('--out <file>', 'the file to write', requireNonEmpty)
    .option('--url <url>', 'comma-separated node URLs, tried in order (default: from HOST and PORT)', parseUrls)
    .option('--force', 'overwrite an existing file')
    .option('--allow-stale', "if a current backup is impossible, save what the node's database holds")
    .option(
      '--keys-out <file>',
      'save the key that the node generated in DATA_DIR, if the backup needs it',
      requireNonEmpty,
    )
    .option('--no-keys-out', 'confirm that you already have a copy of the generated key')
    .action(async (options: BackupOptions) => (await import('./backup.js')).backUp(options));
}

export function restoreCommand(invocation?: string): Command {
  return createCommand('restore', { invocation, usage: 'FILE' })
    .summary('restore a backup into a stopped, empty node')
    .description(
      'Restore a backup into the node at DATA_DIR and DATABASE_URL. The node must be stopped and contain no data. ' +
        'It needs the keys of the backup in SECRETS_KEYS or SECRETS_KEYS_FILE.',
    )
    .argument('<file>', 'the backup file')
    .option('--without-secrets', 'restore even if keys are missing; their secrets stay encrypted')
    .option('--replaces-cluster', "stop the nodes of the backup's cluster if they return; omit it for a drill")
    .action(async (file: string, options: RestoreOptions) => (await import('./restore.js')).restore(file, options));
}

export function recoverCommand(invocation = `${programName} recover`): Command {
  return createCommand('recover', { invocation, usage: '[--yes]' })
    .summary('force a single-node cluster after permanent quorum loss')
    .description(
      'Turn this node into a new single-node cluster after the old one has permanently lost its quorum. Without ' +
        '--yes, only report what this node holds and what would be lost. The node must be stopped.',
    )
    .option('--yes', 'perform the recovery')
    .action(async ({ yes = false }: { readonly yes?: boolean }) =>
      (await import('./recover.js')).recoverNode(yes, invocation),
    );
}

interface ResetOptions {
  readonly passwordStdin?: boolean;
  readonly revokeTokens?: boolean;
}

function resetPasswordCommand(): Command {
  return createCommand('reset-password', { usage: '[E-MAIL] [--password-stdin] [--revoke-tokens]' })
    .summary("reset a user's password from a node's machine")
    .description(
      "Reset a user's password in the running cluster and end all their sessions. Run it on any node's machine, " +
        "with that node's DATA_DIR, as the node's user or as root.",
    )
    .argument('[e-mail]', "the user's email address; optional if there is only one administrator")
    .option('--password-stdin', 'read the password from stdin or a prompt instead of generating one')
    .option('--revoke-tokens', "also revoke the user's API tokens, in case someone else has used the account")
    .action(async (email: string | undefined, { passwordStdin, revokeTokens }: ResetOptions) => {
      const args = email === undefined ? [] : [email];
      if (passwordStdin) args.push('--password-stdin');
      if (revokeTokens) args.push('--revoke-tokens');
      process.exitCode = await (await import('./reset-password.js')).resetPassword(args);
    });
}

function demoCommand(): Command {
  return createCommand('demo', { usage: '[--port PORT]' })
    .description('try a staged rollout on temporary example data')
    .option('--port <port>', 'the port of the console on 127.0.0.1 (default: any free port)', parsePort)
    .action(async ({ port = 0 }: { readonly port?: number }) => (await import('../demo/demo.js')).runDemo(port));
}

/** Runs the CLI. Sets exit code 2 for usage errors; the commands set the other exit codes. */
export async function run(command: Command, args: readonly string[]): Promise<void> {
  try {
    if (args.length === 0 && command.commands.length > 0) command.outputHelp();
    else await command.parseAsync(rewriteUnknownHelp(command, args), { from: 'user' });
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
function rewriteUnknownHelp({ commands }: Command, args: readonly string[]): readonly string[] {
  const [first, topic] = args;
  const isUnknownTopic =
    first === 'help' && topic !== undefined && commands.every((command) => command.name() !== topic);
  return isUnknownTopic ? args.slice(1) : args;
}

interface CommandOptions {
  /** The invocation to show in help, if the command is run through a file or an npm script. */
  readonly invocation?: string | undefined;
  readonly usage: string;
  readonly afterError?: string;
}

function createCommand(
  name: string,
  { invocation = `${programName} ${name}`, usage, afterError }: CommandOptions,
): Command {
  const line = `${invocation} ${usage}`.trimEnd();
  const hints = [
    `Usage: ${line}`,
    ...(afterError === undefined ? [] : [afterError]),
    `For details, run: ${invocation} --help`,
  ];
  return new Command(name)
    .exitOverride()
    .configureOutput({
      writeOut: (text) => printText(process.stdout, text),
      writeErr: (text) => printText(process.stderr, text),
    })
    .configureHelp({ commandUsage: () => line })
    .helpOption('-h, --help', 'show this help')
    .showHelpAfterError(hints.join('\n'));
}

function requireNonEmpty(value: string): string {
  if (value === '') throw new InvalidArgumentError('It must not be empty.');
  return value;
}

function parseUrls(list: string): readonly string[] {
  return list.split(',').map((url) => requireUrl(url.trim()));
}

function parsePort(value: string): number {
  if (!/^\d+$/.test(value) || Number(value) > 65_535)
    throw new InvalidArgumentError('Expected a port number up to 65535, such as 8080.');
  return Number(value);
}

function requireUrl(value: string): string {
  // `localhost:8080` would parse as a URL with the scheme `localhost`.
  if (!/^https?:\/\//i.test(value) || !URL.canParse(value))
    throw new InvalidArgumentError('Expected an http:// or https:// URL, such as http://127.0.0.1:8080.');
  return value;
}
