import { jsonText, mergeDocuments, parseStored } from '@config-guardian/values';
import { queryClient, revisionQuery } from '../../api/queries';
import { compact, parseJson, pretty } from '../../json/json-tree';
import { deleteDraft, type Draft, type DraftKey, draftOf, saveDraft } from './drafts';

/**
 * Merges the changes up to `version` into the config's draft, and then applies `edit`. A draft without changes is
 * deleted. While other fields conflict, the edit joins the unmerged draft. If anything fails, the draft stays as it was.
 */
export async function rebaseDraft(
  { projectId, key }: DraftKey,
  version: number,
  edit?: (text: string) => string,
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
  const mergeWith = (ours: string) => {
    if (original === published) return { text: ours, hasConflicts: false };
    const sides = { base: parseStored(original), ours: parseStored(ours), theirs: parseStored(published) };
    const { content = null, conflicts } = mergeDocuments(sides);
    return { text: pretty(jsonText(content)), hasConflicts: conflicts.length > 0 };
  };
  let merged = mergeWith(draft?.text ?? pretty(published));
  if (merged.hasConflicts && draft && edit) {
    // The edit may resolve the conflict. Otherwise it can wait in the draft, provided that the later merge keeps it.
    const text = edit(draft.text);
    merged = mergeWith(text);
    if (merged.hasConflicts && edit(merged.text) === merged.text) return replaceDraft({ ...draft, text });
  }
  if (merged.hasConflicts)
    throw new Error(`Version ${baseVersion} of ${key} conflicts with your draft. Merge it in the editor.`);
  const text = edit?.(merged.text) ?? merged.text;
  if (compact(text) === published) deleteDraft(draftKey);
  else replaceDraft({ ...draftKey, baseVersion, text });
}

function replaceDraft(draft: Draft): void {
  const previous = draftOf(draft);
  if (saveDraft(draft)) return;
  // A failed save removes the previous draft.
  if (previous) saveDraft(previous);
  throw new Error(
    `The browser has no room for a draft of ${draft.key}. Publish other drafts first, or use the editor.`,
  );
}
