import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isJsonObject, setOwnField, valueAt } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import type { Context } from '../command-line/command';
import { abortCommand } from '../command-line/command-error';
import { quoteForShell } from '../command-line/shell-quoting';
import { fetchSchemaNames } from '../configs/find-schema';
import { decodeFile, encodeFile } from '../files/file-text';
import { FormatError } from '../files/file-format';
import { replaceFile } from '../files/replace-file';
import { yamlFile } from '../files/yaml-file';
import type { Comparison } from './compare-directory';
import { formatSetCommand } from './local-configs';

/** Config keys never start with a dot, so this name cannot collide with a config file. */
const fileName = '.schemas.yaml';
const heading = '# Maps config keys to schema names. cg apply uses this when it creates a config.\n';

/** The file that maps each config to its schema. */
export class SchemasFile {
  readonly path: string;
  readonly #schemaNames: Record<string, JsonValue>;

  constructor(directory: string) {
    this.path = join(directory, fileName);
    this.#schemaNames = existsSync(this.path) ? readNames(this.path) : {};
  }

  get(key: string): string | undefined {
    const name = Object.hasOwn(this.#schemaNames, key) ? this.#schemaNames[key] : undefined;
    return typeof name === 'string' ? name : undefined;
  }

  set(key: string, name: string): void {
    setOwnField(this.#schemaNames, key, name);
  }

  /** Writes the file, preserving comments and the entries of configs that do not exist yet. */
  save(): void {
    if (!existsSync(this.path)) {
      const sorted = Object.fromEntries(Object.entries(this.#schemaNames).sort(([a], [b]) => (a < b ? -1 : 1)));
      if (Object.keys(sorted).length > 0) replaceFile(this.path, heading + yamlFile.write(sorted));
      return;
    }
    const file = decodeFile(readFileSync(this.path));
    const edited = yamlFile.edit(file.text, this.#schemaNames);
    if (edited !== file.text) replaceFile(this.path, encodeFile(edited, file));
  }
}

/**
 * Updates the entries to the server's schema names, and returns those names. An entry that was edited since the last
 * pull is kept. If no pull is recorded, as in a new clone, that applies to entries that differ from the last commit.
 */
export async function mergeSchemaNames(
  { api, out, targetFlags }: Context,
  { serverConfigs, pulledVersions, folder, files }: Comparison,
  schemas: SchemasFile,
): Promise<ReadonlyMap<string, string>> {
  const configs = [...serverConfigs.values()];
  const namesById = await fetchSchemaNames(
    api,
    configs.map(({ schemaId }) => schemaId),
  );
  const serverNames = new Map(configs.map(({ key, schemaId }) => [key, namesById.get(schemaId) ?? '']));
  let committedNames: JsonValue | undefined;
  for (const [key, serverName] of serverNames) {
    const localName = schemas.get(key) ?? serverName;
    let baseName: JsonValue | undefined = pulledVersions?.schemaNames.get(key);
    if (localName !== serverName && baseName === undefined) {
      committedNames ??= await readCommittedNames(folder);
      baseName = valueAt(committedNames, [key]);
    }
    const file = files.get(key);
    if (localName === serverName || localName === baseName) schemas.set(key, serverName);
    else
      out.message(
        `Kept the schema ${localName} for ${key} in ${schemas.path}, but the server uses ${serverName}. cg apply does not ` +
          `change schemas. To change it, run: ${file ? formatSetCommand(file) : `cg set ${key} -f FILE`} --schema ${quoteForShell(localName)}${targetFlags}`,
      );
  }
  return serverNames;
}

async function readCommittedNames(folder: Comparison['folder']): Promise<JsonValue> {
  const bytes = typeof folder === 'string' ? undefined : await folder.readAtHead(fileName);
  try {
    return bytes ? yamlFile.read(decodeFile(bytes).text) : {};
  } catch (error) {
    if (error instanceof FormatError) return {};
    throw error;
  }
}

function readNames(path: string): Record<string, JsonValue> {
  try {
    const names = yamlFile.read(decodeFile(readFileSync(path)).text);
    if (isJsonObject(names)) return names as Record<string, JsonValue>;
    throw new FormatError('Expected lines of the form KEY: SCHEMA_NAME.');
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    return abortCommand('differs', `${path}${error.line ? `:${error.line}` : ''}: ${error.message}`);
  }
}
