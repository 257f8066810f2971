import type { Command } from 'commander';
import type { Api } from '../../api/api';
import { warnIfProjectLacksApprovers } from '../change-requests/approvers';
import { warnAboutFailedCheck } from '../change-requests/failed-checks';
import { type Context, defineCommand, defineGroup, withContext } from '../shared/command';
import { quoteForShell } from '../../terminal/shell-quoting';
import { findEnvironment, type Project } from '../../api/find-project';
import { type CreatedProject, showCopy } from '../projects/show-copy';
import { showKey } from '../projects/show-key';
import { ifMissingOption, type IfMissingOptions, unlessExisting } from '../shared/if-missing';
import { formatProtected, listAllEnvironments } from '../shared/sibling-environments';

export const environmentsCommand = (): Command =>
  defineGroup('env', "Manage a project's environments, such as staging", [listCommand(), createCommand()]);

const listCommand = (): Command =>
  defineCommand('list', 'List the environments of a project', ['cg env list -p shop']).action(
    withContext(async (context) => {
      const { id, name, parentId } = await context.currentProject({ acceptsBaseName: true });
      const items = await listAllEnvironments(context, { id: parentId ?? id });
      if (items.length === 0) context.out.message(`${name} has no environments that you can see.`);
      context.out.list(items, {
        NAME: (environment) => environment.name,
        'MY ROLE': ({ myRole }) => myRole,
        'API KEY': ({ apiKeyHint }) => `…${apiKeyHint}`,
        PROTECTED: formatProtected,
      });
    }),
  );

interface CreateOptions extends IfMissingOptions {
  readonly like?: string;
}

const inheritanceHelp = `
It starts with the protection and safeguards of the project, except for Prometheus checks.
A production, such as production-eu, takes those of the existing production.`;

const createCommand = (): Command =>
  defineCommand('create', 'Create an environment and print its API key, which is shown only once', [
    'cg env create staging -p shop',
    'cg env create production-eu --like production -p shop',
  ])
    .argument('<name>', 'Environment name')
    .option('--like <environment>', "Copy this environment's roles, protection and safeguards")
    .addOption(ifMissingOption('environment'))
    .addHelpText('after', inheritanceHelp)
    .action(
      withContext(async (context, environmentName: string, options: CreateOptions) => {
        const { api, out } = context;
        const base = await findBaseProject(context);
        const label = `${base.name}/${environmentName}`;
        const source = options.like === undefined ? undefined : await findSibling(api, base, options.like);
        const body = { name: environmentName, like: source?.id };
        const creation = api.change<CreatedProject>('POST', `/v1/projects/${base.id}/environments`, body);
        const created = await unlessExisting(creation, options);
        if (!created) return reportExisting(context, base, environmentName);
        if (source) await showCopy(context, created, { label, sourceLabel: source.name });
        else {
          await showKey(out, created, { id: created.id, projectLabel: label });
          out.message(`Created ${label}.`);
        }
        const isProtected = await reportProtection(context, base, created);
        const promotion = `cg promote ${quoteForShell(environmentName)}${isProtected ? ' --request' : ''}`;
        out.message(`It is empty. To copy the configs of ${base.name} into it, run: ${promotion}`);
      }),
    );

/** Returns whether the new environment is protected. Only lists of projects report that. */
async function reportProtection(context: Context, base: Project, created: Project): Promise<boolean> {
  const environments = await listAllEnvironments(context, base).catch(warnAboutFailedCheck(context, 'its protection'));
  if (!environments?.find(({ id }) => id === created.id)?.isProtected) return false;
  context.out.message('It is protected from the start.');
  await warnIfProjectLacksApprovers(context, created);
  return true;
}

/** Accepts `production` and `shop/production`. */
function findSibling(api: Api, base: Project, name: string): Promise<Project> {
  const prefix = `${base.name}/`;
  return findEnvironment(api, base, name.startsWith(prefix) ? name.slice(prefix.length) : name);
}

async function reportExisting(context: Context, base: Project, name: string): Promise<void> {
  const existing = (await listAllEnvironments(context, base)).find((environment) => environment.name === name.trim());
  if (existing) context.out.object(existing, '');
  context.out.message(`${base.name}/${name} already exists. Nothing was changed.`);
}

/** Resolves the base project, even if the current project is one of its environments. */
export async function findBaseProject({ api, currentProject }: Context): Promise<Project> {
  const project = await currentProject();
  return project.parentId === null ? project : api.get<Project>(`/v1/projects/${project.parentId}`);
}
