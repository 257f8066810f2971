// The risks of a write that adds or changes `$flag` objects.
import { flagFormatAdvice, hasFlagMarker, targetedFlagOf } from '../json/flags';
import { appendToken, valueAt } from '../json/json-pointer';
import { jsonText } from '../json/json-text';
import { isJsonArray, isJsonObject, type JsonValue } from '../json/json-value';
import { findSecretReferences } from '../json/secret-references';
import type { MaybeJson } from '../merge/merge-documents';
import { hasOuterWhitespace } from '../text/outer-whitespace';
import type { ContentWrite } from './content-write';
import { createWarning, formatConfigPath, maxWarningsPerCode, type Warning } from './warning';

/** A `$flag` object, and the value that its path had before the write. */
interface WrittenFlag {
  readonly pointer: string;
  readonly before: MaybeJson;
  readonly after: JsonValue;
}

/** The IDs with surrounding whitespace that a write adds to one list of a flag. */
interface PaddedIds {
  readonly firstPointer: string;
  readonly count: number;
}

export function findFlagRisks(write: ContentWrite): readonly Warning[] {
  const flags = findWrittenFlags(write);
  const formerBooleans = flags.filter(({ before }) => typeof before === 'boolean').slice(0, maxWarningsPerCode);
  const malformedFlags = flags.filter(isNewlyMalformed).slice(0, maxWarningsPerCode);
  const paddedIds = flags.flatMap(findPaddedIds).slice(0, maxWarningsPerCode);
  return [
    ...formerBooleans.map(({ pointer }) =>
      createWarning(
        'boolean-becomes-flag',
        { ...write, pointer },
        `This change turns the boolean ${formatConfigPath(write.key, pointer)} into a flag. Code that still reads the ` +
          'field directly gets an object, and may turn the feature on for everyone. Deploy code that calls isEnabled first.',
      ),
    ),
    ...malformedFlags.map(({ pointer }) =>
      createWarning(
        'flag-malformed',
        { ...write, pointer },
        `The flag ${formatConfigPath(write.key, pointer)} is malformed, so it is off for everyone. ${flagFormatAdvice}.`,
      ),
    ),
    ...paddedIds.map(({ firstPointer: pointer, count }) =>
      createWarning(
        'flag-id-whitespace',
        { ...write, pointer },
        `The ID at ${formatConfigPath(write.key, pointer)} begins or ends with whitespace` +
          `${count > 1 ? ` (${count} IDs in that list do)` : ''}. IDs are compared exactly, so the list does ` +
          'not apply to that user. Remove the whitespace.',
      ),
    ),
  ];
}

/** It does not parse the flag, because one with a secret among its IDs is well-formed only for services. */
function findPaddedIds({ pointer, before, after }: WrittenFlag): readonly PaddedIds[] {
  return ['allow', 'deny'].flatMap((list) => {
    const ids = idsOf(after, list);
    const paddedIds = new Set(ids.filter((id) => typeof id === 'string' && hasOuterWhitespace(id)));
    if (paddedIds.size > 0) for (const id of idsOf(before, list)) paddedIds.delete(id);
    if (paddedIds.size === 0) return [];
    const position = ids.findIndex((id) => paddedIds.has(id));
    return { firstPointer: `${pointer}/$flag/${list}/${position}`, count: paddedIds.size };
  });
}

function idsOf(flag: MaybeJson, list: string): readonly JsonValue[] {
  const ids = flag === undefined ? undefined : valueAt(flag, ['$flag', list]);
  return isJsonArray(ids) ? ids : [];
}

function findWrittenFlags(write: ContentWrite): readonly WrittenFlag[] {
  const flags: WrittenFlag[] = [];
  const visit = (before: MaybeJson, after: JsonValue, pointer: string): void => {
    if (hasFlagMarker(after)) flags.push({ pointer, before, after });
    else if (isJsonArray(after) || isJsonObject(after))
      for (const [token, child] of Object.entries<JsonValue>(after))
        if (typeof child === 'object')
          visit(before === undefined ? undefined : valueAt(before, [token]), child, appendToken(pointer, token));
  };
  visit(write.before, write.after, '');
  return flags;
}

function isNewlyMalformed({ before, after }: WrittenFlag): boolean {
  if (targetedFlagOf(after) !== undefined) return false;
  // Services get strings in place of secrets, so such a flag may be valid for them.
  if (!findSecretReferences(after).next().done) return false;
  return before === undefined || jsonText(before) !== jsonText(after);
}
