import {
  describeAudience,
  formatCount,
  isAtOrBelow,
  isJsonArray,
  isJsonObject,
  jsonText,
  type JsonValue,
  type MaybeJson,
  parseStored,
  pointerOf,
  referencedSecretName,
  splitLines,
  targetedFlagOf,
  templateText,
  tokensOf,
  truncate,
  valueAt,
} from '@config-guardian/values';
import { createContext, use } from 'react';
import { applyEdits, setOrRemove } from '../../json/json-edits';
import type { Path } from '../../json/json-tree';
import { needsQuotes } from '../../ui/user-text';

/** The same config in another environment. */
export interface OtherEnvironment {
  readonly id: string;
  readonly name: string;
  readonly status: 'loading' | 'loaded' | 'missing' | 'failed';
  readonly content: MaybeJson;
  readonly isPlainData: boolean;
}

export interface FieldOverride {
  readonly pointer: string;
  /** The value in the base version as JSON, or undefined if it has none. */
  readonly baseText: string | undefined;
}

/** A change request that will change some values, or that has changed them temporarily. */
export interface FieldRequest {
  readonly projectId: string;
  readonly requestId: string;
  readonly title: string;
  readonly kind: 'request' | 'scheduled' | 'rollout' | 'temporary';
  readonly pointers: readonly string[];
}

/** The facts that a form shows next to its fields. They exclude the draft, so that a keystroke renders only one field. */
export interface Annotations {
  readonly published: JsonValue;
  readonly overrides: readonly FieldOverride[];
  /** The paths that the base project has changed since the last promotion. */
  readonly behindBase: readonly string[];
  readonly requests: readonly FieldRequest[];
  readonly environments: readonly OtherEnvironment[];
}

export const AnnotationsContext = createContext<Annotations | undefined>(undefined);

/** Undefined inside a list. A list is annotated as one value, because the positions of its items shift. */
export const useAnnotations = (path: Path): Annotations | undefined =>
  path.some((step) => typeof step === 'number') ? undefined : use(AnnotationsContext);

export const valueAtPath = (root: MaybeJson, path: Path): MaybeJson =>
  root === undefined ? undefined : valueAt(root, path.map(String));

/** The value at a path without the given overrides, which are at or below it. */
export function withoutOverrides(value: MaybeJson, path: Path, overrides: readonly FieldOverride[]): MaybeJson {
  let text = value === undefined ? undefined : jsonText(value);
  for (const { pointer, baseText } of overrides) {
    const rest = tokensOf(pointer)?.slice(path.length) ?? [];
    text = rest.length === 0 ? baseText : text && applyEdits(text, setOrRemove(text, rest, baseText));
  }
  return text === undefined ? undefined : parseStored(text);
}

/** The names of an object's fields in the published version, other environments, overrides and change requests. */
export function annotatedNames(
  { published, environments, overrides, requests }: Annotations,
  path: Path,
): readonly string[] {
  const objects = [published, ...environments.map(({ content }) => content)].map((root) => valueAtPath(root, path));
  const pointers = [...overrides.map(({ pointer }) => pointer), ...requests.flatMap((request) => request.pointers)];
  const parent = pointerOf(path);
  return [
    ...new Set([
      ...objects.flatMap((object) => (isJsonObject(object) ? Object.keys(object) : [])),
      ...pointers.flatMap((pointer) => (isAtOrBelow(pointer, parent) ? (tokensOf(pointer)?.[path.length] ?? []) : [])),
    ]),
  ];
}

const maxDescriptionLength = 120;

/** Describes a value on one line. */
export function describeValue(value: MaybeJson, isPlainData: boolean): string {
  if (value === undefined) return 'not set';
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  if (isJsonArray(value)) return formatCount(value.length, 'item');
  if (typeof value === 'string' && value.includes('\n')) return formatCount(splitLines(value).length, 'line');
  if (typeof value === 'string' && !needsQuotes(value)) return truncate(value, maxDescriptionLength);
  if (!isJsonObject(value)) return truncate(jsonText(value), maxDescriptionLength);
  const flag = targetedFlagOf(value);
  if (flag) return flag.enabled ? `on for ${describeAudience(flag)}` : 'off';
  const [secret, template] = [referencedSecretName(value), isPlainData ? undefined : templateText(value)];
  if (secret !== undefined) return `secret ${secret}`;
  return template === undefined
    ? formatCount(Object.keys(value).length, 'field')
    : `template ${describeValue(template, false)}`;
}
