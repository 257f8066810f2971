import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type JsonValue, isJsonObject, setOwnField } from '@config-guardian/values';
import { abortCommand } from '../../../terminal/command-error';
import { decodeFile, encodeFile } from '../../../files/file-text';
import { FormatError } from '../../../files/file-format';
import { readConfigBytes } from '../../../files/input-file';
import { replaceFile } from '../../../files/replace-file';
import { yamlFile } from '../../../files/yaml-file';

/** Config keys never start with a dot, so this name cannot collide with a config file. */
export const schemasFileName = '.schemas.yaml';
const heading = '# Maps config keys to schema names. cg apply uses this when it creates a config.\n';

/** The file that maps each config key to the name or ID of its schema. */
export class SchemasFile {
  readonly path: string;
  readonly #schemaNames: Record<string, JsonValue>;

  constructor(directory: string) {
    this.path = join(directory, schemasFileName);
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
    const file = decodeFile(readConfigBytes(this.path));
    const edited = yamlFile.edit(file.text, this.#schemaNames);
    if (edited !== file.text) replaceFile(this.path, encodeFile(edited, file));
  }
}

function readNames(path: string): Record<string, JsonValue> {
  try {
    const names = yamlFile.read(decodeFile(readConfigBytes(path)).text);
    if (isJsonObject(names)) return names as Record<string, JsonValue>;
    throw new FormatError('Expected lines of the form KEY: SCHEMA_NAME.');
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    return abortCommand('differs', error.describeAt(path));
  }
}
