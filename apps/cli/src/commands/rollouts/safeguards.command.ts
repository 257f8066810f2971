import type { Command } from 'commander';
import { formatCount } from '@config-guardian/values';
import type { Api } from '../../api/api';
import { ApiError } from '../../api/api-error';
import type { ApiSchemas } from '../../api/api-schemas';
import { shortId } from '../change-requests/change-request';
import { type Context, defineCommand, withContext } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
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
import type { Output } from '../shared/output';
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
import { addStagesOption, checkOption } from './rollout-options';
import { type Check, formatCheck, formatStages, type Stage } from './stages';
import { fetchSafeguards, type Safeguards } from './start-rollout';

interface Changes {
  /** `true` selects the default stages, and `false` makes stages optional. */
  readonly stages?: boolean | readonly Stage[];
  readonly check?: readonly Check[];
  readonly removeCheck?: readonly string[];
  readonly requireWork?: boolean;
  readonly sizeGuard?: boolean;
}

interface Options extends Changes {
  readonly allEnvironments?: true;
  readonly baseOnly?: true;
  readonly list?: true;
  readonly yes?: true;
  readonly weaken?: true;
}

type Result = Safeguards & Partial<ApiSchemas['UpdatedSafeguardsDto']>;

export function safeguardsCommand(): Command {
  const command = defineCommand(
    'safeguards',
    "Show or change a project's required stages and work, checks and size guard",
    [
      'cg safeguards shop/production',
      'cg safeguards shop/production --stages 10%/10m,50%/10m,100%/30m',
      `cg safeguards shop/production --check 'errors: sum by (pod) (rate(http_errors_total{pod=~"$holders"}[4m]) or 0 * rate(http_requests_total{pod=~"$holders"}[4m])) <= 0.05'`,
      'cg safeguards shop/production --require-work',
      'cg safeguards shop --size-guard --all-environments',
      'cg safeguards shop/production --no-stages --remove-check errors',
      "cg safeguards '*/production' --require-work --yes",
      "cg safeguards '*/production' --list",
    ],
  ).argument('[project]', projectOrPatternHelp);
  addStagesOption(command, 'Require a rollout for updates, at least as cautious as these stages or the default ones');
  return command
    .option('--no-stages', 'Do not require a rollout')
    .option(
      '--require-work',
      'Pass the stages of every rollout only after 20 successful requests or jobs with the change',
    )
    .option('--no-require-work', 'Require work only if an instance counts it, and let a change request opt out')
    .addOption(checkOption('Add or replace a Prometheus check that every rollout runs'))
    .option('--remove-check <name>', 'Remove a check. Repeatable', (name: string, earlier: readonly string[] = []) => [
      ...earlier,
      name,
    ])
    .option(
      '--size-guard',
      'Require --confirm if a list, object or text of ten or more entries or lines halves or doubles',
    )
    .option('--no-size-guard', 'Turn off the size guard')
    .addOption(allEnvironmentsOption("Do the same in each of the project's environments"))
    .addOption(baseOnlyOption())
    .addOption(listOption().conflicts(['stages', 'check', 'removeCheck', 'requireWork', 'sizeGuard']))
    .addOption(confirmPatternOption())
    .addOption(weakenOption())
    .addHelpText('after', '\nOmitted settings keep their values. Only system administrators can weaken safeguards.')
    .action(
      withContext(async (context, target: string | undefined, options: Options) => {
        const { allEnvironments, baseOnly, list, yes, weaken, ...changes } = options;
        const { api, out } = context;
        if (list) return listSettings(context, target, safeguardsKind(api));
        const projectName = requireProjectName(target);
        const matches = await findByPattern(api, projectName);
        if (matches) requireNoScope({ allEnvironments, baseOnly });
        if (matches && !hasChanges(changes)) return listSettings(context, projectName, safeguardsKind(api));
        const mode = matches || allEnvironments ? modeForMany(weaken, onlyTurnsOff(changes)) : {};
        if (matches) return changeMany(context, matches, changes, { yes, mode });
        const project = await findProject(api, projectName);
        const environments = await environmentsBelow(context, project, { allEnvironments, baseOnly });
        if (hasChanges(changes)) requireScope(project, environments, { allEnvironments, baseOnly });
        const labelOf = ({ name }: Project): string => `${project.name}/${name}`;
        const current = await fetchSafeguards(api, project.id);
        const unknown = changes.removeCheck?.find((name) => !current.checks.some((check) => check.name === name));
        if (unknown !== undefined && !allEnvironments)
          abortCommand('failed', `Nothing was changed: ${projectName} has no check "${unknown}".`);
        const updated = await applyChanges(api, project, current, changes, mode);
        out.object(updated, describeSafeguards(projectName, updated));
        warnAboutSchedules(out, updated);
        if (allEnvironments)
          return changeEach(environments, async (environment) => {
            const result = await applyChanges(
              api,
              environment,
              await fetchSafeguards(api, environment.id),
              changes,
              mode,
            );
            out.message(describeSafeguards(labelOf(environment), result));
            warnAboutSchedules(out, result);
          });
        for (const environment of environments)
          out.message(await describeUntouched(api, environment, labelOf(environment)));
      }),
    );
}

const hasChanges = (changes: Changes): boolean => Object.keys(changes).length > 0;

const onlyTurnsOff = ({ stages, check = [], requireWork, sizeGuard }: Changes): boolean =>
  !stages && check.length === 0 && !requireWork && !sizeGuard;

const safeguardsKind = (api: Api): SettingsKind<Safeguards> => ({
  read: ({ id }) => fetchSafeguards(api, id),
  toCells: ({ stages, checks, requireWork, sizeGuard }) => ({
    STAGES: stages ? formatStages(stages) : 'none',
    WORK: requireWork ? 'required' : 'optional',
    'SIZE GUARD': sizeGuard ? 'on' : 'off',
    CHECKS: checks.map(formatCheck).toSorted().join(' | ') || 'none',
  }),
});

async function changeMany(
  context: Context,
  projects: readonly Project[],
  changes: Changes,
  options: Pick<Options, 'yes'> & { readonly mode: WriteMode },
): Promise<void> {
  const { api, out } = context;
  const unknownChecks = new Set(changes.removeCheck);
  for (const { id } of projects)
    if (unknownChecks.size > 0)
      for (const { name } of (await fetchSafeguards(api, id)).checks) unknownChecks.delete(name);
  const [unknown] = unknownChecks;
  if (unknown !== undefined)
    abortCommand('failed', `Nothing was changed: no matching project has a check "${unknown}".`);
  const plan = (current: Safeguards): Safeguards => withChanges(current, changes);
  const write = async (project: Project, mode: WriteMode): Promise<void> =>
    warnAboutSchedules(out, await applyChanges(api, project, await fetchSafeguards(api, project.id), changes, mode));
  await changeSettings(context, projects, { ...safeguardsKind(api), plan, write }, options);
}

function withChanges(current: Safeguards, changes: Changes): Safeguards {
  const { stages = current.stages, check: added = [], removeCheck = [] } = changes;
  const dropped = new Set([...removeCheck, ...added.map(({ name }) => name)]);
  return {
    ...current,
    stages: stages === true ? current.defaultStages : stages || null,
    checks: [...current.checks.filter(({ name }) => !dropped.has(name)), ...added],
    sizeGuard: changes.sizeGuard ?? current.sizeGuard,
    requireWork: changes.requireWork ?? current.requireWork,
  };
}

async function applyChanges(
  api: Api,
  { id }: Project,
  current: Safeguards,
  changes: Changes,
  mode: WriteMode,
): Promise<Result> {
  if (!hasChanges(changes)) return current;
  const { stages, checks, sizeGuard } = withChanges(current, changes);
  return api.change('PUT', `/v1/projects/${id}/safeguards`, {
    stages,
    checks,
    sizeGuard,
    // The server keeps this one if it is omitted.
    requireWork: changes.requireWork,
    ...mode,
  });
}

function warnAboutSchedules(out: Output, { blockedSchedules = [] }: Result): void {
  for (const request of blockedSchedules)
    out.message(
      `Warning: the scheduled change request "${request.title}" will fail under these safeguards. ` +
        `For details, run: cg requests show ${shortId(request)}`,
    );
}

const describeSafeguards = (
  projectLabel: string,
  { stages, checks, requireWork, sizeGuard }: Safeguards,
): readonly string[] => [
  `Safeguards of ${projectLabel}:`,
  `  Required stages: ${stages ? formatStages(stages) : 'none'}`,
  `  Work in each stage: ${requireWork ? 'required' : 'optional'}`,
  `  Size guard: ${sizeGuard ? 'on' : 'off'}`,
  `  Checks:${checks.length === 0 ? ' none' : ''}`,
  ...checks.map((check) => `    ${formatCheck(check)}`),
];

async function describeUntouched(api: Api, { id }: Project, label: string): Promise<string> {
  const safeguards = await fetchSafeguards(api, id).catch((error: unknown) => {
    if (!(error instanceof ApiError) || error.code !== 'project-not-found') throw error;
  });
  if (!safeguards) return `${label} keeps its own safeguards, which you cannot see.`;
  const { stages, checks, requireWork, sizeGuard } = safeguards;
  const parts = [
    ...(stages ? [`stages ${formatStages(stages)}`] : []),
    ...(checks.length > 0 ? [formatCount(checks.length, 'check')] : []),
    ...(requireWork ? ['required work'] : []),
    ...(sizeGuard ? ['size guard'] : []),
  ];
  return parts.length === 0 ? `${label} has NO safeguards.` : `${label} keeps its own safeguards: ${parts.join(', ')}.`;
}
