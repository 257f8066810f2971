// Combines a new import of a file with the edits that were made to the file since the last import.
import {
  type FormatName,
  isJsonArray,
  isJsonObject,
  type JsonValue,
  mergeDocuments,
  type Override,
  referencedSecretName,
} from '@config-guardian/values';
import { FormatError } from '../../files/file-format';
import { readConfigFile, renderConfigFile } from '../../files/file-formats';
import { mergeText } from '../gitops/plan/merge-text';

/** A reference that stays in place of a value of the source. The secret may have another value than the source. */
export interface KeptSecret {
  readonly pointer: string;
  readonly name: string;
}

interface MergedFile {
  readonly bytes: Buffer;
  readonly secrets: readonly KeptSecret[];
}

/** `conflicts` names the fields or lines that both sides changed. It is empty if the file conflicts as a whole. */
export type MergeOutcome = MergedFile | { readonly conflicts: readonly string[] };

export function mergeEdits(format: FormatName, base: Buffer, edited: Buffer, imported: Buffer): MergeOutcome {
  try {
    const [before, local, source] = [read(format, base), read(format, edited), read(format, imported)];
    const text = format === 'text' ? mergeText({ base: before, ours: local, theirs: source }) : undefined;
    if (text?.conflicts.length) return { conflicts: text.conflicts.map(({ line }) => `line ${line}`) };
    const { content = null, conflicts: allConflicts = [] } = text
      ? { content: text.content }
      : mergeDocuments({ base: before, ours: local, theirs: source });
    const secrets = allConflicts.flatMap(({ pointer, value, parentValue }) =>
      secretInPlaceOf(parentValue, value, pointer),
    );
    const conflicts = allConflicts.filter(({ pointer }) => !secrets.some((secret) => secret.pointer === pointer));
    if (conflicts.length > 0) return { conflicts: conflicts.flatMap(describeConflict) };
    return { bytes: renderConfigFile(format, content, edited), secrets };
  } catch (error) {
    if (error instanceof FormatError) return { conflicts: [] };
    throw error;
  }
}

/** The import chooses the names of secrets, so the user cannot look them up in the source. */
function describeConflict({ pointer, parentValue }: Override): readonly string[] {
  const name = pointer.endsWith('/$secret') ? parentValue : referencedSecretName(parentValue);
  if (pointer === '') return [];
  return [typeof name === 'string' ? `${pointer} (the source references the secret ${name})` : pointer];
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
