// Carries the secrets of an edited file over to a forced import, so that passwords do not return to the folder.
// `source` is the newly imported content, with plain values. `local` is the user's edited file, which may have secret
// references and templates in their place.
import {
  appendToken,
  findPlainReplacements,
  findSecretReferences,
  type FormatName,
  getOwnField,
  hasTemplateConstructs,
  isJsonArray,
  isJsonObject,
  isSameJsonValue,
  isSecretOrTemplate,
  type JsonValue,
  type MaybeJson,
  parseTemplate,
  scalarToString,
  splitLines,
  templateText,
  textOf,
  valueAt,
} from '@config-guardian/values';
import { FormatError } from '../../files/file-format';
import { readConfigFile, renderConfigFile } from '../../files/file-formats';
import type { KeptSecret, MergeOutcome } from './merge-edits';

/**
 * Discards all edits except secrets. A secret is a conflict if the source has changed around it, so that it is unclear
 * which value it replaces. `isTemplate` applies to the edited file.
 */
export function keepSecrets(format: FormatName, edited: Buffer, imported: Buffer, isTemplate: boolean): MergeOutcome {
  const read = (bytes: Buffer): JsonValue => readConfigFile('', bytes, format).value;
  try {
    const [source, local] = [read(imported), read(edited)];
    const conflicts: string[] = [];
    const content = combine(source, isTemplate ? { $template: local } : local, '', conflicts);
    if (conflicts.length > 0) return { conflicts };
    const secrets = findPlainReplacements(content, source).map(({ pointer, name }) => ({ pointer, name }));
    const value = isTemplate ? (textOf(content) ?? content) : content;
    return { bytes: secrets.length === 0 ? imported : renderConfigFile(format, value, imported), secrets };
  } catch (error) {
    if (error instanceof FormatError) return { bytes: imported, secrets: [] };
    throw error;
  }
}

/** Returns undefined for a file that is missing or invalid. */
export function readContent(format: FormatName, bytes: Buffer | undefined, isTemplate = false): MaybeJson {
  try {
    return bytes && (isTemplate ? { $template: bytes.toString() } : readConfigFile('', bytes, format).value);
  } catch (error) {
    if (error instanceof FormatError) return undefined;
    throw error;
  }
}

/** Returns the secret references in fields that the source no longer has, or that have another shape there. */
export function findOrphanedSecrets(source: MaybeJson, local: MaybeJson, parent = ''): readonly KeptSecret[] {
  if (local === undefined) return [];
  if (isJsonObject(local) && !isSecretOrTemplate(local))
    return Object.entries(local).flatMap(([name, field]) =>
      findOrphanedSecrets(valueAt(source ?? null, [name]), field, appendToken(parent, name)),
    );
  const isContainer = (value: JsonValue): boolean =>
    isJsonArray(value) || (isJsonObject(value) && !isSecretOrTemplate(value));
  if (source !== undefined && (isJsonArray(local) ? isJsonArray(source) : !isContainer(source))) return [];
  return [...findSecretReferences(local)].map(({ pointer, name }) => ({ pointer: parent + pointer, name }));
}

/** Whether the source has a plain value where the file has neither that value nor a secret. */
export function hasNewValues(source: MaybeJson, local: MaybeJson): boolean {
  if (source === undefined || isSecretOrTemplate(source)) return false;
  if (isJsonArray(source) || isJsonObject(source))
    return Object.keys(source).some((token) => hasNewValues(valueAt(source, [token]), valueAt(local ?? null, [token])));
  return !resolvesTo(local, source);
}

const hasSecrets = (value: JsonValue): boolean => !findSecretReferences(value).next().done;

/** Returns `source` with the secrets of `local`. Adds to `conflicts` each secret whose position is unclear. */
function combine(source: JsonValue, local: MaybeJson, pointer: string, conflicts: string[]): JsonValue {
  if (local === undefined || !hasSecrets(local)) return source;
  if (isJsonArray(source))
    return isJsonArray(local)
      ? combineItems(source, local, (index) => conflicts.push(appendToken(pointer, index)))
      : source;
  if (isJsonObject(source))
    return Object.fromEntries(
      Object.entries(source).map(([name, field]) => [
        name,
        combine(
          field,
          isJsonObject(local) ? getOwnField(local, name) : undefined,
          appendToken(pointer, name),
          conflicts,
        ),
      ]),
    );
  const template = templateText(local);
  if (template === undefined) return isSecretOrTemplate(local) ? local : source;
  const text = scalarToString(source) ?? '';
  const lines = combineItems(
    splitLines(text),
    splitLines(template).map((line) => (hasTemplateConstructs(line) ? { $template: line } : line)),
    (index) => conflicts.push(pointer || `line ${index + 1}`),
  );
  if (!hasSecrets(lines)) return source;
  return { $template: lines.map((line) => (typeof line === 'string' ? escapeTemplate(line) : textOf(line))).join('') };
}

const escapeTemplate = (text: string): string => text.replace(/\{\{secret(?![\w-])/g, '{{"{{secret"}}');

/** List items and lines may have moved, so they are identified by everything in them except their secrets. */
function combineItems(
  source: readonly JsonValue[],
  local: readonly JsonValue[],
  onConflict: (localIndex: number) => void,
): readonly JsonValue[] {
  if (resolvesTo(local, source)) return local;
  const unmatched = [...source.entries()];
  const edited: (readonly [number, JsonValue])[] = [];
  for (const [index, item] of local.entries()) {
    const unchanged = unmatched.findIndex(([, sourceItem]) => isSameJsonValue(item, sourceItem));
    if (unchanged >= 0) unmatched.splice(unchanged, 1);
    else if (hasSecrets(item)) edited.push([index, item]);
  }
  const result = [...source];
  for (const [index, item] of edited) {
    const [position, ...others] = unmatched.flatMap(([at, sourceItem]) => (resolvesTo(item, sourceItem) ? at : []));
    const isOnlyMatch = position !== undefined && others.length === 0;
    if (isOnlyMatch && result[position] === source[position]) result[position] = item;
    else if (unmatched.some(([, sourceItem]) => findPlainReplacements(item, sourceItem).length > 0)) onConflict(index);
  }
  return result;
}

/** Excludes the first line of a PEM block, because the rest of the key would stay behind as plain text. */
const secretPattern = String.raw`(?!-----BEGIN [A-Z ]*-----\r?\n).*`;

/** Whether `local` resolves to `source` for some values of its secrets. */
function resolvesTo(local: MaybeJson, source: MaybeJson): boolean {
  if (local === undefined || source === undefined) return false;
  if (isJsonArray(source) || isJsonObject(source)) {
    if (!(isJsonArray(source) ? isJsonArray(local) : isJsonObject(local))) return false;
    const tokens = new Set([...Object.keys(source), ...Object.keys(local ?? {})]);
    return [...tokens].every((token) => resolvesTo(valueAt(local, [token]), valueAt(source, [token])));
  }
  const template = templateText(local);
  if (template === undefined) return isSecretOrTemplate(local) || isSameJsonValue(local, source);
  const pattern = [...parseTemplate(template)].map(({ kind, source: text }) =>
    kind === 'secret' ? secretPattern : (kind === 'escape' ? '{{secret' : text).replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'),
  );
  return new RegExp(`^${pattern.join('')}$`).test(scalarToString(source) ?? '');
}
