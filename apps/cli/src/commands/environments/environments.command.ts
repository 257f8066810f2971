import type { Command } from 'commander';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Context } from '../shared/command';
import { defineCommand, defineGroup, withContext } from '../shared/command';
import { quoteForShell } from '../../terminal/shell-quoting';
import type { Project } from '../../api/find-project';
import { showKey } from '../projects/show-key';
import { formatProtected, listAllEnvironments, warnIfUnprotected } from '../shared/sibling-environments';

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

const createCommand = (): Command =>
  defineCommand('create', 'Create an environment and print its API key, which is shown only once', [
    'cg env create staging -p shop',
  ])
    .argument('<name>', 'Environment name')
    .action(
      withContext(async (context, environmentName: string) => {
        const base = await findBaseProject(context);
        const { id, name } = base;
        const path = `/v1/projects/${id}/environments`;
        const created = await context.api.change<ApiSchemas['CreatedProjectDto']>('POST', path, {
          name: environmentName,
        });
        await showKey(context.out, created, { id: created.id, projectLabel: `${name}/${environmentName}` });
        context.out.message(
          `Created ${name}/${environmentName}. It is empty. To copy the configs of ${name} into it, run: cg promote ${quoteForShell(environmentName)}`,
        );
        warnIfUnprotected(context, base, created);
      }),
    );

/** Resolves the base project, even if the current project is one of its environments. */
export async function findBaseProject({ api, currentProject }: Context): Promise<Project> {
  const project = await currentProject();
  return project.parentId === null ? project : api.get<Project>(`/v1/projects/${project.parentId}`);
}
