import { isJsonObject, jsonText, parseStored } from '@config-guardian/values';
import type { JsonValue, Warning } from '@config-guardian/values';
import type { ChangeItem } from '../../api/change-requests';
import type { ApiSchemas } from '../../api/client';
import { importConfigs } from '../../api/import';
import type { ImportOptions } from '../../api/import';
import { hasCode, Problem } from '../../api/problem';
import { JsonText } from '../../json/json-text';
import { findSchemaId, mentionsTemplate } from './project-file';
import type { ProjectFile } from './project-file';

interface ImportInput extends ProjectFile {
  readonly projectId: string;
  readonly onConflict: 'replace' | 'skip';
}

export interface ImportPlan extends ImportInput {
  /** The changes, grouped by changeset. */
  readonly batches: readonly (readonly ApiSchemas['DryRunItemDto'][])[];
  readonly writeWarnings: readonly Warning[];
  readonly newSchemas: readonly string[];
  /** The number of configs in the file, including those that change nothing. */
  readonly configCount: number;
}

const fieldsOf = (value: JsonValue = null): Readonly<Record<string, JsonValue>> => (isJsonObject(value) ? value : {});

export async function planImport(input: ImportInput): Promise<ImportPlan> {
  const { projectId, json, onConflict } = input;
  const { changesets, schemas, warnings = [] } = await importConfigs(projectId, json, { dryRun: true, onConflict });
  return {
    ...input,
    batches: changesets.flatMap((changeset) => ('valid' in changeset ? [changeset.items] : [])),
    writeWarnings: warnings,
    newSchemas: schemas,
    configCount: Object.keys(fieldsOf(fieldsOf(parseStored(json))['configs'])).length,
  };
}

/** Sends only the configs that the preview lists, each with the version that the user has seen. */
export async function applyImport(
  { projectId, json, batches }: ImportPlan,
  options: ImportOptions,
): Promise<ApiSchemas['ImportDto']> {
  const file = fieldsOf(parseStored(json));
  const entries = batches
    .flat()
    .map(
      ({ key, previousVersion }) =>
        [key, { ...fieldsOf(fieldsOf(file['configs'])[key]), expectedVersion: previousVersion }] as const,
    );
  const previewed = jsonText({ ...file, configs: Object.fromEntries(entries) });
  try {
    return await importConfigs(projectId, previewed, { ...options, onConflict: 'replace' });
  } catch (error) {
    if (!hasCode(error, 'version-conflict', 'key-taken')) throw error;
    const message = 'Some configs changed after you opened this preview. Go back and preview the import again.';
    throw new Problem(error.code, message, error.status, error.document && { ...error.document, errors: [] });
  }
}

/** Returns the items of each change request. Creates the missing schemas, because a change request cannot. */
export async function prepareRequestItems({
  projectId,
  json,
  batches,
  newSchemas,
}: ImportPlan): Promise<ChangeItem[][]> {
  const { schemas = {}, configs } = fieldsOf(parseStored(json));
  const entryOf = (key: string) => fieldsOf(fieldsOf(configs)[key]);
  const contentOf = (key: string): string => jsonText(entryOf(key)['content'] ?? null);
  const plainData = batches
    .flat()
    .find(
      ({ key, operation }) =>
        operation === 'create' && !entryOf(key)['hasTemplates'] && mentionsTemplate(contentOf(key)),
    );
  if (plainData)
    throw new Error(
      `${plainData.key} holds $template as plain data, which this change request would turn into a template. Import the file through the API with request=true.`,
    );
  if (newSchemas.length > 0) await importConfigs(projectId, jsonText({ format: 1, schemas }));
  const newSchemaIds = new Map<string | null | undefined, string | undefined>();
  for (const name of newSchemas) newSchemaIds.set(name, await findSchemaId(name));
  return batches.map((batch) =>
    batch.map(({ key, operation, previousVersion, previousSchema, schema }) => {
      const schemaId = schema?.id ?? newSchemaIds.get(schema?.name);
      return {
        projectId,
        key,
        operation,
        content: new JsonText(contentOf(key)),
        ...(schemaId !== previousSchema?.id && { schemaId }),
        ...(previousVersion !== null && { expectedVersion: previousVersion }),
      };
    }),
  );
}
