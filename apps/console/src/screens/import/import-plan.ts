import { isJsonObject, jsonText, type JsonValue, parseStored, type Warning } from '@config-guardian/values';
import type { ChangeItem } from '../../api/change-requests';
import type { ApiSchemas } from '../../api/client';
import { importConfigs, type ImportOptions } from '../../api/import';
import { hasCode, Problem } from '../../api/problem';
import { applyEdits, setValue } from '../../json/json-edits';
import { JsonText } from '../../json/json-text';
import { findSchemaId, mentionsTemplate, type ProjectFile } from './project-file';

interface ImportInput extends ProjectFile {
  readonly projectId: string;
  readonly onConflict: 'replace' | 'skip';
}

export interface ImportPlan extends ImportInput {
  /** The changes, grouped by changeset. */
  readonly batches: readonly (readonly ApiSchemas['DryRunItemDto'][])[];
  readonly writeWarnings: readonly Warning[];
  readonly linkedConfigs: readonly ApiSchemas['LinkedConfigDto'][];
  readonly newSchemas: readonly string[];
  /** The number of configs in the file, including those that change nothing. */
  readonly configCount: number;
}

const fieldsOf = (value: JsonValue = null): Readonly<Record<string, JsonValue>> => (isJsonObject(value) ? value : {});

/** Splits a project file into its configs by key, and its other fields. */
function parseFile(json: string) {
  const { configs, ...otherFields } = fieldsOf(parseStored(json));
  return { configs: fieldsOf(configs), otherFields };
}

export async function planImport(input: ImportInput): Promise<ImportPlan> {
  const { projectId, json, onConflict } = input;
  const {
    changesets,
    schemas,
    warnings = [],
    linkedConfigs = [],
  } = await importConfigs(projectId, json, { dryRun: true, onConflict });
  return {
    ...input,
    batches: changesets.flatMap((changeset) => ('valid' in changeset ? [changeset.items] : [])),
    writeWarnings: warnings,
    linkedConfigs,
    newSchemas: schemas,
    configCount: Object.keys(parseFile(json).configs).length,
  };
}

/** Returns the content of one config as JSON text. */
export const importedText = ({ json }: ImportPlan, key: string): string =>
  jsonText(fieldsOf(parseFile(json).configs[key])['content'] ?? null);

/** Previews the import with other content for one config. */
export const planEditedImport = (plan: ImportPlan, key: string, text: string): Promise<ImportPlan> =>
  planImport({ ...plan, json: applyEdits(plan.json, setValue(plan.json, ['configs', key, 'content'], text)) });

/** Sends only the configs that the preview lists, each with the version that the user has seen. */
export async function applyImport(plan: ImportPlan, options: ImportOptions): Promise<ApiSchemas['ImportDto']> {
  const { configs, otherFields } = parseFile(plan.json);
  const entries = plan.batches
    .flat()
    .map(({ key, previousVersion }) => [key, { ...fieldsOf(configs[key]), expectedVersion: previousVersion }] as const);
  const previewedFile = jsonText({ ...otherFields, configs: Object.fromEntries(entries) });
  try {
    return await importConfigs(plan.projectId, previewedFile, { ...options, onConflict: 'replace' });
  } catch (error) {
    if (!hasCode(error, 'version-conflict', 'key-taken')) throw error;
    const message = 'Some configs changed after you opened this preview. Go back and preview the import again.';
    throw new Problem(error.code, message, error.status, error.document && { ...error.document, errors: [] });
  }
}

/** Returns the items of each change request. Creates the missing schemas, because a change request cannot. */
export async function prepareRequestItems(plan: ImportPlan): Promise<ChangeItem[][]> {
  const { projectId, batches } = plan;
  const { configs } = parseFile(plan.json);
  const contentOf = (key: string): string => jsonText(fieldsOf(configs[key])['content'] ?? null);
  const wouldBecomeTemplate = (key: string): boolean =>
    !fieldsOf(configs[key])['hasTemplates'] && mentionsTemplate(contentOf(key));
  const plainData = batches.flat().find(({ key, operation }) => operation === 'create' && wouldBecomeTemplate(key));
  if (plainData)
    throw new Error(
      `${plainData.key} holds $template as plain data, which this change request would turn into a template. Import the file through the API with request=true.`,
    );
  const createdSchemas = await createSchemas(plan);
  return batches.map((batch) =>
    batch.map(({ key, operation, previousVersion, previousSchema, schema }) => {
      const schemaId = schema?.id ?? createdSchemas.find(({ name }) => name === schema?.name)?.id;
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

async function createSchemas({ projectId, json, newSchemas }: ImportPlan) {
  if (newSchemas.length === 0) return [];
  const { schemas = {} } = parseFile(json).otherFields;
  await importConfigs(projectId, jsonText({ format: 1, schemas }));
  const created: { readonly name: string; readonly id: string | undefined }[] = [];
  for (const name of newSchemas) created.push({ name, id: await findSchemaId(name) });
  return created;
}
