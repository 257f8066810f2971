// The risks that follow from a config's content before and after a write.
import { appendToken } from '../json/json-pointer';
import { getOwnField, isJsonArray, isJsonObject, type JsonValue } from '../json/json-value';
import { findSecretReferences } from '../json/secret-references';
import { textOf, templateText } from '../json/templates';
import type { MaybeJson } from '../merge/merge-documents';
import { shorten } from '../text/shorten';
import { findReplacedReferences, type ReplacedReference, unresolvedMarkerOf } from './replaced-references';
import type { ContentWrite } from './content-write';
import { findShrinking } from './shrinking';
import { createWarning, formatConfigPath, maxWarningsPerCode, type Warning } from './warning';

function isEmpty(value: JsonValue): boolean {
  if (value === null || textOf(value)?.trim() === '') return true;
  return (isJsonArray(value) || isJsonObject(value)) && Object.keys(value).length === 0;
}

/** Lost content usually comes from a generator that failed, or from a truncated file. */
export function findLostContent(write: ContentWrite): readonly Warning[] {
  const { key, before, after } = write;
  if (before === undefined || isEmpty(before)) return [];
  if (!isEmpty(after)) return findShrinking(write);
  return [createWarning('config-emptied', { ...write, pointer: '' }, `This change empties ${key}.`)];
}

/** In a project that has no secrets, a reference is plain data. This finds the references that a write adds there. */
export function findReferencesWithoutSecrets(write: ContentWrite): readonly Warning[] {
  const { key, before = null, after } = write;
  const knownNames = new Set(Array.from(findSecretReferences(before), ({ name }) => name));
  const added = [...findSecretReferences(after)].filter(({ name }) => !knownNames.has(name));
  return added.slice(0, maxWarningsPerCode).map(({ pointer, name }) => {
    const message =
      `${formatConfigPath(key, pointer)} refers to the secret ${shorten(name)}, which does not exist, so services get ` +
      'the reference instead of a value. Create the secret first.';
    return createWarning('reference-unresolved', { ...write, pointer }, message);
  });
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

type ConfigName = Pick<ContentWrite, 'projectId' | 'key'>;

/** `usedSecrets` are the secrets that the config resolves now. Any other `$secret` in it is plain data. */
export function findSecretRisks(write: ContentWrite, usedSecrets: ReadonlySet<string>): readonly Warning[] {
  const { before, after } = write;
  const replaced = findReplacedReferences([{ pointer: '', before, after }]).filter(({ secret }) =>
    usedSecrets.has(secret),
  );
  return [...describeReplacements(write, replaced), ...findUnresolvedReferences(write, replaced)];
}

function describeReplacements(config: ConfigName, replaced: readonly ReplacedReference[]): readonly Warning[] {
  const byScalars = replaced.filter(({ successor }) => !isJsonObject(successor));
  const byTemplates = replaced.filter(({ successor }) => templateText(successor) !== undefined);
  return [
    ...byScalars.slice(0, maxWarningsPerCode).map((each) => describePlainValue(config, each)),
    ...byTemplates.slice(0, maxWarningsPerCode).map((each) => describePlainTemplate(config, each)),
  ];
}

function describePlainValue({ projectId, key }: ConfigName, replaced: ReplacedReference): Warning {
  const { pointer, secret, successorPointer = pointer } = replaced;
  const [path, newPath] = [formatConfigPath(key, pointer), formatConfigPath(key, successorPointer)];
  return createWarning(
    'secret-replaced',
    { projectId, key, pointer, secret },
    `This change replaces the secret ${secret} in ${path} with plain text${newPath === path ? '' : ` in ${newPath}`}, ` +
      'which all project members can read and the history keeps. Rotating the secret will not update it.',
  );
}

/** A template that has lost all its placeholders is plain text too. */
function describePlainTemplate({ projectId, key }: ConfigName, replaced: ReplacedReference): Warning {
  const { secret, successorPointer: pointer = replaced.pointer } = replaced;
  const message = `The template ${formatConfigPath(key, pointer)} stops using the secret ${secret}, so all of it is plain text that project members can read.`;
  return createWarning('secret-replaced', { projectId, key, pointer }, message);
}

function findUnresolvedReferences(write: ContentWrite, replaced: readonly ReplacedReference[]): readonly Warning[] {
  const secretsByObject = new Map(replaced.map(({ successor, secret }) => [successor, secret]));
  // Existing objects are recognized by their text, because an insertion into a list changes their paths.
  const knownTexts = new Set(findExtendedReferences(write.before).map(({ text }) => text));
  const references = findExtendedReferences(write.after);
  const brokenReferences = references.filter(({ object }) => secretsByObject.has(object));
  const newReferences = references.filter(({ object, text }) => !secretsByObject.has(object) && !knownTexts.has(text));
  return [...brokenReferences, ...newReferences].slice(0, maxWarningsPerCode).map(({ object, pointer, marker }) => {
    const secret = secretsByObject.get(object);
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
  readonly object: JsonValue;
  readonly pointer: string;
  readonly marker: string;
  readonly text: MaybeJson;
}

function findExtendedReferences(content: MaybeJson): readonly ExtendedReference[] {
  const references: ExtendedReference[] = [];
  const visit = (value: MaybeJson, pointer: string): void => {
    if (!isJsonArray(value) && !isJsonObject(value)) return;
    const marker = unresolvedMarkerOf(value);
    if (marker !== undefined && isJsonObject(value))
      references.push({ object: value, pointer, marker, text: getOwnField(value, marker) });
    for (const [token, child] of Object.entries(value))
      if (typeof child === 'object') visit(child, appendToken(pointer, token));
  };
  visit(content, '');
  return references;
}
