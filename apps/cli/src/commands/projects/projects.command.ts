import type { Command } from 'commander';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Api } from '../../api/api';
import { defineCommand, defineGroup, parseDurationMs, withContext } from '../shared/command';
import {
  type DeletedResource,
  type DeletedResourceType,
  describeRestore,
  findDeleted,
  listDeleted,
  restoreAs,
} from '../deletions/deleted-resources';
import { quoteForShell } from '../../terminal/shell-quoting';
import { confirmDeletion } from '../deletions/deletion-preview';
import { formatProtected } from '../shared/sibling-environments';
import {
  findProject,
  labelOf,
  listVisibleProjects,
  type Project,
  qualifiedName,
  withoutNestedEnvironments,
} from '../../api/find-project';
import { acceptOption, withRiskOptions, yesOption } from '../shared/risky-changes';
import { createProjectCommand } from './create-project.command';
import { delegateCommand } from './delegate-project.command';
import { eraseProjectCommand } from './erase-project.command';
import { resolveNewName } from './project-names';
import { showKey } from './show-key';

const deletedProjects = (api: Api): DeletedResourceType<Project & DeletedResource> => ({
  noun: 'project',
  path: '/v1/projects',
  nameOf: (project) => qualifiedName(api, project),
});

export const projectCommand = (): Command =>
  defineGroup('project', 'Manage projects and their default API keys', [
    listCommand(),
    createProjectCommand(),
    renameCommand(),
    delegateCommand(),
    newKeyCommand(),
    deleteCommand(),
    restoreCommand(),
    eraseProjectCommand(),
  ]);

const listCommand = (): Command =>
  defineCommand('list', 'List the projects in which you have a role', ['cg project list', 'cg project list --deleted'])
    .option('--deleted', 'List deleted projects that can be restored')
    .action(
      withContext(async ({ api, out }, { deleted }: { readonly deleted?: true }) => {
        if (deleted) return listDeleted(api, out, deletedProjects(api));
        const projects = await listVisibleProjects(api);
        const items = withoutNestedEnvironments(projects);
        if (items.length === 0) out.message('You are not a member of any project.');
        out.list(items, {
          NAME: labelOf,
          'MY ROLE': ({ myRole }) => myRole,
          'API KEY': ({ apiKeyHint }) => `…${apiKeyHint}`,
          DESCRIPTION: ({ description }) => description,
          PROTECTED: (project) => describeProtection(project, projects),
        });
      }),
    );

/** Names the environments whose protection differs from the project's: `yes (not staging)`, `no (only production)`. */
function describeProtection(project: Project, projects: readonly Project[]): string | null {
  const { id, isProtected } = project;
  const names = projects
    .filter((other) => other.parentId === id && other.isProtected !== isProtected)
    .map(({ name }) => name);
  if (names.length === 0) return formatProtected(project);
  return `${formatProtected(project)} (${isProtected ? 'not' : 'only'} ${names.sort().join(', ')})`;
}

const renameCommand = (): Command =>
  defineCommand('rename', 'Rename a project or environment', [
    'cg project rename shop store',
    'cg project rename shop/prod production',
  ])
    .argument('<project>', 'Project name, or PROJECT/ENVIRONMENT')
    .argument('<name>', 'New name')
    .action(
      withContext(async ({ api, out }, projectName: string, name: string) => {
        const project = await findProject(api, projectName);
        const newName = await resolveNewName(api, project, name);
        out.object(await api.change<Project>('PATCH', projectPath(project), { name: newName }), '');
        out.message(`Renamed ${projectName} to ${name}.`);
      }),
    );

const newKeyCommand = (): Command =>
  withRiskOptions(
    defineCommand('new-key', 'Rotate the default API key of a project or environment and print the new key', [
      '# Give services a day to switch to the new key',
      'cg project new-key shop/production --grace 24h',
      '# Revoke a leaked key immediately',
      'cg project new-key shop/production --yes',
    ]),
  )
    .argument('<project>', 'Project name, or PROJECT/ENVIRONMENT')
    .option('--grace <duration>', 'Keep the old key valid for this long, up to 168h', parseDurationMs)
    .addOption(yesOption('Without --grace, revoke the old key even if it is in use'))
    .addHelpText(
      'after',
      '\nWithout --grace, the old key is revoked immediately, and services that use it stop receiving changes.',
    )
    .action(
      withContext(
        async (
          { api, out, risks },
          projectName: string,
          { grace: graceMs, yes }: { readonly grace?: number; readonly yes?: true },
        ) => {
          const project = await findProject(api, projectName);
          const graceSeconds = graceMs === undefined ? undefined : Math.ceil(graceMs / 1_000);
          const path = `${projectPath(project)}/api-key/regenerate`;
          const body = { gracePeriodSeconds: graceSeconds };
          const rotated = await risks.send(
            (query) => api.change<ApiSchemas['RegeneratedApiKeyDto']>('POST', path, body, query),
            { 'key-in-use': 'To keep the old key valid for a day, add --grace 24h.' },
          );
          await showKey(out, rotated, { id: project.id, projectLabel: projectName, graceSeconds, yes });
          const until = rotated.previousKeyExpiresAt;
          out.message(
            `Rotated the API key of ${projectName}. The old key ${until === null ? 'is revoked' : `is valid until ${until}`}.`,
          );
          if (rotated.remainingKeys) out.message(`These named keys stay valid: ${rotated.remainingKeys.join(', ')}.`);
        },
      ),
    );

const deleteCommand = (): Command =>
  defineCommand('delete', 'Delete a project and its environments, or a single environment', [
    '# See what would be deleted',
    'cg project delete shop',
    'cg project delete shop/staging --yes',
  ])
    .argument('<project>', 'Project name, or PROJECT/ENVIRONMENT')
    .option('--yes', 'Confirm the deletion')
    .addOption(acceptOption())
    .action(
      withContext(async ({ api, out, risks, targetFlags }, projectName: string, { yes }: { readonly yes?: true }) => {
        const project = await findProject(api, projectName);
        const description = project.parentId === null ? `project ${projectName}` : `environment ${projectName}`;
        const preview = await confirmDeletion(api, { path: projectPath(project), description, kind: 'project', yes });
        const query = project.parentId === null ? { include: 'environments' } : {};
        await risks.send(({ accept }) =>
          api.change<void>('DELETE', projectPath(project), undefined, { ...query, accept }),
        );
        out.message(
          `Deleted ${description}.${describeRestore(preview, `project restore ${project.id}${targetFlags}`)}`,
        );
        out.message(
          `Its history stays in the database and in backups. After a day, a system administrator can run: cg project erase ${project.id}${targetFlags}`,
        );
      }),
    );

const restoreCommand = (): Command =>
  defineCommand('restore', 'Restore a project that was deleted in the last 24 hours', [
    'cg project restore shop',
    'cg project restore shop --name shop-old',
  ])
    .argument('<project>', 'Name or ID, as shown by cg project list --deleted')
    .option('--name <name>', 'New name, if the old one is now in use')
    .action(
      withContext(async ({ api, out, targetFlags }, projectName: string, { name }: { readonly name?: string }) => {
        const deleted = await findDeleted(api, projectName, deletedProjects(api));
        const newName = name && (await resolveNewName(api, deleted, name));
        const restored = await restoreAs<Project>(api, projectPath(deleted), 'name', newName);
        out.object(restored, '');
        out.message(`Restored ${restored.name}.`);
        // Only a project without protection can be deleted.
        const label = quoteForShell(await qualifiedName(api, restored));
        const scope = restored.parentId === null ? ' --all-environments' : '';
        out.message(
          `It is NOT protected${scope && ', nor is any environment of it'}. To require approvals, run: cg protect ${label}${scope}${targetFlags}`,
        );
      }),
    );

const projectPath = ({ id }: Pick<Project, 'id'>): string => `/v1/projects/${id}`;
