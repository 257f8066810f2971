import { type JsonValue, mergeDocuments } from '@config-guardian/values';
import { type Output, formatShortValuePair } from '../shared/output';
import type { StoredConfig } from '../shared/stored-config';

/** Warns if sending the file overwrites a temporary change in a list. */
export function warnAboutTemporaryLists(out: Output, remote: StoredConfig, fileContent: JsonValue): void {
  const { key, content: temporaryContent, permanentContent } = remote;
  if (permanentContent === undefined) return;
  // A three-way merge, with `permanentContent` as the ancestor, finds the paths that both sides changed differently.
  const { kept: conflicts } = mergeDocuments(permanentContent, temporaryContent, fileContent);
  for (const { pointer, value: localValue, parentValue: serverValue } of conflicts) {
    if (!Array.isArray(localValue) || !Array.isArray(serverValue)) continue;
    const [localText, serverText] = formatShortValuePair(localValue, serverValue);
    out.message(
      `Warning: ${pointer === '' ? key : `${key}#${pointer}`} has a temporary change, but lists are not merged. ` +
        `Applying the file replaces ${serverText} with ${localText}.`,
    );
  }
}
