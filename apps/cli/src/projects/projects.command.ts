import type { Command } from 'commander';
import type { Api } from '../api/api';
import { aCommand, aGroup, durationMs, running } from '../command-line/command';
import { stop } from '../command-line/stopped';
import { hangingIndent } from '../command-line/terminal-text';
import type { Deleted, DeletedKind } from '../deletions/deleted-things';
import { describeReturn, findDeleted, listDeleted, restoreAs } from '../deletions/deleted-things';
import { describeProcesses, describeUnasked, requireYes } from '../deletions/deletion-preview';
import type { Instances } from '../programs/wait-for-version.command';
import type { Project } from './find-project';
import { describePlace, findProject } from './find-project';
import type { WithKey } from './show-key';
import { showKey } from './show-key';

interface ListedProject extends Project {
  readonly description: string | null;
  readonly apiKeyHint: string;
  readonly myRole: string | null;
}

const deletedProjects = (api: Api): DeletedKind<Project & Deleted> => ({
  noun: 'project',
  path: '/v1/projects',
  nameOf: (project) => describePlace(api, project),
});

export const projectCommand = (): Command =>
  aGroup('project', 'Manage projects and their API keys', [
    listCommand(),
    createCommand(),
    renameCommand(),
    keyCommand(),
    deleteCommand(),
    restoreCommand(),
  ]);

const listCommand = (): Command =>
  aCommand('list', 'List the projects in which you have a role', ['cg project list', 'cg project list --deleted'])
    .option('--deleted', 'List deleted projects that can be restored')
    .action(
      running(async ({ api, out }, { deleted }: { readonly deleted?: true }) => {
        if (deleted) return listDeleted(api, out, deletedProjects(api));
        const items = await api.list<ListedProject>('/v1/projects');
        if (items.length === 0) out.tell('You are not a member of any project.');
        out.list(items, {
          NAME: ({ name }) => name,
          'MY ROLE': ({ myRole }) => myRole,
          'API KEY': ({ apiKeyHint }) => `…${apiKeyHint}`,
          DESCRIPTION: ({ description }) => description,
        });
      }),
    );

const createCommand = (): Command =>
  aCommand('create', 'Create a project and print its API key, which is shown only once', [
    'cg project create shop --description "Online shop"',
  ])
    .argument('<name>', 'Project name')
    .option('--description <text>', 'Description of the project')
    .action(
      running(async ({ api, out }, name: string, { description }: { readonly description?: string }) => {
        const created = await api.change<Project & WithKey>('POST', '/v1/projects', { name, description });
        await showKey(out, created, { id: created.id, place: name });
        out.tell(`Created project ${name}. Services use the API key to read its configs.`);
      }),
    );

const renameCommand = (): Command =>
  aCommand('rename', 'Rename a project or environment', [
    'cg project rename shop store',
    'cg project rename shop/prod production',
  ])
    .argument('<project>', 'Project name, or PROJECT/ENVIRONMENT')
    .argument('<name>', 'New name')
    .action(
      running(async ({ api, out }, given: string, name: string) => {
        const project = await findProject(api, given);
        out.object(await api.change<object>('PATCH', pathOf(project), { name }), '');
        out.tell(`Renamed ${given} to ${name}.`);
      }),
    );

const keyCommand = (): Command =>
  aCommand('new-key', 'Rotate the API key of a project or environment and print the new key', [
    '# Give services a day to switch to the new key',
    'cg project new-key shop/production --grace 24h',
    '# Revoke a leaked key immediately',
    'cg project new-key shop/production --yes',
  ])
    .argument('<project>', 'Project name, or PROJECT/ENVIRONMENT')
    .option('--grace <duration>', 'Keep the old key valid for this long, up to 168h', durationMs)
    .option('--yes', 'Revoke the old key immediately, even if instances are using it')
    .addHelpText(
      'after',
      '\nWithout --grace, the old key is revoked immediately, and services that use it stop receiving changes.',
    )
    .action(
      running(async ({ api, out }, given: string, { grace, yes }: { readonly grace?: number; readonly yes?: true }) => {
        const project = await findProject(api, given);
        if (grace === undefined && !yes) await requireUnused(api, project, given);
        const graceSeconds = grace === undefined ? undefined : Math.ceil(grace / 1_000);
        const path = `${pathOf(project)}/api-key/regenerate`;
        const made = await api.change<WithKey & { readonly previousKeyExpiresAt: string | null }>('POST', path, {
          gracePeriodSeconds: graceSeconds,
        });
        await showKey(out, made, { id: project.id, place: given, graceSeconds, yes });
        const until = made.previousKeyExpiresAt;
        out.tell(
          `Rotated the API key of ${given}. The old key ${until === null ? 'is revoked' : `is valid until ${until}`}.`,
        );
      }),
    );

async function requireUnused(api: Api, project: Project, given: string): Promise<void> {
  const { items, unreachableNodes } = await api.get<Instances>(`${pathOf(project)}/instances`);
  if (items.length === 0 && unreachableNodes.length === 0) return;
  const lines = [
    `This would revoke the API key of ${given} immediately.`,
    `In use by ${describeProcesses(items.length)}.`,
    ...unreachableNodes.map(describeUnasked),
    'Use --grace 24h to keep it valid for a day, or --yes to revoke it now.',
  ];
  stop('failed', hangingIndent(lines));
}

const deleteCommand = (): Command =>
  aCommand('delete', 'Delete a project and its environments, or a single environment', [
    '# See what would be deleted',
    'cg project delete shop',
    'cg project delete shop/staging --yes',
  ])
    .argument('<project>', 'Project name, or PROJECT/ENVIRONMENT')
    .option('--yes', 'Confirm the deletion')
    .action(
      running(async ({ api, out, target }, given: string, { yes }: { readonly yes?: true }) => {
        const project = await findProject(api, given);
        const what = project.parentId === null ? `project ${given}` : `environment ${given}`;
        const preview = await requireYes(api, { path: pathOf(project), what, kind: 'project', yes });
        // Older nodes do not know `include`, and reject deleting a project with environments anyway.
        const query = preview && project.parentId === null ? { include: 'environments' } : {};
        await api.change('DELETE', pathOf(project), undefined, query);
        out.tell(`Deleted ${what}.${describeReturn(preview, `project restore ${project.id}${target}`)}`);
      }),
    );

const restoreCommand = (): Command =>
  aCommand('restore', 'Restore a project that was deleted in the last 24 hours', [
    'cg project restore shop',
    'cg project restore shop --name shop-old',
  ])
    .argument('<project>', 'Name or ID, as shown by cg project list --deleted')
    .option('--name <name>', 'New name, if the old one is now in use')
    .action(
      running(async ({ api, out }, given: string, { name }: { readonly name?: string }) => {
        const deleted = await findDeleted(api, given, deletedProjects(api));
        const restored = await restoreAs<Project>(api, pathOf(deleted), 'name', name);
        out.object(restored, '');
        out.tell(`Restored ${restored.name}.`);
      }),
    );

const pathOf = ({ id }: Pick<Project, 'id'>): string => `/v1/projects/${id}`;
