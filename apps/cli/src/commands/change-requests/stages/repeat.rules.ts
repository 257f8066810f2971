import {
  type Change,
  type MaybeJson,
  applyPatch,
  isSameJsonValue,
  jsonText,
  mergeDocuments,
  mergeTextContents,
  parseStored,
} from '@config-guardian/values';

/** The halted change led from `original` to `candidate`, and the new write leads from `before` to `after`. */
export type HaltedConfig = Readonly<Record<'original' | 'candidate' | 'before' | 'after', MaybeJson>>;

/** A write repeats a halted change if it completes it. Changing or omitting any of its values makes another change. */
export function isRepeat(configs: readonly HaltedConfig[]): boolean {
  const wasComplete = configs.every((config) => containsChange(config.before, config));
  return !wasComplete && configs.every((config) => containsChange(config.after, config));
}

function containsChange(content: MaybeJson, { original, candidate }: HaltedConfig): boolean {
  const text = mergeTextContents(original, content, candidate);
  if (text) return text.conflicts.length === 0 && isSameJsonValue(text.content, content);
  const document = mergeDocuments(original, candidate, content);
  return document.kept.length === 0 && isSameJsonValue(document.content, content);
}

/** Returns the content that a diff leads to. A dry run, such as that of a promotion, returns only the diff. */
export function applyChanges(before: MaybeJson, changes: readonly Change[]): MaybeJson {
  const replacement = changes.find(({ pointer }) => pointer === '');
  if (replacement || before === undefined) return replacement?.after;
  // Removals point into the old content, so they go first, from the end. The others point into the new content.
  const removals = changes
    .filter(({ kind }) => kind === 'removed')
    .map(({ pointer }) => ({ op: 'remove', path: pointer }) as const);
  const writes = changes
    .filter(({ kind }) => kind !== 'removed')
    .map(
      ({ kind, pointer, after = null }) =>
        ({ op: kind === 'added' ? 'add' : 'replace', path: pointer, value: after }) as const,
    );
  const copy = parseStored(jsonText(before));
  return applyPatch(copy, [...removals.toReversed(), ...writes]).document;
}
