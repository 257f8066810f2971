import { type Command, Option } from 'commander';
import { resolveAccess } from '../../api/access';
import { SessionStore } from '../../api/session-store';
import { Api } from '../../api/api';
import { findProject, type LookupOptions, type Project } from '../../api/find-project';
import { parsePastTime } from '../../terminal/time-arguments';
import { abortCommand } from '../../terminal/command-error';
import { defineCommand } from '../../terminal/define-command';
import { getExamples, isComment } from '../../terminal/examples';
import { type Format, Output } from './output';
import { Progress } from '../../terminal/progress';
import { type RiskOptions, Risks } from './risky-changes';
import { findAdvice } from './warning-advice';
import { quoteForShell } from '../../terminal/shell-quoting';

export * from '../../terminal/define-command';

interface GlobalOptions extends RiskOptions {
  readonly output?: Format;
  readonly profile?: string;
  readonly project?: string;
}

/** The dependencies that are passed to every command. */
export interface Context {
  readonly out: Output;
  readonly progress: Progress;
  readonly env: NodeJS.ProcessEnv;
  readonly sessions: SessionStore;
  readonly profile: string;
  /** The value of `--project`. */
  readonly projectFlag: string | undefined;
  /**
   * The `-p` and `--profile` flags that the user passed, such as ` -p shop --profile work`. Append them to any
   * suggested command, or it could act on another project.
   */
  readonly targetFlags: string;
  /** The part of `targetFlags` for a suggested command that names its own project. */
  readonly profileFlags: string;
  /** Settles the risks of the command's writes, according to its flags. */
  readonly risks: Risks;
  /** The API client, authenticated with the user's session or token. Fails with `login-needed` if there is neither. */
  readonly api: Api;
  /**
   * Resolves the project from `--project`, `CG_PROJECT` or the session. Falls back to the only project that the user
   * can see.
   */
  readonly currentProject: (options?: LookupOptions) => Promise<Project>;
}

/** Defines a command with subcommands, such as `cg role`. Its help shows the first example of each subcommand. */
export function defineGroup(name: string, summary: string, commands: readonly Command[]): Command {
  const examples = commands.flatMap((command) => getExamples(command).find((line) => !isComment(line)) ?? []);
  const group = defineCommand(name, summary, examples).helpCommand('help [command]', 'Show help for a command');
  for (const command of commands) group.addCommand(asSubcommand(name, command));
  return group;
}

export const asSubcommand = (groupName: string, command: Command): Command =>
  command.showHelpAfterError(`Run \`cg ${groupName} ${command.name()} --help\` for usage.`);

const csvCommands = new WeakSet<Command>();

/** Marks a command whose whole output is one list, and so can be CSV. */
export function withCsvOutput(command: Command): Command {
  csvCommands.add(command);
  return command;
}

/** Wraps a command's action to pass it a `Context`, followed by commander's arguments and options. */
export const withContext =
  <Args extends unknown[]>(action: (context: Context, ...args: Args) => Promise<void>) =>
  async (...args: [...Args, Command]): Promise<void> => {
    const command = args.at(-1) as Command;
    const options = command.optsWithGlobals<GlobalOptions>();
    if (options.output === 'csv' && !csvCommands.has(command))
      abortCommand('failed', '-o csv only works for cg access and cg audit list. Use -o json instead.');
    const context = createContext(options);
    await action(context, ...(args.slice(0, -1) as Args));
    context.risks.finishDryRun();
  };

export function createContext(options: GlobalOptions): Context {
  const { output, profile: profileFlag, project } = options;
  const env = process.env;
  const sessions = new SessionStore(env);
  const profile = profileFlag ?? (env['CG_PROFILE'] || 'default');
  const progress = new Progress();
  let cachedApi: Api | undefined;
  const api = (): Api => (cachedApi ??= new Api(resolveAccess(env, sessions, profile), progress));
  const profileFlags = profileFlag ? ` --profile ${quoteForShell(profileFlag)}` : '';
  const targetFlags = (project === undefined ? '' : ` -p ${quoteForShell(project)}`) + profileFlags;
  return {
    out: new Output(output),
    progress,
    env,
    sessions,
    profile,
    projectFlag: project,
    targetFlags,
    profileFlags,
    risks: new Risks(options, env, (finding) => findAdvice(api, targetFlags, finding)),
    get api() {
      return api();
    },
    currentProject(lookup) {
      const sessionProject = env['CG_TOKEN'] ? undefined : sessions.get(profile)?.project;
      return findProject(api(), project ?? (env['CG_PROJECT'] || sessionProject), lookup);
    },
  };
}

/** The option for commands that support point-in-time reads. */
export const asOfOption = (): Option =>
  new Option('--as-of <time>', 'Point in time: 2h, "yesterday 18:00" or 2026-12-24T18:00').argParser((text: string) =>
    parsePastTime(text, { option: '--as-of', now: new Date() }).toISOString(),
  );

/** The reason for a change, which is stored in the history and the audit log. */
export const noteOption = (): Option => new Option('--note <text>', 'Reason for the change, shown in the history');
