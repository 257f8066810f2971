import type { JsonValue } from '@config-guardian/values';
import type { Command } from 'commander';
import type { Api } from '../api/api';
import { Refusal, withinContent } from '../api/refusal';
import type { Context } from '../command-line/command';
import { aCommand, aGroup, noteOption, running } from '../command-line/command';
import type { Examples } from '../command-line/examples';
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
  /** Older nodes do not send it. */
  readonly projectId?: string | null;
}

const deletedSchemas: DeletedKind<Schema & Deleted> = {
  noun: 'schema',
  path: '/v1/schemas',
  nameOf: ({ name }) => name,
};

/** The maximum number of validation errors listed for a rejected schema change. */
const mostLines = 20;

interface Options {
  readonly file?: string;
  readonly note?: string;
}

export const schemaCommand = (): Command =>
  aGroup('schema', 'Manage JSON Schemas', [
    listCommand(),
    getCommand(),
    writeCommand('create', "Create a schema. With --project, the project's administrators can change it", [
      'cg schema create service -f service.schema.json',
      `cg schema create flag '{"type": "boolean"}' -p shop`,
    ]),
    writeCommand('change', 'Update a schema, unless that would make a config invalid', [
      'cg schema change service -f service.schema.json --note "Add the timeout field"',
    ]),
    deleteCommand(),
    restoreCommand(),
  ]);

const listCommand = (): Command =>
  aCommand('list', 'List all schemas, or only those owned by --project', ['cg schema list', 'cg schema list -p shop'])
    .option('--deleted', 'List deleted schemas that can be restored')
    .action(
      running(async (context, { deleted }: { readonly deleted?: true }) => {
        const { api, out, givenProject } = context;
        if (deleted) return listDeleted(api, out, deletedSchemas);
        const owner = givenProject === undefined ? undefined : await ownerIn(context);
        const items = await api.list<Schema>('/v1/schemas', { projectId: owner?.id });
        if (items.length === 0) out.tell(owner ? `${owner.name} does not own any schemas.` : 'No schemas exist yet.');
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

/** Schemas belong to base projects, not to environments. */
async function ownerIn({ api, chosenProject }: Context): Promise<Pick<Project, 'id' | 'name'>> {
  const project = await chosenProject();
  return project.parentId === null ? project : api.get<Project>(`/v1/projects/${project.parentId}`);
}

/** Returns the names of the owning projects that the user can see. */
async function namesOfOwners(api: Api, items: readonly Schema[]): Promise<ReadonlyMap<string, string>> {
  if (!items.some(({ projectId }) => projectId)) return new Map();
  return new Map((await api.list<Project>('/v1/projects')).map(({ id, name }) => [id, name]));
}

const getCommand = (): Command =>
  aCommand('get', 'Print a schema', ['cg schema get service', 'cg schema get service -o yaml'])
    .argument('<name>', 'Schema name')
    .action(running(async ({ api, out }, name: string) => out.value((await read(api, name)).content)));

const writeCommand = (verb: 'create' | 'change', summary: string, examples: Examples): Command =>
  aCommand(verb, summary, examples)
    .argument('<name>', 'Schema name')
    .argument('[schema]', 'JSON Schema')
    .option('-f, --file <file>', 'Read the schema from a JSON or YAML file, or - for standard input')
    .addOption(noteOption())
    .action(
      running(async (context, name: string, text: string | undefined, { file, note }: Options) => {
        const { api, out } = context;
        const { value: content } = await readValue(text, file);
        if (verb === 'create') {
          const created = await create(context, { name, content, note });
          return out.object(created, `Created schema ${name}.`);
        }
        const { id, version: expectedVersion } = await read(api, name);
        const changed = await api
          .change<Schema>('PUT', `/v1/schemas/${id}`, { content, expectedVersion, note })
          .catch((error: unknown) => tellBroken(api, error));
        out.object(changed, `Updated schema ${name} to version ${changed.version}.`);
      }),
    );

/** Rethrows the error with a list of the configs that the new schema would reject. */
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

/**
 * Without `--project`, a system administrator's schema has no owner, and another user's belongs to the current project.
 */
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
  aCommand('delete', 'Delete a schema that no config uses', ['cg schema delete legacy --yes'])
    .argument('<name>', 'Schema name')
    .option('--yes', 'Confirm the deletion')
    .addOption(noteOption())
    .action(
      running(
        async ({ api, out, target }, name: string, { yes, note }: { readonly yes?: true; readonly note?: string }) => {
          const { id, version } = await read(api, name);
          const preview = await requireYes(api, {
            path: `/v1/schemas/${id}`,
            what: `schema ${name} (version ${version})`,
            kind: 'other',
            yes,
          });
          await api.change('DELETE', `/v1/schemas/${id}`, undefined, { expectedVersion: version, note });
          out.tell(`Deleted schema ${name}.${describeReturn(preview, `schema restore ${id}${target}`)}`);
        },
      ),
    );

const restoreCommand = (): Command =>
  aCommand('restore', 'Restore a schema that was deleted in the last 24 hours, with all its versions', [
    'cg schema restore legacy',
  ])
    .argument('<schema>', 'Name or ID, as shown by cg schema list --deleted')
    .option('--name <name>', 'New name, if the old one is now in use')
    .action(
      running(async ({ api, out }, given: string, { name }: { readonly name?: string }) => {
        const { id } = await findDeleted(api, given, deletedSchemas);
        const restored = await restoreAs<Schema>(api, `/v1/schemas/${id}`, 'name', name);
        out.object(restored, '');
        out.tell(`Restored schema ${restored.name} at version ${restored.version}.`);
      }),
    );

const read = async (api: Context['api'], name: string): Promise<Schema> =>
  api.get<Schema>(`/v1/schemas/${await findSchema(api, name)}`);
