import { type Command, InvalidArgumentError } from 'commander';
import { formatCount } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import { requireConfirmation } from '../../terminal/prompt';
import { type Context, defineCommand, defineGroup, parsePositiveInteger, withContext } from '../shared/command';
import { allEnvironmentsOption, changeEach, environmentsBelow } from '../shared/sibling-environments';
import { findProject, type Project } from '../../api/find-project';

type Policy = ApiSchemas['RetentionDto'];

interface Options {
  readonly allEnvironments?: true;
  readonly yes?: true;
}

const projectArgument = ['<project>', 'Project name, or PROJECT/ENVIRONMENT'] as const;

export const retentionCommand = (): Command =>
  defineGroup('retention', 'Manage how long a project keeps the contents of old versions', [
    showCommand(),
    setCommand(),
    offCommand(),
  ]).addHelpText('after', '\nRequires a system administrator. Each environment has its own policy.');

const showCommand = (): Command =>
  defineCommand('show', 'Show the retention policy of a project and its environments', ['cg retention show shop'])
    .argument(...projectArgument)
    .action(
      withContext(async (context, projectName: string) => {
        const project = await findProject(context.api, projectName);
        const policy = await context.api.get<Policy>(retentionPath(project));
        context.out.object(policy, describePolicy(projectName, policy));
        await reportEnvironments(context, project, await environmentsBelow(context, project, {}));
      }),
    );

const setCommand = (): Command =>
  defineCommand('set', 'Permanently prune the contents of old versions, now and from now on', [
    '# Keep the last 100 versions of each config, and everything from the last 30 days',
    'cg retention set shop --versions 100 --days 30',
    'cg retention set shop --versions 10 --days 0 --all-environments --yes',
  ])
    .argument(...projectArgument)
    .requiredOption('--versions <n>', 'Number of newest versions that each config keeps', parsePositiveInteger)
    .requiredOption('--days <n>', 'Also keep every content that was current within this many days', parseDays)
    .addOption(allEnvironmentsOption("Do the same in each of the project's environments"))
    .option('--yes', 'Confirm the pruning')
    .action(
      withContext((context, projectName: string, { versions, days, ...options }: Policy & Options) =>
        changePolicy(context, projectName, { versions, days }, options),
      ),
    );

const offCommand = (): Command =>
  defineCommand('off', 'Stop pruning. Contents that were already pruned stay gone', [
    'cg retention off shop --all-environments',
  ])
    .argument(...projectArgument)
    .addOption(allEnvironmentsOption("Do the same in each of the project's environments"))
    .action(
      withContext((context, projectName: string, options: Options) =>
        changePolicy(context, projectName, { versions: null, days: null }, options),
      ),
    );

function parseDays(text: string): number {
  if (!/^\d{1,15}$/.test(text)) throw new InvalidArgumentError('Expected a number of days, such as 30 or 0.');
  return Number(text);
}

const retentionPath = ({ id }: Project): string => `/v1/projects/${id}/retention`;
const labelOf = (base: Project, { name }: Project): string => `${base.name}/${name}`;

async function changePolicy(
  context: Context,
  projectName: string,
  policy: Policy,
  { allEnvironments, yes }: Options,
): Promise<void> {
  const { api, out } = context;
  const project = await findProject(api, projectName);
  const environments = await environmentsBelow(context, project, { allEnvironments });
  if (policy.versions !== null && !yes) {
    const current = await api.get<Policy>(retentionPath(project));
    const labels = [projectName, ...(allEnvironments ? environments.map((each) => labelOf(project, each)) : [])];
    await requireConfirmation('Set this policy?', [
      describePolicy(projectName, current),
      `With the new policy, each config in ${labels.join(', ')} would keep ${describeKept(policy)}.`,
      'Older contents would be pruned immediately and permanently.',
    ]);
  }
  const save = (target: Project) => api.change<Policy>('PUT', retentionPath(target), policy);
  const saved = await save(project);
  out.object(saved, describePolicy(projectName, saved));
  if (allEnvironments)
    return changeEach(environments, async (environment) =>
      out.message(describePolicy(labelOf(project, environment), await save(environment))),
    );
  await reportEnvironments(context, project, environments);
  if (environments.length > 0) out.message('To change the environments too, add --all-environments.');
}

async function reportEnvironments(
  { api, out }: Context,
  base: Project,
  environments: readonly Project[],
): Promise<void> {
  for (const environment of environments)
    out.message(describePolicy(labelOf(base, environment), await api.get<Policy>(retentionPath(environment))));
}

const describeKept = ({ versions, days }: Policy): string =>
  `its last ${formatCount(versions ?? 0, 'version')}` +
  (days ? ` and every content that was current in the last ${formatCount(days, 'day')}` : '');

const describePolicy = (projectLabel: string, policy: Policy): string =>
  policy.versions === null
    ? `Retention is off in ${projectLabel}: nothing is pruned.`
    : `Each config in ${projectLabel} keeps ${describeKept(policy)}.`;
