import type { Command } from 'commander';
import { replaceCommand } from './commands/activity/replace-text.command';
import { activityCommand } from './commands/activity/show-activity.command';
import { undoCommand } from './commands/activity/undo-change.command';
import { loginCommand } from './commands/auth/login.command';
import { logoutCommand } from './commands/auth/logout.command';
import { whoamiCommand } from './commands/auth/whoami.command';
import { agentCommand } from './agent/agent.command';
import { createRootCommand, skipGlobalOptions } from './terminal/define-command';
import { withExamples } from './terminal/examples';
import { addCompletion } from './commands/completion/completion';
import { compareCommand } from './commands/configs/compare-configs.command';
import { deleteCommand } from './commands/configs/delete-config.command';
import { editCommand } from './commands/configs/edit-config.command';
import { getCommand } from './commands/configs/get-config.command';
import { listCommand } from './commands/configs/list-configs.command';
import { rollbackCommand } from './commands/configs/rollback-config.command';
import { setCommand } from './commands/configs/set-config.command';
import { unsetCommand } from './commands/configs/unset-value.command';
import { historyCommand } from './commands/configs/show-history.command';
import { watchCommand } from './commands/configs/watch-configs.command';
import { flagCommand } from './commands/flags/flags.command';
import { applyCommand } from './commands/gitops/apply-directory.command';
import { diffCommand } from './commands/gitops/diff-directory.command';
import { pullCommand } from './commands/gitops/pull-directory.command';
import { importCommand } from './commands/import/import.command';
import { initCommand } from './commands/init/init.command';
import { accessCommand } from './commands/operations/access.command';
import { auditCommand } from './commands/operations/audit.command';
import { apiCommand } from './commands/operations/call-api.command';
import { clusterCommand } from './commands/operations/cluster.command';
import { apiKeyCommand } from './commands/projects/api-keys.command';
import { projectCommand } from './commands/projects/projects.command';
import {
  approveCommand,
  publishCommand,
  rejectCommand,
  withdrawCommand,
} from './commands/change-requests/decide-request.commands';
import { protectCommand } from './commands/change-requests/protect.command';
import { requestsCommand } from './commands/change-requests/requests.command';
import { eraseCommand } from './commands/retention/erase-versions.command';
import { retentionCommand } from './commands/retention/retention.command';
import { rolloutCommand } from './commands/rollouts/rollouts.command';
import { safeguardsCommand } from './commands/rollouts/safeguards.command';
import { schemaCommand } from './commands/schemas/schemas.command';
import { secretCommand } from './commands/secrets/secrets.command';
import { linkCommand } from './commands/shares/links.command';
import { shareCommand } from './commands/shares/shares.command';
import { roleCommand } from './commands/users/roles.command';
import { teamCommand } from './commands/users/teams.command';
import { tokenCommand } from './commands/users/tokens.command';
import { userCommand } from './commands/users/users.command';
import { webhookCommand } from './commands/webhooks/webhooks.command';
import { environmentsCommand } from './commands/environments/environments.command';
import { promoteCommand } from './commands/environments/promote.command';
import { typesCommand } from './commands/type-generator/generate-types.command';
import { runCommand } from './commands/run/run-program.command';
import { waitCommand } from './commands/configs/wait-for-version.command';

/** The arrow functions keep the bundle from loading a command's module before the command is needed. */
const commandsByHeading: Readonly<Record<string, Readonly<Record<string, () => Command>>>> = {
  'Authentication:': { login: () => loginCommand(), logout: () => logoutCommand(), whoami: () => whoamiCommand() },
  'Reading configs:': {
    list: () => listCommand(),
    get: () => getCommand(),
    history: () => historyCommand(),
    activity: () => activityCommand(),
    compare: () => compareCommand(),
    watch: () => watchCommand(),
    flag: () => flagCommand(),
  },
  'Changing configs:': {
    set: () => setCommand(),
    unset: () => unsetCommand(),
    edit: () => editCommand(),
    replace: () => replaceCommand(),
    undo: () => undoCommand(),
    rollback: () => rollbackCommand(),
    delete: () => deleteCommand(),
    secret: () => secretCommand(),
  },
  'Change requests:': {
    requests: () => requestsCommand(),
    approve: () => approveCommand(),
    reject: () => rejectCommand(),
    publish: () => publishCommand(),
    withdraw: () => withdrawCommand(),
  },
  'Rollouts:': { rollout: () => rolloutCommand(), safeguards: () => safeguardsCommand() },
  'GitOps:': { pull: () => pullCommand(), diff: () => diffCommand(), apply: () => applyCommand() },
  'Migration:': { init: () => initCommand(), import: () => importCommand() },
  'Environments:': { env: () => environmentsCommand(), promote: () => promoteCommand() },
  'Shared configs:': { share: () => shareCommand(), link: () => linkCommand() },
  'Administration:': {
    project: () => projectCommand(),
    protect: () => protectCommand(),
    retention: () => retentionCommand(),
    erase: () => eraseCommand(),
    schema: () => schemaCommand(),
    user: () => userCommand(),
    team: () => teamCommand(),
    role: () => roleCommand(),
    'api-key': () => apiKeyCommand(),
    token: () => tokenCommand(),
    webhook: () => webhookCommand(),
  },
  'Operations:': {
    cluster: () => clusterCommand(),
    audit: () => auditCommand(),
    access: () => accessCommand(),
    api: () => apiCommand(),
  },
  'Development:': { run: () => runCommand(), types: () => typesCommand(), wait: () => waitCommand() },
  'Sidecar:': { agent: () => agentCommand() },
};

const examples = ['cg login https://config.example.com', 'cg list -p shop', "cg set 'checkout#/port' 9090 -p shop"];

export function createProgram(isNeeded: (name: string) => boolean = () => true): Command {
  const root = withExamples(createRootCommand(), examples)
    .description('Manage Config Guardian from the command line.')
    .showHelpAfterError('Run `cg --help` to list the commands.')
    .addHelpText(
      'after',
      '\nExit codes: 0 success, 1 differences or invalid content, 2 error, 4 login required, 130 interrupted.',
    );
  for (const [heading, commands] of Object.entries(commandsByHeading)) {
    root.commandsGroup(heading);
    for (const [name, create] of Object.entries(commands)) if (isNeeded(name)) root.addCommand(create());
  }
  return root.commandsGroup('Shell:').helpCommand('help [command]', 'Show help for a command');
}

/** Builds the program with shell completion. */
export async function createProgramWithCompletion(args: readonly string[]): Promise<Command> {
  const root = createProgram();
  await addCompletion(root, args);
  return root;
}

/** Builds only the command that the arguments name. Help, completion, aliases and unknown names need all commands. */
export async function createProgramFor(args: readonly string[]): Promise<Command> {
  const name = skipGlobalOptions(args)[0];
  const root = createProgram((candidate) => candidate === name);
  const printsVersion = name === '-V' || args[0] === '--version';
  return root.commands.length > 0 || printsVersion ? root : createProgramWithCompletion(args);
}
