// Combines a new import of a file with the edits that were made to the file since the last import.
import {
  appendToken,
  getOwnField,
  isJsonArray,
  isJsonObject,
  mergeDocuments,
  referencedSecretName,
} from '@config-guardian/values';
import type { FormatName, JsonValue } from '@config-guardian/values';
import { FormatError } from '../files/file-format';
import { readConfigFile, renderConfigFile } from '../files/file-formats';
import { mergeText } from '../gitops/merge-text';

/** A reference that stays in place of a value of the source. The secret may have another value than the source. */
export interface KeptSecret {
  readonly pointer: string;
  readonly name: string;
}

export interface MergedFile {
  readonly bytes: Buffer;
  readonly secrets: readonly KeptSecret[];
}

/** `conflicts` names the fields or lines that both sides changed. It is empty if the file conflicts as a whole. */
export function mergeEdits(
  format: FormatName,
  base: Buffer,
  edited: Buffer,
  imported: Buffer,
): MergedFile | { readonly conflicts: readonly string[] } {
  try {
    const [before, local, source] = [read(format, base), read(format, edited), read(format, imported)];
    const text = format === 'text' ? mergeText(before, local, source) : undefined;
    if (text?.conflicts.length) return { conflicts: text.conflicts.map(({ line }) => `line ${line}`) };
    const { content = null, kept = [] } = text ? { content: text.content } : mergeDocuments(before, source, local);
    const secrets = kept.flatMap(({ pointer, value, parentValue }) => secretInPlaceOf(parentValue, value, pointer));
    const conflicts = kept.filter(({ pointer }) => !secrets.some((secret) => secret.pointer === pointer));
    if (conflicts.length > 0) return { conflicts: conflicts.flatMap(({ pointer }) => pointer || []) };
    return { bytes: renderConfigFile(format, content, edited), secrets };
  } catch (error) {
    if (error instanceof FormatError) return { conflicts: [] };
    throw error;
  }
}

/** Discards all edits except references to secrets, so that `--force` does not put passwords back into the folder. */
export function keepSecrets(format: FormatName, edited: Buffer, imported: Buffer): MergedFile {
  const secrets: KeptSecret[] = [];
  const combine = (source: JsonValue, local: JsonValue | undefined, pointer: string): JsonValue => {
    const found = secretInPlaceOf(source, local, pointer);
    secrets.push(...found);
    if (found[0]) return { $secret: found[0].name };
    // The items of a list may have moved, so their positions do not identify them.
    if (!isJsonObject(source) || !isJsonObject(local)) return source;
    return Object.fromEntries(
      Object.entries(source).map(([name, field]) => [
        name,
        combine(field, getOwnField(local, name), appendToken(pointer, name)),
      ]),
    );
  };
  try {
    const content = combine(read(format, imported), read(format, edited), '');
    return { bytes: secrets.length === 0 ? imported : renderConfigFile(format, content, imported), secrets };
  } catch (error) {
    if (error instanceof FormatError) return { bytes: imported, secrets: [] };
    throw error;
  }
}

const read = (format: FormatName, bytes: Buffer): JsonValue => readConfigFile('', bytes, format).value;

function secretInPlaceOf(
  source: JsonValue | undefined,
  local: JsonValue | undefined,
  pointer: string,
): readonly KeptSecret[] {
  const name = referencedSecretName(local);
  const isScalar = source !== undefined && !isJsonObject(source) && !isJsonArray(source);
  return name !== undefined && isScalar ? [{ pointer, name }] : [];
}
