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
  aGroup('project', 'list, create, change and delete projects', [
    listCommand(),
    createCommand(),
    renameCommand(),
    keyCommand(),
    deleteCommand(),
    restoreCommand(),
  ]);

const listCommand = (): Command =>
  aCommand('list', 'list the projects in which you have a role')
    .option('--deleted', 'those that you can bring back')
    .action(
      running(async ({ api, out }, { deleted }: { readonly deleted?: true }) => {
        if (deleted) return listDeleted(api, out, deletedProjects(api));
        const items = await api.list<ListedProject>('/v1/projects');
        if (items.length === 0) out.tell('You have a role in no project.');
        out.list(items, {
          NAME: ({ name }) => name,
          'MY ROLE': ({ myRole }) => myRole,
          'API KEY': ({ apiKeyHint }) => `…${apiKeyHint}`,
          DESCRIPTION: ({ description }) => description,
        });
      }),
    );

const createCommand = (): Command =>
  aCommand('create', 'create a project; prints its API key, which is shown only now')
    .argument('<name>')
    .option('--description <text>', 'what it is for')
    .action(
      running(async ({ api, out }, name: string, { description }: { readonly description?: string }) => {
        const created = await api.change<Project & WithKey>('POST', '/v1/projects', { name, description });
        await showKey(out, created, { id: created.id, place: name });
        out.tell(`Created the project ${name}. Services read with the API key.`);
      }),
    );

const renameCommand = (): Command =>
  aCommand('rename', 'give a project or an environment another name')
    .argument('<project>')
    .argument('<name>')
    .action(
      running(async ({ api, out }, given: string, name: string) => {
        const project = await findProject(api, given);
        out.object(await api.change<object>('PATCH', pathOf(project), { name }), '');
        out.tell(`${given} is ${name} now.`);
      }),
    );

const keyCommand = (): Command =>
  aCommand('new-key', 'replace the API key of a project or environment; prints the new one')
    .argument('<project>')
    .option('--grace <duration>', 'how long the old key works beside it, up to 168h', durationMs)
    .option('--yes', 'end the old key at once, though processes use it')
    .addHelpText('after', '\nWithout --grace the old key ends at once, and services that have it get no more changes.')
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
        out.tell(`${given} has a new API key. The old one ${until === null ? 'has ended' : `works until ${until}`}.`);
      }),
    );

async function requireUnused(api: Api, project: Project, given: string): Promise<void> {
  const { items, unreachableNodes } = await api.get<Instances>(`${pathOf(project)}/instances`);
  if (items.length === 0 && unreachableNodes.length === 0) return;
  const lines = [
    `This would end the API key of ${given} at once.`,
    `In use by ${describeProcesses(items.length)}.`,
    ...unreachableNodes.map(describeUnasked),
    'With --grace 24h it works beside the new one for a day. --yes ends it now.',
  ];
  stop('failed', hangingIndent(lines));
}

const deleteCommand = (): Command =>
  aCommand('delete', 'delete a project with its environments, or one environment')
    .argument('<project>', 'a project, or PROJECT/ENVIRONMENT')
    .option('--yes', 'do it')
    .action(
      running(async ({ api, out, target }, given: string, { yes }: { readonly yes?: true }) => {
        const project = await findProject(api, given);
        const what = project.parentId === null ? `the project ${given}` : `the environment ${given}`;
        const preview = await requireYes(api, { path: pathOf(project), what, kind: 'project', yes });
        // A node that does not know this refuses a project with environments anyway.
        const query = preview && project.parentId === null ? { include: 'environments' } : {};
        await api.change('DELETE', pathOf(project), undefined, query);
        out.tell(`Deleted ${what}.${describeReturn(preview, `project restore ${project.id}${target}`)}`);
      }),
    );

const restoreCommand = (): Command =>
  aCommand('restore', 'bring a deleted project back whole, within 24 hours')
    .argument('<project>', 'its name or id; cg project list --deleted shows them')
    .option('--name <name>', 'another name for it, if somebody has taken the old one')
    .action(
      running(async ({ api, out }, given: string, { name }: { readonly name?: string }) => {
        const deleted = await findDeleted(api, given, deletedProjects(api));
        const restored = await restoreAs<Project>(api, pathOf(deleted), 'name', name);
        out.object(restored, '');
        out.tell(`${restored.name} is back.`);
      }),
    );

const pathOf = ({ id }: Pick<Project, 'id'>): string => `/v1/projects/${id}`;
