import { jsonText, mergeDocuments, parseStored } from '@config-guardian/values';
import { queryClient, revisionQuery } from '../../api/queries';
import { compact, parseJson, pretty } from '../../json/json-tree';
import { deleteDraft, draftOf, saveDraft } from './drafts';
import type { DraftKey } from './drafts';

/**
 * Merges the changes up to `version` into the config's draft, and then applies `edit`. A draft without changes is
 * deleted. If anything fails, the draft stays as it was.
 */
export async function rebaseDraft(
  { projectId, key }: DraftKey,
  version: number,
  edit = (text: string) => text,
): Promise<void> {
  const draftKey = { projectId, key };
  const read = async (revision: number) =>
    (await queryClient.fetchQuery(revisionQuery(projectId, key, revision))).content.text;
  const draft = draftOf(draftKey);
  if (draft && !parseJson(draft.text).root)
    throw new Error(`Your draft of ${key} is not valid JSON. Fix it in the editor.`);
  const baseVersion = Math.max(version, draft?.baseVersion ?? 0);
  const [original, published] = await Promise.all([read(draft?.baseVersion ?? baseVersion), read(baseVersion)]);
  // The user may have edited or discarded the draft while the versions were loading.
  if (draftOf(draftKey)?.text !== draft?.text) return rebaseDraft(draftKey, version, edit);
  let current = draft?.text ?? pretty(published);
  if (original !== published) {
    const sides = { base: parseStored(original), ours: parseStored(current), theirs: parseStored(published) };
    const { content = null, conflicts } = mergeDocuments(sides);
    if (conflicts.length > 0)
      throw new Error(`Version ${baseVersion} of ${key} conflicts with your draft. Merge it in the editor.`);
    current = pretty(jsonText(content));
  }
  const text = edit(current);
  if (compact(text) === published) return deleteDraft(draftKey);
  if (saveDraft({ ...draftKey, baseVersion, text })) return;
  // A failed save removes the previous draft.
  if (draft) saveDraft(draft);
  throw new Error(`The browser has no room for a draft of ${key}. Publish other drafts first, or use the editor.`);
}
