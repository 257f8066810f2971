// Converts the chosen files to one file in the export format, which the server validates and imports as a whole.
import { chooseSchemaName, isJsonObject, jsonText, parseStored } from '@config-guardian/values';
import { checkAgainstSchema } from '../../api/content-check';
import { findConfig } from '../../api/find-config';
import { queryClient, schemaQuery } from '../../api/queries';
import { searchSchemas } from '../../api/search-schemas';
import { JsonText, writeJson } from '../../json/json-text';
import { parseTextValue } from '../../json/text-values';
import type { ProjectFamily } from '../../ui/project-family';
import { impliedFormat, readChosenFile } from './file-formats';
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
}

/** A text config keeps its extension, which selects its syntax highlighting. */
export function suggestKey(fileName: string): string {
  const name = fileName.replace(/(?<=.)\.(?:jsonc?|ya?ml|toml|env|properties)$/i, '');
  return name.replace(/[^\w.-]+/g, '-').replace(/^[._-]+|-+$/g, '');
}

export async function inspectFile(file: File): Promise<ChosenFile> {
  const format = impliedFormat(file.name);
  // An unreadable file is reported by the preview, because the user may still choose another format.
  const content =
    format === 'json' || format === 'yaml' ? await readChosenFile({ file, format }).catch(() => undefined) : undefined;
  const root = parseStored(content?.json ?? 'null');
  // Any numeric `format` counts, so that the server rejects a newer or damaged export instead of storing it as one config.
  const isExport =
    isJsonObject(root) && /^"?\d/.test(jsonText(root['format'] ?? null)) && isJsonObject(root['configs'] ?? null);
  return { file, key: suggestKey(file.name), format, isExport };
}

export const findSchemaId = async (name: string): Promise<string | undefined> =>
  (await searchSchemas(name)).find((schema) => schema.name === name)?.id;

export const mentionsTemplate = (json: string): boolean => json.includes('{"$template":') && json.includes('{{secret');

async function chooseDefaultSchema({ name, current, accessible }: ProjectFamily, key: string) {
  const preferredName = `${name}.${key}`;
  const schemas = await searchSchemas(preferredName);
  // A system administrator's import creates schemas without an owner, which the environments must still share.
  const siblings = schemas.length === 0 ? [] : await Promise.all(accessible.map(({ id }) => findConfig(id, key)));
  const baseProjectId = current.parentId ?? current.id;
  return chooseSchemaName(
    preferredName,
    schemas,
    ({ id, projectId }) => projectId === baseProjectId || siblings.some((config) => config?.schemaId === id),
  );
}

/** An existing config keeps its schema. A new one uses the schema PROJECT.KEY, which is inferred if it is missing. */
async function toEntry(file: ImportedFile, projectId: string, key: string, family: ProjectFamily) {
  const { inferSchemaOf, inferValuesOf, typeValues } = await import('./read-file');
  const current = await findConfig(projectId, key);
  const currentJson = current?.content.text ?? '{}';
  const templateFlag = mentionsTemplate(file.json) && !mentionsTemplate(currentJson) && { hasTemplates: true };
  const entryOf = (schema: string, json: string) => ({ schema, content: new JsonText(json), ...templateFlag });
  let schemaId = current?.schemaId;
  if (schemaId === undefined) {
    const schema = await chooseDefaultSchema(family, key);
    if (schema.existingId === undefined)
      return { entry: entryOf(schema.name, inferValuesOf(file)), newSchema: new JsonText(inferSchemaOf(file)) };
    schemaId = schema.existingId;
  }
  const { name } = await queryClient.fetchQuery(schemaQuery(schemaId));
  if (file.isUntyped)
    return { entry: entryOf(name, await typeValues(file.json, checkAgainstSchema(schemaId), currentJson)) };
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
  for (const { file, key, format, isExport } of files) {
    if (format === undefined) throw new Error(`Select the format of ${file.name}.`);
    if (isExport && files.length > 1) throw new Error(`${file.name} is an export file. Import it separately.`);
    if (configs.has(key)) throw new Error(`Several files have the key ${key}. Give ${file.name} another key.`);
    const content = await readChosenFile({ file, format });
    if (isExport) return content;
    const { entry, newSchema } = await toEntry(content, projectId, key, family);
    configs.set(key, entry);
    if (newSchema) schemas.set(entry.schema, newSchema);
    warnings.push(...content.warnings);
  }
  return {
    json: writeJson({ format: 1, schemas: Object.fromEntries(schemas), configs: Object.fromEntries(configs) }),
    warnings,
  };
}
