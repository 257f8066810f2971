import type { Command } from 'commander';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Api } from '../../api/api';
import { ApiError, stripContentPrefix } from '../../api/api-error';
import { warnAboutBlockedRequests } from '../change-requests/remaining-requests';
import { type Context, defineCommand, defineGroup, noteOption, withContext } from '../shared/command';
import type { Examples } from '../../terminal/examples';
import { abortCommand } from '../../terminal/command-error';
import { readValue } from '../configs/read-value';
import { findSchema } from '../configs/find-schema';
import {
  type DeletedResource,
  type DeletedResourceType,
  describeRestore,
  findDeleted,
  listDeleted,
  restoreAs,
} from '../deletions/deleted-resources';
import { confirmDeletion } from '../deletions/deletion-preview';
import type { Project } from '../../api/find-project';
import { loadQualifiedNames } from '../projects/project-labels';
import { findBaseProject } from '../environments/environments.command';

type Schema = ApiSchemas['SchemaDto'];

/** The response to a write. */
type WrittenSchema = Schema & { readonly warnings?: readonly ApiSchemas['ContentErrorDto'][] };

const deletedSchemas: DeletedResourceType<Schema & DeletedResource> = {
  noun: 'schema',
  path: '/v1/schemas',
  nameOf: ({ name }) => name,
};

/** The maximum number of validation errors listed for a rejected schema change. */
const maxErrorLines = 20;

interface Options {
  readonly file?: string;
  readonly note?: string;
}

export const schemaCommand = (): Command =>
  defineGroup('schema', 'Manage JSON Schemas', [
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
  defineCommand('list', 'List all schemas, or only those owned by --project', [
    'cg schema list',
    'cg schema list -p shop',
  ])
    .option('--deleted', 'List deleted schemas that can be restored')
    .action(
      withContext(async (context, { deleted }: { readonly deleted?: true }) => {
        const { api, out, projectFlag } = context;
        const owner = projectFlag === undefined ? undefined : await findBaseProject(context);
        if (deleted) return listDeleted(api, out, { ...deletedSchemas, projectId: owner?.id });
        const items = await api.list<Schema>('/v1/schemas', { projectId: owner?.id });
        if (items.length === 0)
          out.message(owner ? `${owner.name} does not own any schemas.` : 'No schemas exist yet.');
        const ownerNames = await fetchOwnerNames(api, items);
        out.list(items, {
          NAME: ({ name }) => name,
          VERSION: ({ version }) => version,
          DRAFT: ({ draft }) => draft,
          CHANGED: ({ updatedAt }) => updatedAt,
          PROJECT: ({ projectId }) => (projectId ? (ownerNames.get(projectId) ?? projectId) : null),
        });
      }),
    );

/** Returns the names of the owning projects that the user can see. */
async function fetchOwnerNames(api: Api, items: readonly Schema[]): Promise<ReadonlyMap<string, string>> {
  if (!items.some(({ projectId }) => projectId)) return new Map();
  return new Map((await api.list<Project>('/v1/projects')).map(({ id, name }) => [id, name]));
}

const getCommand = (): Command =>
  defineCommand('get', 'Print a schema', ['cg schema get service', 'cg schema get service -o yaml'])
    .argument('<name>', 'Schema name')
    .action(withContext(async ({ api, out }, name: string) => out.value((await fetchSchema(api, name)).content)));

const writeCommand = (verb: 'create' | 'change', summary: string, examples: Examples): Command =>
  defineCommand(verb, summary, examples)
    .argument('<name>', 'Schema name')
    .argument('[schema]', 'JSON Schema')
    .option('-f, --file <file>', 'Read the schema from a JSON or YAML file, or - for standard input')
    .addOption(noteOption())
    .action(
      withContext(async (context, name: string, text: string | undefined, { file, note }: Options) => {
        const { api, out } = context;
        const { value: content, isImpliedText } = await readValue(text, file);
        if (isImpliedText)
          abortCommand('failed', `The name ${file} implies text. Rename it to .json or .yaml, or use -f -.`);
        if (verb === 'create') {
          const created = await createSchema(context, { name, content, note });
          out.object(created, `Created schema ${name}.`);
          return printWarnings(context, created);
        }
        const { id, version: expectedVersion } = await fetchSchema(api, name);
        const updatedSchema = await warnAboutBlockedRequests(context, undefined, () =>
          api
            .change<WrittenSchema>('PUT', `/v1/schemas/${id}`, { content, expectedVersion, note })
            .catch((error: unknown) => rethrowWithBrokenConfigs(api, error)),
        );
        out.object(updatedSchema, `Updated schema ${name} to version ${updatedSchema.version}.`);
        printWarnings(context, updatedSchema);
      }),
    );

function printWarnings({ out }: Context, { warnings = [] }: WrittenSchema): void {
  for (const { pointer, message } of warnings) {
    const path = stripContentPrefix(pointer);
    out.message(`Warning: ${path && `${path} `}${message}`);
  }
}

/** Rethrows the error with a list of the configs that the new schema would reject. */
async function rethrowWithBrokenConfigs(api: Api, error: unknown): Promise<never> {
  if (!(error instanceof ApiError) || error.breaks.length === 0) throw error;
  const projectLabelOf = await loadQualifiedNames(api);
  const lines = error.breaks.flatMap(({ projectId, key, errors }) =>
    errors.map(({ pointer = '', message }) => {
      const path = stripContentPrefix(pointer);
      return `  ${projectLabelOf(projectId)} ${key}${path && `#${path}`} ${message}`;
    }),
  );
  const omittedCount = lines.length - maxErrorLines;
  error.advice = [...lines.slice(0, maxErrorLines), ...(omittedCount > 0 ? [`  and ${omittedCount} more`] : [])];
  throw error;
}

/**
 * Creates a schema. Without `--project`, it first tries to create the schema without an owner, which only system
 * administrators may do. Otherwise the schema belongs to the current project.
 */
async function createSchema(context: Context, body: object): Promise<WrittenSchema> {
  const { api, projectFlag } = context;
  const send = (extraFields: object = {}) =>
    api.change<WrittenSchema>('POST', '/v1/schemas', { ...body, ...extraFields });
  if (projectFlag === undefined) {
    try {
      return await send();
    } catch (error) {
      if (!(error instanceof ApiError) || error.code !== 'forbidden') throw error;
    }
  }
  return send({ projectId: (await findBaseProject(context)).id });
}

const deleteCommand = (): Command =>
  defineCommand('delete', 'Delete a schema that no config uses', ['cg schema delete legacy --yes'])
    .argument('<name>', 'Schema name')
    .option('--yes', 'Confirm the deletion')
    .addOption(noteOption())
    .action(
      withContext(
        async (
          { api, out, targetFlags },
          name: string,
          { yes, note }: { readonly yes?: true; readonly note?: string },
        ) => {
          const { id, version } = await fetchSchema(api, name);
          const preview = await confirmDeletion(api, {
            path: `/v1/schemas/${id}`,
            description: `schema ${name} (version ${version})`,
            kind: 'other',
            yes,
          });
          await api.change('DELETE', `/v1/schemas/${id}`, undefined, { expectedVersion: version, note });
          out.message(`Deleted schema ${name}.${describeRestore(preview, `schema restore ${id}${targetFlags}`)}`);
        },
      ),
    );

const restoreCommand = (): Command =>
  defineCommand('restore', 'Restore a schema that was deleted in the last 24 hours, with all its versions', [
    'cg schema restore legacy',
  ])
    .argument('<schema>', 'Name or ID, as shown by cg schema list --deleted')
    .option('--name <name>', 'New name, if the old one is now in use')
    .action(
      withContext(async ({ api, out }, nameOrId: string, { name }: { readonly name?: string }) => {
        const { id } = await findDeleted(api, nameOrId, deletedSchemas);
        const restored = await restoreAs<Schema>(api, `/v1/schemas/${id}`, 'name', name);
        out.object(restored, '');
        out.message(`Restored schema ${restored.name} at version ${restored.version}.`);
      }),
    );

const fetchSchema = async (api: Context['api'], name: string): Promise<Schema> =>
  api.get<Schema>(`/v1/schemas/${await findSchema(api, name)}`);
