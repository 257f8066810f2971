import type { Command } from 'commander';
import { type Api, isId } from '../../api/api';
import { ApiError } from '../../api/api-error';
import { findProject, listVisibleProjects } from '../../api/find-project';
import { abortCommand } from '../../terminal/command-error';
import { type Context, defineCommand, withContext } from '../shared/command';
import { ifMissingOption, type IfMissingOptions, unlessExisting } from '../shared/if-missing';
import { type CreatedProject, showCopy } from './show-copy';
import { showKey } from './show-key';

interface Options extends IfMissingOptions {
  readonly description?: string;
  readonly like?: string;
}

export const createProjectCommand = (): Command =>
  defineCommand('create', 'Create a project and print its API key, which is shown only once', [
    'cg project create shop --description "Online shop"',
    '# Start a service with the environments, roles and protections of another project',
    'cg project create checkout --like service-template',
  ])
    .argument('<name>', 'Project name')
    .option('--description <text>', 'Description of the project')
    .option('--like <project>', "Copy this project's environments, roles, protections and safeguards")
    .addOption(ifMissingOption('project'))
    .addHelpText(
      'after',
      '\nWith --like, each line of the output has the name of the project or an environment, and its API key. You get a key only where you are an admin.',
    )
    .action(
      withContext(async (context, name: string, options: Options) => {
        const { api, out } = context;
        const created = await unlessExisting(createProject(api, name, options), options);
        if (!created) return reportExisting(context, name);
        if (options.like !== undefined) return showCopy(context, created, { label: name, sourceLabel: options.like });
        await showKey(out, created, { id: created.id, projectLabel: name });
        out.message(`Created project ${name}. Services use the API key to read its configs.`);
      }),
    );

async function createProject(api: Api, name: string, { description, like }: Options): Promise<CreatedProject> {
  const sourceId = like === undefined ? undefined : await findBaseProjectId(api, like);
  try {
    return await api.change<CreatedProject>('POST', '/v1/projects', { name, description, like: sourceId });
  } catch (error) {
    if (error instanceof ApiError && error.status === 403 && like === undefined)
      error.advice = ['If your team has a project that its admins may copy, add --like PROJECT.'];
    throw error;
  }
}

async function findBaseProjectId(api: Api, nameOrId: string): Promise<string> {
  if (isId(nameOrId)) return nameOrId;
  const { id, parentId } = await findProject(api, nameOrId);
  if (parentId === null) return id;
  return abortCommand(
    'failed',
    `${nameOrId} is an environment. Name its base project, or create an environment like it with cg env create --like.`,
  );
}

/** The name may belong to another team's project, which a script must not mistake for its own. */
async function reportExisting({ api, out }: Context, name: string): Promise<void> {
  const projects = await listVisibleProjects(api);
  const existing = projects.find((project) => project.parentId === null && project.name === name.trim());
  if (!existing) abortCommand('failed', `A project in which you have no role is named ${name}. Choose another name.`);
  out.object(existing, '');
  out.message(`Project ${name} already exists. Nothing was changed.`);
}
