import { type JsonValue, chooseSchemaName, isNameOrNumbered, inferSchema } from '@config-guardian/values';
import { ApiError } from '../../api/api-error';
import type { ApiSchemas } from '../../api/api-schemas';
import { hasActiveRequests } from '../change-requests/affected-requests';
import type { Context } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import type { StoredConfig } from '../shared/stored-config';
import type { Project } from '../../api/find-project';
import { findAnyJsonSchemaName } from './any-json-schema';

type Schema = ApiSchemas['SchemaDto'];

const maxNameLength = 200;

/** The schema that `--infer-schema` uses for a config. All environments of a project share it. */
export interface InferredSchemaTarget {
  readonly name: string;
  readonly owner: Pick<Project, 'id' | 'name'>;
  /** Set if the schema exists already, for example because another environment has the config. */
  readonly existingId: string | undefined;
}

/** Returns the name of the config's schema if it is PROJECT.KEY, as `cg import` and `--infer-schema` name theirs. */
export const inferredSchemaOf = (
  { name, parentName }: Project,
  { key, schemaName }: StoredConfig,
): string | undefined =>
  schemaName && isNameOrNumbered(schemaName, `${parentName ?? name}.${key}`) ? schemaName : undefined;

/** Schemas belong to base projects, not to environments. */
export async function findSchemaOwner(api: Context['api'], project: Project): Promise<Pick<Project, 'id' | 'name'>> {
  const { parentId, parentName } = project;
  if (parentId === null) return project;
  return { id: parentId, name: parentName ?? (await api.get<Project>(`/v1/projects/${parentId}`)).name };
}

export async function findInferredSchema(
  { api }: Context,
  project: Project,
  key: string,
): Promise<InferredSchemaTarget> {
  const owner = await findSchemaOwner(api, project);
  const name = `${owner.name}.${key}`;
  if (name.length > maxNameLength)
    abortCommand(
      'failed',
      `The schema name PROJECT.KEY would exceed ${maxNameLength} characters. Create a schema with cg schema create, and use --schema NAME.`,
    );
  const similarSchemas = await api.list<Schema>('/v1/schemas', { q: name });
  return { owner, ...chooseSchemaName(name, similarSchemas, ({ projectId }) => projectId === owner.id) };
}

/**
 * Creates a schema from the content, then the config that uses it. The API has no request for both, so the schema is
 * deleted again if the config is rejected.
 */
export async function withInferredSchema<Result>(
  context: Context,
  { name, owner }: InferredSchemaTarget,
  config: { readonly projectId: string; readonly key: string; readonly content: JsonValue },
  createConfig: (schemaId: string) => Promise<Result>,
): Promise<Result> {
  const { api, out } = context;
  const { projectId, key, content } = config;
  const body = { name, projectId: owner.id, content: inferSchema(content), note: `Inferred from ${key}` };
  const { id, version } = await api.change<Schema>('POST', '/v1/schemas', body).catch(async (error: unknown) => {
    if (!(error instanceof ApiError) || (error.code !== 'forbidden' && error.code !== 'project-not-found')) throw error;
    return abortCommand(
      'failed',
      `Nothing was changed: --infer-schema creates a schema, which needs the role admin in ${owner.name}. ` +
        (await describeAlternatives(context, projectId)),
    );
  });
  out.message(`Created schema ${name}.`);
  try {
    return await createConfig(id);
  } catch (error) {
    try {
      if (await deleteUnusedSchema(context, { id, version, projectId, key }))
        out.message(`Deleted schema ${name} again, because ${key} was not created.`);
    } catch {
      out.message(`The schema ${name} still exists. The same command will use it.`);
    }
    throw error;
  }
}

/** Tells a user who cannot create schemas how the config can be created. */
async function describeAlternatives({ api }: Context, projectId: string): Promise<string> {
  const { permissions } = await api.get<ApiSchemas['ProjectPermissionsDto']>(`/v1/projects/${projectId}/permissions`);
  if (!permissions.includes('config.create'))
    return 'Ask an admin to run this command, or to let editors create configs (cg project delegate).';
  const anyJsonName = await findAnyJsonSchemaName(api);
  const anyJsonHint = anyJsonName === undefined ? '' : `, or with --schema ${anyJsonName} to allow any content`;
  return `Replace it with --schema NAME to use an existing schema${anyJsonHint}.`;
}

/** A schema that the running command created for the new config `key` in the project `projectId`. */
export interface CreatedSchema extends Pick<Schema, 'id' | 'version'> {
  readonly projectId: string;
  readonly key: string;
}

/** Deletes the schema after a failure. Returns false if a config or a change request needs it. */
export async function deleteUnusedSchema(
  context: Context,
  { id, version, projectId, key }: CreatedSchema,
): Promise<boolean> {
  // A rollout can fail after its change request was opened. The server itself keeps a schema that a config uses.
  if (await hasActiveRequests(context, { projectId, key })) return false;
  try {
    const note = `${key} was not created`;
    await context.api.change('DELETE', `/v1/schemas/${id}`, undefined, { expectedVersion: version, note });
    return true;
  } catch (error) {
    if (error instanceof ApiError && error.code === 'schema-in-use') return false;
    throw error;
  }
}
