import { isJsonObject, parseStored, tokensOf, valueAt } from '@config-guardian/values';
import { checkConfig } from '../../api/content-check';
import { configQuery, queryClient } from '../../api/queries';
import type { DraftKey } from '../../editing/document/drafts';
import { rebaseDraft } from '../../editing/document/rebase-draft';
import { formatErrorWithPath } from '../../editing/form/errors/format-error';
import { applyEdits, setOrRemove } from '../../json/json-edits';
import { fieldNameOf } from './field-names';

/** Sets one field of a JSON text, or removes it if `json` is undefined. All other characters stay as they are. */
function withField(text: string, pointer: string, json: string | undefined): string {
  const path = tokensOf(pointer) ?? [];
  const content = parseStored(text);
  const parents = path.map((_name, depth) => valueAt(content, path.slice(0, depth)));
  if (parents.some((parent) => parent !== undefined && !isJsonObject(parent)))
    throw new Error(`Cannot set ${fieldNameOf(pointer)}, because its parent is not an object. Use the editor instead.`);
  return applyEdits(text, setOrRemove(text, path, json));
}

export const fetchLatest = ({ projectId, key }: DraftKey) =>
  queryClient.fetchQuery({ ...configQuery(projectId, key), staleTime: 0 });

/** Writes a value into the config's draft, which the editor shares. A draft without changes is deleted. */
export const editField = (draftKey: DraftKey, shownVersion: number, pointer: string, json: string): Promise<void> =>
  rebaseDraft(draftKey, shownVersion, (text) => withField(text, pointer, json));

/** Validates a draft on the node, as the editor does. */
export async function validateDraft({ projectId, key }: DraftKey, text: string, signal: AbortSignal) {
  const errors = await checkConfig(projectId, key)(text, signal);
  return errors.map((error) => ({ pointer: error.pointer, message: formatErrorWithPath(error) }));
}
