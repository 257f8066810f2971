// The risks that follow from a config's content before and after a write.
import { diffJson } from '../diff/json-diff';
import type { Change } from '../diff/json-patch';
import { appendToken, tokensOf, valueAt } from '../json/json-pointer';
import { getOwnField, isJsonArray, isJsonObject } from '../json/json-value';
import type { JsonValue } from '../json/json-value';
import {
  findPlainReplacements,
  findRespelledReplacements,
  findSecretReferences,
  placeholderNames,
} from '../json/secret-references';
import { isSameJsonValue } from '../json/json-equality';
import { textOf, templateText } from '../json/templates';
import type { MaybeJson } from '../merge/merge-documents';
import { createWarning, formatConfigPath } from './warning';
import type { Warning } from './warning';

export interface ContentWrite {
  readonly projectId: string;
  readonly key: string;
  /** Undefined for a new config. */
  readonly before: MaybeJson;
  readonly after: JsonValue;
}

function isEmpty(value: JsonValue): boolean {
  if (value === null || textOf(value)?.trim() === '') return true;
  return (isJsonArray(value) || isJsonObject(value)) && Object.keys(value).length === 0;
}

/** Empty content usually comes from a generator that failed, or from a truncated file. */
export function findEmptying(write: ContentWrite): readonly Warning[] {
  const { key, before, after } = write;
  if (before === undefined || isEmpty(before) || !isEmpty(after)) return [];
  return [createWarning('config-emptied', { ...write, pointer: '' }, `This change empties ${key}.`)];
}

/** Describes a value that loses its expiry although the write does not set it. A temporary write moves the expiry. */
export function createExpiryRisk(
  subject: Readonly<Record<'projectId' | 'key' | 'pointer' | 'requestId', string>>,
  isTemporary: boolean,
): Warning {
  const { key, pointer } = subject;
  const value = pointer === '' ? `other lines of ${key}` : formatConfigPath(key, pointer);
  const message = `This change also ${isTemporary ? 'moves' : 'ends'} the expiry of ${value}, which it does not set.`;
  return createWarning('expiry-changed', subject, message);
}

/** `usedSecrets` are the secrets that the config resolves now. Any other `$secret` in it is plain data. */
export function findSecretRisks(write: ContentWrite, usedSecrets: ReadonlySet<string>): readonly Warning[] {
  const { before = null, after } = write;
  const changedSites = [...findSecretReferences(before)].filter(({ name, pointer }) => {
    const tokens = tokensOf(pointer) ?? [];
    return usedSecrets.has(name) && !isSameJsonValue(valueAt(before, tokens), valueAt(after, tokens));
  });
  // The diff is the costly part, and most writes leave every reference where it is.
  const changes = changedSites.length === 0 ? [] : diffJson(before, after, { maxBytes: Infinity }).changes;
  const secretsByPointer = new Map(changedSites.map(({ pointer, name }) => [pointer, name]));
  return [
    ...findReplacedSecrets(write, changes, usedSecrets),
    ...findPlainTemplates(write, secretsByPointer),
    ...findUnresolvedReferences(write, secretsByPointer),
  ];
}

/** A template that has lost all its placeholders is plain text too. */
function findPlainTemplates(write: ContentWrite, secretsByPointer: ReadonlyMap<string, string>): readonly Warning[] {
  return [...secretsByPointer].flatMap(([pointer, name]) => {
    const text = templateText(valueAt(write.after, tokensOf(pointer) ?? []));
    if (text === undefined || placeholderNames(text).length > 0) return [];
    const message = `The template ${formatConfigPath(write.key, pointer)} stops using the secret ${name}, so all of it is plain text that project members can read.`;
    return createWarning('secret-replaced', { ...write, pointer }, message);
  });
}

/** Finds the secrets that a diff replaces with plain values. */
export function findReplacedSecrets(
  { projectId, key }: Pick<ContentWrite, 'projectId' | 'key'>,
  changes: readonly Change[],
  usedSecrets: ReadonlySet<string>,
): readonly Warning[] {
  const sites = [
    ...findRespelledReplacements(changes),
    ...changes.flatMap(({ pointer, before = null, after = null }) =>
      findPlainReplacements(before, after).map((site) => ({ name: site.name, pointer: pointer + site.pointer })),
    ),
  ];
  const distinctSites = new Map(sites.map((site) => [`${site.name} ${site.pointer}`, site])).values();
  return [...distinctSites]
    .filter(({ name }) => usedSecrets.has(name))
    .map(({ name, pointer }) =>
      createWarning(
        'secret-replaced',
        { projectId, key, pointer, secret: name },
        `This change replaces the secret ${name} in ${formatConfigPath(key, pointer)} with plain text, which all ` +
          'project members can read and the history keeps. Rotating the secret will not update it.',
      ),
    );
}

function findUnresolvedReferences(
  write: ContentWrite,
  secretsByPointer: ReadonlyMap<string, string>,
): readonly Warning[] {
  // Existing objects are recognized by their text, because an insertion into a list changes their paths.
  const knownTexts = new Set(Array.from(findExtendedReferences(write.before), ({ text }) => text));
  return [...findExtendedReferences(write.after)]
    .filter(({ pointer, text }) => secretsByPointer.has(pointer) || !knownTexts.has(text))
    .map(({ pointer, marker }) => {
      const secret = secretsByPointer.get(pointer);
      const path = formatConfigPath(write.key, pointer);
      const problem =
        secret === undefined
          ? `${path} has a field beside ${marker}, so services get that object unresolved.`
          : `This change adds a field to ${path}, so services get that object instead of the secret ${secret}.`;
      const subject = { ...write, pointer, secret };
      return createWarning('reference-unresolved', subject, `${problem} Put the field elsewhere.`);
    });
}

/** An object that would be a reference or a template if `marker` were its only field. */
interface ExtendedReference {
  readonly pointer: string;
  readonly marker: string;
  readonly text: string;
}

function* findExtendedReferences(value: MaybeJson, pointer = ''): Generator<ExtendedReference, void> {
  if (!isJsonArray(value) && !isJsonObject(value)) return;
  const children = Object.entries(value);
  if (isJsonObject(value) && children.length > 1)
    for (const marker of ['$secret', '$template']) {
      const text = getOwnField(value, marker);
      if (typeof text === 'string') yield { pointer, marker, text };
    }
  for (const [token, child] of children)
    if (typeof child === 'object') yield* findExtendedReferences(child, appendToken(pointer, token));
}
