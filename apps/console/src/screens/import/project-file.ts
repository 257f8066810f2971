// Converts the chosen files to one file in the export format, which the server validates and imports as a whole.
import { anyJsonSchemaId, chooseSchemaName, isJsonObject, jsonText, parseStored } from '@config-guardian/values';
import { checkAgainstSchema } from '../../api/content-check';
import { delegationQuery } from '../../api/delegation';
import { findConfig } from '../../api/find-config';
import { currentUserQuery, queryClient, schemaQuery } from '../../api/queries';
import { searchSchemas } from '../../api/schemas';
import { JsonText, writeJson } from '../../json/json-text';
import { parseTextValue } from '../../json/text-values';
import type { ProjectFamily } from '../../ui/project-family';
import { impliedFormat, readChosenFile, suggestKey } from './file-formats';
import type { TypedFile } from './inferred-types';
import type { ImportedFile, ImportFormat } from './read-file';

export interface ChosenFile {
  readonly file: File;
  readonly key: string;
  /** Undefined until the user chooses one, if the name implies none. */
  readonly format: ImportFormat | undefined;
  readonly isExport: boolean;
}

export interface ProjectFile {
  readonly json: string;
  readonly warnings: readonly string[];
  /** The files whose values get their types from an existing schema. */
  readonly typedFiles?: readonly TypedFile[];
}

export async function inspectFile(file: File): Promise<ChosenFile> {
  const format = impliedFormat(file.name);
  // An unreadable file is reported by the preview, because the user may still choose another format.
  const content =
    format === 'json' || format === 'yaml' ? await readChosenFile({ file, format }).catch(() => undefined) : undefined;
  return { file, key: suggestKey(file.name), format, isExport: content !== undefined && isExportFile(content) };
}

/** Any numeric `format` counts, so that the server rejects a newer or damaged export instead of storing it as one config. */
function isExportFile({ json }: ImportedFile): boolean {
  const root = parseStored(json);
  return isJsonObject(root) && /^"?\d/.test(jsonText(root['format'] ?? null)) && isJsonObject(root['configs'] ?? null);
}

export const findSchemaId = async (name: string): Promise<string | undefined> =>
  (await searchSchemas(name)).find((schema) => schema.name === name)?.id;

export const mentionsTemplate = (json: string): boolean => json.includes('{"$template":') && json.includes('{{secret');

async function chooseDefaultSchema({ name, current, accessible }: ProjectFamily, key: string) {
  const preferredName = `${name}.${key}`;
  const schemas = await searchSchemas(preferredName);
  // Up to 0.9, a system administrator's import created schemas without an owner, which the environments must still share.
  const siblings = schemas.length === 0 ? [] : await Promise.all(accessible.map(({ id }) => findConfig(id, key)));
  const baseProjectId = current.parentId ?? current.id;
  return chooseSchemaName(
    preferredName,
    schemas,
    ({ id, projectId }) => projectId === baseProjectId || siblings.some((config) => config?.schemaId === id),
  );
}

/** Where editors may create configs, a user who cannot create schemas has the built-in one, as under Create config. */
async function needsBuiltInSchema(projectId: string, { current }: ProjectFamily): Promise<boolean> {
  const { isAdmin, roles } = await queryClient.fetchQuery(currentUserQuery());
  const baseProjectId = current.parentId ?? current.id;
  if (isAdmin || roles.some((each) => each.projectId === baseProjectId && each.role === 'admin')) return false;
  return (await queryClient.fetchQuery(delegationQuery(projectId))).editorsCreateConfigs;
}

/**
 * Builds one config's entry. An existing config keeps its schema. A new one uses the schema PROJECT.KEY, which is
 * inferred and returned as `newSchema` if it is missing. `typingSchemaId` is set if a schema decided the values' types.
 */
async function toEntry(file: ImportedFile, projectId: string, key: string, family: ProjectFamily) {
  const { inferSchemaOf, inferValuesOf, typeValues } = await import('./read-file');
  const current = await findConfig(projectId, key);
  const currentJson = current?.content.text ?? '{}';
  const templateFlag = mentionsTemplate(file.json) && !mentionsTemplate(currentJson) && { hasTemplates: true };
  const entryOf = (schema: string, json: string) => ({ schema, content: new JsonText(json), ...templateFlag });
  let schemaId = current?.schemaId;
  if (schemaId === undefined) {
    const schema = await chooseDefaultSchema(family, key);
    if (schema.existingId === undefined && !(await needsBuiltInSchema(projectId, family)))
      return { entry: entryOf(schema.name, inferValuesOf(file)), newSchema: new JsonText(inferSchemaOf(file)) };
    schemaId = schema.existingId ?? anyJsonSchemaId;
  }
  const { name } = await queryClient.fetchQuery(schemaQuery(schemaId));
  if (file.isUntyped)
    return {
      entry: entryOf(name, await typeValues(file.json, checkAgainstSchema(schemaId), currentJson)),
      typingSchemaId: schemaId,
    };
  // As plain text, the placeholders of a template would reach services unresolved.
  const staysTemplate = file.json.startsWith('"') && parseTextValue(currentJson)?.isTemplate;
  return { entry: entryOf(name, staysTemplate ? `{"$template":${file.json}}` : file.json) };
}

export async function toProjectFile(
  files: readonly ChosenFile[],
  projectId: string,
  family: ProjectFamily,
): Promise<ProjectFile> {
  const schemas = new Map<string, JsonText>();
  const configs = new Map<string, object>();
  const warnings: string[] = [];
  const typedFiles: TypedFile[] = [];
  for (const { file, key, format } of files) {
    if (format === undefined) throw new Error(`Select the format of ${file.name}.`);
    const content = await readChosenFile({ file, format });
    if (isExportFile(content)) {
      if (files.length > 1) throw new Error(`${file.name} is an export file. Import it separately.`);
      return content;
    }
    if (!key) throw new Error(`Enter a key for ${file.name}.`);
    if (configs.has(key)) throw new Error(`Several files have the key ${key}. Give ${file.name} another key.`);
    const { entry, newSchema, typingSchemaId } = await toEntry(content, projectId, key, family);
    configs.set(key, entry);
    if (newSchema) schemas.set(entry.schema, newSchema);
    if (typingSchemaId) typedFiles.push({ file: content, config: { key, schemaId: typingSchemaId } });
    warnings.push(...content.warnings);
  }
  return {
    json: writeJson({ format: 1, schemas: Object.fromEntries(schemas), configs: Object.fromEntries(configs) }),
    warnings,
    typedFiles,
  };
}
