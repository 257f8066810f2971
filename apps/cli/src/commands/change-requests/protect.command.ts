import { type Command, InvalidArgumentError, Option } from 'commander';
import { formatCount } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Api } from '../../api/api';
import { type Context, defineCommand, parsePositiveInteger, withContext } from '../shared/command';
import { quoteForShell } from '../../terminal/shell-quoting';
import {
  allEnvironmentsOption,
  baseOnlyOption,
  changeEach,
  environmentsBelow,
  requireNoScope,
  requireScope,
} from '../shared/sibling-environments';
import { findProject, type Project } from '../../api/find-project';
import { findByPattern } from '../../api/project-pattern';
import {
  changeSettings,
  confirmPatternOption,
  listOption,
  listSettings,
  modeForMany,
  projectOrPatternHelp,
  requireProjectName,
  type SettingsKind,
  weakenOption,
  type WriteMode,
} from '../shared/many-projects';
import { warnIfProjectLacksApprovers, nameApprovers } from './approvers';
import { warnAboutBlockedRequests } from './remaining-requests';

type Protection = ApiSchemas['ProtectionDto'];

interface Options {
  readonly approvals?: number;
  readonly undoHours?: number;
  readonly emergency?: Protection['emergency'];
  readonly secrets?: boolean;
  /** False for --no-approvers. */
  readonly approvers?: readonly string[] | false;
  readonly lift?: true;
  readonly allEnvironments?: true;
  readonly baseOnly?: true;
  readonly list?: true;
  readonly yes?: true;
  readonly weaken?: true;
}

const parseHours = (text: string): number => (text === '0' ? 0 : parsePositiveInteger(text));

/** The names of LDAP groups contain commas, so a comma can be escaped. */
function parseApprovers(text: string, earlier: Options['approvers']): readonly string[] {
  const entries = text.split(/(?<!\\),/).map((entry) => entry.trim().replaceAll('\\,', ','));
  if (entries.includes('')) throw new InvalidArgumentError('An entry is empty. To clear the list, use --no-approvers.');
  return [...(earlier || []), ...entries];
}

export const protectCommand = (): Command =>
  defineCommand('protect', 'Require approval for every change to a project', [
    'cg protect shop/production',
    'cg protect shop/production --approvals 2 --emergency admin',
    'cg protect shop/production --approvers ada@example.com,team:sre',
    'cg protect shop --all-environments',
    'cg protect shop/production --lift',
    "cg protect '*/production' --approvals 2 --yes",
    "cg protect '*/production' --list",
  ])
    .argument('[project]', projectOrPatternHelp)
    .option('--approvals <n>', 'Number of approvals required, from 1 to 5. Authors do not count', parsePositiveInteger)
    .option('--undo-hours <hours>', 'Hours during which the latest change can be undone without approval', parseHours)
    .addOption(
      new Option('--emergency <role>', 'Minimum role that may make emergency changes').choices([
        'admin',
        'editor',
        'nobody',
      ]),
    )
    .option('--secrets', 'Require the approvals and any required stages for rotations too, as a new protection does')
    .option('--no-secrets', 'Let every editor rotate secrets immediately')
    .option(
      '--approvers <list>',
      'Let only these users, teams and SSO groups approve: email addresses, team:NAME and group:NAME, separated by commas',
      parseApprovers,
    )
    .option('--no-approvers', 'Let everyone approve who has the role for the change')
    .addOption(
      new Option('--lift', 'Remove the protection').conflicts([
        'approvals',
        'undoHours',
        'emergency',
        'secrets',
        'approvers',
      ]),
    )
    .addOption(allEnvironmentsOption("Do the same in each of the project's environments"))
    .addOption(baseOnlyOption())
    .addOption(listOption().conflicts(['approvals', 'undoHours', 'emergency', 'secrets', 'approvers', 'lift']))
    .addOption(confirmPatternOption())
    .addOption(weakenOption())
    .addHelpText(
      'after',
      '\nOmitted settings keep their values. Only system administrators can remove or weaken protection.',
    )
    .action(
      withContext(async (context, name: string | undefined, options: Options) => {
        const { api, out } = context;
        const { lift, allEnvironments, baseOnly, list, yes, weaken, ...requested } = options;
        if (list) return listSettings(context, name, protectionKind(api));
        const projectName = requireProjectName(name);
        const matches = await findByPattern(api, projectName);
        if (matches) requireNoScope({ allEnvironments, baseOnly });
        const mode = matches || allEnvironments ? modeForMany(weaken, onlyTurnsOff(options)) : {};
        if (matches) return protectMany(context, matches, requested, { lift, yes, mode });
        const project = await findProject(api, projectName);
        const environments = await environmentsBelow(context, project, { allEnvironments, baseOnly });
        requireScope(project, environments, { allEnvironments, baseOnly });
        const labelOf = (environment: Project): string => `${project.name}/${environment.name}`;
        if (lift) out.message(await removeProtection(api, project, projectName));
        else {
          const updated = await setProtection(context, project, requested, mode);
          out.object(updated, await describeProtection(api, project, projectName, updated));
        }
        const changeEnvironment = async (environment: Project): Promise<void> => {
          if (lift) return out.message(await removeProtection(api, environment, labelOf(environment)));
          const updated = await setProtection(context, environment, requested, mode);
          out.message(await describeProtection(api, environment, labelOf(environment), updated));
        };
        if (allEnvironments) {
          const affected = lift ? environments.filter(({ isProtected }) => isProtected !== false) : environments;
          return changeEach(affected, changeEnvironment);
        }
        const untouched = environments.flatMap((environment) => {
          if (environment.isProtected === undefined) return [];
          if (!environment.isProtected) return lift ? [] : `${labelOf(environment)} is NOT protected.`;
          return `${labelOf(environment)} ${lift ? 'is still protected' : 'keeps its own protection settings'}.`;
        });
        out.message(untouched);
      }),
    );

/** Whether the options are only `--lift` or `--no-...` flags. Such a command needs no `--weaken`. */
function onlyTurnsOff({ lift, approvals, undoHours, emergency, secrets, approvers }: Options): boolean {
  const changes = [approvals, undoHours, emergency, secrets, approvers].filter((value) => value !== undefined);
  return lift === true || (changes.length > 0 && changes.every((value) => value === false));
}

const protectionPath = ({ id }: Project): string => `/v1/projects/${id}/protection`;

const protectionKind = (api: Api): SettingsKind<Protection> => ({
  read: (project) => api.get<Protection>(protectionPath(project)),
  async toCells({ approvals, undoHours, emergency, secrets, approvers = [], approverTeams }, project) {
    if (approvals === 0) return { APPROVALS: '0', 'UNDO HOURS': '-', EMERGENCY: '-', SECRETS: '-', APPROVERS: '-' };
    const names = approvers.length === 0 ? ['any editor'] : await nameApprovers(api, project, approvers, approverTeams);
    return {
      APPROVALS: String(approvals),
      'UNDO HOURS': String(undoHours),
      EMERGENCY: emergency,
      SECRETS: secrets ? 'yes' : 'no',
      APPROVERS: names.toSorted().join(', '),
    };
  },
});

function protectMany(
  context: Context,
  projects: readonly Project[],
  requested: Options,
  { lift, ...options }: Pick<Options, 'lift' | 'yes'> & { readonly mode: WriteMode },
): Promise<void> {
  const { api } = context;
  const plan = (current: Protection): Protection => {
    if (lift) return { ...current, approvals: 0 };
    const { approvers = current.approvers, ...settings } = requested;
    const defaults = current.approvals === 0 && { approvals: 1, secrets: true };
    return { ...current, ...defaults, ...settings, approvers: approvers ? [...approvers] : [] };
  };
  const write = (project: Project, mode: WriteMode): Promise<unknown> =>
    lift ? api.change('DELETE', protectionPath(project)) : setProtection(context, project, requested, mode);
  return changeSettings(context, projects, { ...protectionKind(api), plan, write }, options);
}

async function setProtection(
  context: Context,
  project: Project,
  requested: Options,
  mode: WriteMode,
): Promise<Protection> {
  const { api } = context;
  const current = await api.get<Protection>(protectionPath(project));
  // The server keeps `secrets` and `approvers` if they are omitted.
  const body = {
    approvals: current.approvals || 1,
    undoHours: current.undoHours,
    emergency: current.emergency,
    ...requested,
    approvers: requested.approvers === false ? [] : requested.approvers,
    ...mode,
  };
  const send = (): Promise<Protection> => api.change<Protection>('PUT', protectionPath(project), body);
  if (mode.dryRun) return send();
  const updated = await warnAboutBlockedRequests(context, project.id, send);
  if (updated.approvers) await warnIfProjectLacksApprovers(context, project);
  return updated;
}

/** Returns the message to print. */
async function removeProtection(api: Api, project: Project, projectLabel: string): Promise<string> {
  const current = await api.get<Protection>(protectionPath(project));
  await api.change('DELETE', protectionPath(project));
  const approvers = current.approvers?.map((approver) => approver.replaceAll(',', '\\,')).join();
  const settings = [
    `--approvals ${current.approvals || 1} --undo-hours ${current.undoHours} --emergency ${current.emergency}`,
    ...(current.approvals > 0 && !current.secrets ? ['--no-secrets'] : []),
    ...(approvers ? [`--approvers ${quoteForShell(approvers)}`] : []),
  ];
  const protectAgain = `cg protect ${quoteForShell(projectLabel)} ${settings.join(' ')}`;
  return `${projectLabel} is no longer protected. To protect it again, run: ${protectAgain}`;
}

async function describeProtection(
  api: Api,
  project: Project,
  projectLabel: string,
  { approvals, undoHours, emergency, secrets, approvers, approverTeams }: Protection,
): Promise<string> {
  const required = formatCount(approvals, 'approval');
  const undo =
    undoHours === 0
      ? 'Undoing a change also requires approval.'
      : `The latest change made under protection can be undone without approval for ${undoHours} h.`;
  const emergencyRule =
    emergency === 'nobody' ? 'Emergency changes are disabled.' : `Emergency changes require the ${emergency} role.`;
  const subject = secrets ? `${projectLabel} and its secrets` : projectLabel;
  const sentences = [`Changes to ${subject} require ${required}.`, undo, emergencyRule];
  if (approvers) {
    const names = await nameApprovers(api, project, approvers, approverTeams);
    sentences.push(`Approvers: ${names.join(', ')}.`);
  }
  return sentences.join(' ');
}
