import type { JsonValue } from '@config-guardian/values';
import type { Command } from 'commander';
import type { Api } from '../api/api';
import { Refusal, withinContent } from '../api/refusal';
import type { Context } from '../command-line/command';
import { aCommand, aGroup, noteOption, running } from '../command-line/command';
import { readValue } from '../configs/given-value';
import { findSchema } from '../configs/find-schema';
import type { Deleted, DeletedKind } from '../deletions/deleted-things';
import { describeReturn, findDeleted, listDeleted, restoreAs } from '../deletions/deleted-things';
import { requireYes } from '../deletions/deletion-preview';
import type { Project } from '../projects/find-project';
import { placesOf } from '../projects/places';

interface Schema {
  readonly id: string;
  readonly name: string;
  readonly version: number;
  readonly draft: string;
  readonly updatedAt: string;
  readonly content: JsonValue;
  /** Missing in answers of older releases. */
  readonly projectId?: string | null;
}

const deletedSchemas: DeletedKind<Schema & Deleted> = {
  noun: 'schema',
  path: '/v1/schemas',
  nameOf: ({ name }) => name,
};

/** Of what a new content would break. */
const mostLines = 20;

interface Options {
  readonly file?: string;
  readonly note?: string;
}

export const schemaCommand = (): Command =>
  aGroup('schema', 'list, show, create, change and delete schemas, and bring them back', [
    listCommand(),
    getCommand(),
    writeCommand('create', 'create a schema; with --project its administrators may change it'),
    writeCommand('change', 'give a schema another content; refused if a config would break'),
    deleteCommand(),
    restoreCommand(),
  ]);

const listCommand = (): Command =>
  aCommand('list', 'list all schemas; with --project those that belong to it')
    .option('--deleted', 'those that you can bring back')
    .action(
      running(async (context, { deleted }: { readonly deleted?: true }) => {
        const { api, out, givenProject } = context;
        if (deleted) return listDeleted(api, out, deletedSchemas);
        const owner = givenProject === undefined ? undefined : await ownerIn(context);
        const items = await api.list<Schema>('/v1/schemas', { projectId: owner?.id });
        if (items.length === 0)
          out.tell(owner ? `${owner.name} has no schemas of its own.` : 'There is no schema yet.');
        const names = await namesOfOwners(api, items);
        out.list(items, {
          NAME: ({ name }) => name,
          VERSION: ({ version }) => version,
          DRAFT: ({ draft }) => draft,
          CHANGED: ({ updatedAt }) => updatedAt,
          PROJECT: ({ projectId }) => (projectId ? (names.get(projectId) ?? projectId) : null),
        });
      }),
    );

/** Schemas belong to projects, and not to environments. */
async function ownerIn({ api, chosenProject }: Context): Promise<Pick<Project, 'id' | 'name'>> {
  const project = await chosenProject();
  return project.parentId === null ? project : api.get<Project>(`/v1/projects/${project.parentId}`);
}

/** Of those projects that the caller sees. */
async function namesOfOwners(api: Api, items: readonly Schema[]): Promise<ReadonlyMap<string, string>> {
  if (!items.some(({ projectId }) => projectId)) return new Map();
  return new Map((await api.list<Project>('/v1/projects')).map(({ id, name }) => [id, name]));
}

const getCommand = (): Command =>
  aCommand('get', 'print a schema')
    .argument('<name>')
    .action(running(async ({ api, out }, name: string) => out.value((await read(api, name)).content)));

const writeCommand = (verb: 'create' | 'change', summary: string): Command =>
  aCommand(verb, summary)
    .argument('<name>')
    .argument('[schema]', 'JSON Schema')
    .option('-f, --file <file>', 'read it from a file: JSON or YAML; - is a pipe')
    .addOption(noteOption())
    .action(
      running(async (context, name: string, text: string | undefined, { file, note }: Options) => {
        const { api, out } = context;
        const { value: content } = await readValue(text, file);
        if (verb === 'create') {
          const created = await create(context, { name, content, note });
          return out.object(created, `Created the schema ${name}.`);
        }
        const { id, version: expectedVersion } = await read(api, name);
        const changed = await api
          .change<Schema>('PUT', `/v1/schemas/${id}`, { content, expectedVersion, note })
          .catch((error: unknown) => tellBroken(api, error));
        out.object(changed, `The schema ${name} is at version ${changed.version}.`);
      }),
    );

/** Adds the configs that the new content would refuse. */
async function tellBroken(api: Api, error: unknown): Promise<never> {
  if (!(error instanceof Refusal) || error.breaks.length === 0) throw error;
  const placeOf = await placesOf(api, error.breaks);
  const lines = error.breaks.flatMap(({ projectId, key, errors }) =>
    errors.map(({ pointer = '', message }) => {
      const place = placeOf ? `${placeOf(projectId)} ` : '';
      const within = withinContent(pointer);
      return `  ${place}${key}${within && `#${within}`} ${message}`;
    }),
  );
  const left = lines.length - mostLines;
  error.advice = [...lines.slice(0, mostLines), ...(left > 0 ? [`  and ${left} more`] : [])];
  throw error;
}

/** Without `--project`, schemas of system administrators belong to no project, and those of others to theirs. */
async function create(context: Context, wanted: object): Promise<Schema> {
  const { api, givenProject } = context;
  const make = (more: object = {}) => api.change<Schema>('POST', '/v1/schemas', { ...wanted, ...more });
  if (givenProject === undefined) {
    try {
      return await make();
    } catch (error) {
      if (!(error instanceof Refusal) || error.code !== 'forbidden') throw error;
    }
  }
  return make({ projectId: (await ownerIn(context)).id });
}

const deleteCommand = (): Command =>
  aCommand('delete', 'delete a schema that no config uses')
    .argument('<name>')
    .option('--yes', 'do it')
    .addOption(noteOption())
    .action(
      running(
        async ({ api, out, target }, name: string, { yes, note }: { readonly yes?: true; readonly note?: string }) => {
          const { id, version } = await read(api, name);
          const preview = await requireYes(api, {
            path: `/v1/schemas/${id}`,
            what: `the schema ${name}, version ${version}`,
            kind: 'other',
            yes,
          });
          await api.change('DELETE', `/v1/schemas/${id}`, undefined, { expectedVersion: version, note });
          out.tell(`Deleted the schema ${name}.${describeReturn(preview, `schema restore ${id}${target}`)}`);
        },
      ),
    );

const restoreCommand = (): Command =>
  aCommand('restore', 'bring a deleted schema back with all its versions, within 24 hours')
    .argument('<schema>', 'its name or id; cg schema list --deleted shows them')
    .option('--name <name>', 'another name for it, if somebody has taken the old one')
    .action(
      running(async ({ api, out }, given: string, { name }: { readonly name?: string }) => {
        const { id } = await findDeleted(api, given, deletedSchemas);
        const restored = await restoreAs<Schema>(api, `/v1/schemas/${id}`, 'name', name);
        out.object(restored, '');
        out.tell(`The schema ${restored.name} is back, at version ${restored.version}.`);
      }),
    );

const read = async (api: Context['api'], name: string): Promise<Schema> =>
  api.get<Schema>(`/v1/schemas/${await findSchema(api, name)}`);
