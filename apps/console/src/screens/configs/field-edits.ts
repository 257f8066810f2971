import { isJsonObject, jsonText, mergeDocuments, parseStored, tokensOf, valueAt } from '@config-guardian/values';
import { configQuery, queryClient, revisionQuery } from '../../api/queries';
import { deleteDraft, draftOf, saveDraft } from '../../document/drafts';
import type { DraftKey } from '../../document/drafts';
import { applyEdits, setOrRemove } from '../../json/json-edits';
import { compact, parseJson, pretty } from '../../json/json-tree';
import { fieldNameOf } from './field-names';

/** Sets one field of a JSON text, or removes it if `json` is undefined. All other characters stay as they are. */
export function withField(text: string, pointer: string, json: string | undefined): string {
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
export async function editField(
  draftKey: DraftKey,
  shownVersion: number,
  pointer: string,
  json: string,
): Promise<void> {
  const { projectId, key } = draftKey;
  const read = async (version: number) =>
    (await queryClient.fetchQuery(revisionQuery(projectId, key, version))).content.text;
  const draft = draftOf(draftKey);
  if (draft && !parseJson(draft.text).root)
    throw new Error(`Your draft of ${key} is not valid JSON. Fix it in the editor.`);
  const baseVersion = Math.max(shownVersion, draft?.baseVersion ?? 0);
  const published = await read(baseVersion);
  let current = draft?.text ?? pretty(published);
  if (draft && draft.baseVersion !== baseVersion) {
    const { content = null, kept } = mergeDocuments(
      parseStored(await read(draft.baseVersion)),
      parseStored(published),
      parseStored(draft.text),
    );
    if (kept.length > 0)
      throw new Error(`Version ${baseVersion} of ${key} conflicts with your draft. Merge it in the editor.`);
    current = pretty(jsonText(content));
  }
  const text = withField(current, pointer, json);
  if (compact(text) === published) return deleteDraft(draftKey);
  if (saveDraft({ ...draftKey, baseVersion, text })) return;
  // A failed save removes the previous draft.
  if (draft) saveDraft(draft);
  throw new Error(`The browser has no room for a draft of ${key}. Publish other drafts first, or use the editor.`);
}
