import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type JsonValue, chooseSchemaName, formatCount, isSameJsonValue, inferSchema } from '@config-guardian/values';
import { guessTypes } from '@config-guardian/values/formats';
import { ApiError } from '../../../api/api-error';
import type { ApiSchemas } from '../../../api/api-schemas';
import type { Context } from '../../shared/command';
import { abortCommand } from '../../../terminal/command-error';
import { FormatError } from '../../../files/file-format';
import { readConfigFile } from '../../../files/file-formats';
import { readConfigBytes } from '../../../files/input-file';
import type { Project } from '../../../api/find-project';
import { offerAnyJsonSchema } from '../../configs/any-json-schema';
import { type CreatedSchema, deleteUnusedSchema, findSchemaOwner } from '../../configs/inferred-schema';
import { describeBadTarget } from '../directory/local-configs';
import type { Step } from './plan';
import type { SchemasFile } from '../directory/schemas-file';

type Schema = ApiSchemas['SchemaDto'];

/** Holds what `cg import` writes besides configs. No config key starts with a dot, so the name cannot collide. */
export const importFolderName = '.import';

/** The file with the schema that `cg apply` creates for a new config that has no entry in `.schemas.yaml`. */
export const proposedSchemaName = (key: string): string => `${importFolderName}/schemas/${key}.json`;

interface Target {
  readonly project: Project;
  readonly directory: string;
  readonly schemas: SchemasFile;
  readonly isDryRun: boolean;
  readonly infersSchemas: boolean;
}

/** A schema that a new config needs, and that does not exist yet. */
export interface MissingSchema {
  readonly name: string;
  readonly owner: Pick<Project, 'id' | 'name'>;
  readonly step: Extract<Step, { kind: 'create' }>;
  readonly key: string;
  readonly path: string;
  readonly content: JsonValue;
  readonly isInferred: boolean;
}

/**
 * Chooses the schemas of new configs, from the proposals of `cg import` or with --infer-schema from their content. Each is
 * named `PROJECT.KEY`, and reused if the project already owns it. The IDs of those go into `target.schemas`, in memory
 * only. Returns the others.
 */
export async function findMissingSchemas(
  context: Context,
  target: Target,
  steps: readonly Step[],
): Promise<readonly MissingSchema[]> {
  const { api, out, targetFlags } = context;
  const { project, directory, schemas, isDryRun, infersSchemas } = target;
  const creations = steps
    .filter((step) => step.kind === 'create')
    .filter(({ local }) => infersSchemas || existsSync(join(directory, proposedSchemaName(local.key))));
  if (creations.length === 0) return [];
  // The schemas of an environment belong to its base project.
  const ownerProject = await findSchemaOwner(api, project);
  const similarSchemas = await api.list<Schema>('/v1/schemas', { q: ownerProject.name });
  const isOwned = ({ projectId }: Schema): boolean => projectId === ownerProject.id;
  const proposals = creations.flatMap((step) => {
    const { key, value, isUntyped } = step.local;
    const schema = chooseSchemaName(`${ownerProject.name}.${key}`, similarSchemas, isOwned);
    // Any other name in `.schemas.yaml` must exist, or a typo would replace the intended schema.
    if (schemas.get(key) !== undefined && !(infersSchemas && schemas.get(key) === schema.name)) return [];
    const path = join(directory, proposedSchemaName(key));
    if (existsSync(path))
      return { ...schema, step, key, path, content: readProposal(directory, path), isInferred: false };
    const content: JsonValue = inferSchema(isUntyped ? guessTypes(value) : value);
    return { ...schema, step, key, path: step.local.path, content, isInferred: true };
  });
  if (proposals.length === 0) return [];
  const missing = proposals.filter(({ existingId }) => existingId === undefined);
  const [firstMissing] = missing;
  if (isDryRun && firstMissing && !(await mayCreateSchemas(api, ownerProject)))
    abortCommand(
      'failed',
      `The apply would fail, because ${await describeMissingRole(api, firstMissing, ownerProject.name, schemas)}`,
    );
  if (isDryRun && missing.length > 0 && !infersSchemas)
    abortCommand('failed', [
      `A dry run cannot validate these configs yet, because cg apply has to create ${formatCount(missing.length, 'schema')} first.`,
      `To validate the others, add --infer-schema. To see the changes, run: cg diff ${directory}${targetFlags}`,
    ]);
  for (const { name, existingId, key, path, content, isInferred } of proposals) {
    if (existingId === undefined) continue;
    schemas.set(key, existingId);
    if (isInferred) out.message(`Using the existing schema ${name}.`);
    else if (!isSameJsonValue((await api.get<Schema>(`/v1/schemas/${existingId}`)).content, content))
      out.message(`Using the existing schema ${name}. To replace it, run: cg schema change ${name} -f ${path}`);
  }
  return missing.map((schema) => ({ ...schema, owner: ownerProject }));
}

/** Creates the schemas, and puts their IDs into `target.schemas`. */
export async function createSchemas(
  { api, out }: Context,
  { project, schemas }: Pick<Target, 'project' | 'schemas'>,
  missing: readonly MissingSchema[],
  onCreated: (schema: CreatedSchema) => void,
): Promise<void> {
  for (const { name, owner, key, path, content, isInferred } of missing) {
    const note = isInferred ? `Inferred from ${key}` : 'Proposed by cg import';
    const body = { name, projectId: owner.id, content, note };
    const created = await api.change<Schema>('POST', '/v1/schemas', body).catch(async (error: unknown) => {
      if (error instanceof ApiError)
        out.message(
          `No config was changed, because ${await describeMissingRole(api, { name, key, path }, owner.name, schemas)}`,
        );
      throw error;
    });
    if (name !== `${owner.name}.${key}`)
      out.message(`The schema of ${key} is named ${name}, because ${owner.name}.${key} is taken.`);
    schemas.set(key, created.id);
    onCreated({ id: created.id, version: created.version, projectId: project.id, key });
  }
  const [first] = missing;
  if (first) out.message(`Created ${formatCount(missing.length, 'schema')}, named ${first.owner.name}.KEY.`);
}

const describeMissingRole = async (
  api: Context['api'],
  { name, key, path }: Readonly<Record<'name' | 'key' | 'path', string>>,
  ownerName: string,
  schemas: SchemasFile,
): Promise<string> =>
  `the schema ${name} cannot be created from ${path}. That needs the role admin in ${ownerName}. To use another ` +
  `schema, add "${key}: NAME" to ${schemas.path}.${await offerAnyJsonSchema(api)}`;

/** The API has no dry run for creating a schema. */
async function mayCreateSchemas(api: Context['api'], owner: Pick<Project, 'id'>): Promise<boolean> {
  if ((await api.get<ApiSchemas['MeDto']>('/v1/auth/me')).isAdmin) return true;
  try {
    return (await api.get<Project>(`/v1/projects/${owner.id}`)).myRole === 'admin';
  } catch (error) {
    // A user with a role only in an environment cannot see its base project.
    if (error instanceof ApiError && (error.code === 'project-not-found' || error.code === 'forbidden')) return false;
    throw error;
  }
}

/** Cleans up after a failed apply. The next attempt would otherwise reuse these schemas, even if their files changed. */
export async function deleteUnusedSchemas(context: Context, created: readonly CreatedSchema[]): Promise<void> {
  const { out } = context;
  let deletedCount = 0;
  for (const [index, schema] of created.entries()) {
    try {
      if (await deleteUnusedSchema(context, schema)) deletedCount++;
    } catch {
      out.message(
        `Could not delete ${formatCount(created.length - index, 'new schema')}, which the next attempt will reuse.`,
      );
      break;
    }
  }
  if (deletedCount > 0)
    out.message(`Deleted ${formatCount(deletedCount, 'new schema')} again, because the apply failed.`);
}

function readProposal(directory: string, path: string): JsonValue {
  const problem = describeBadTarget(directory, path);
  if (problem !== undefined) abortCommand('differs', `${path} ${problem}`);
  try {
    return readConfigFile(path, readConfigBytes(path), 'json').value;
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    return abortCommand('differs', error.describeAt(path));
  }
}
