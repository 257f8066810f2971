import type { ItemWithRevisions } from '../changesets/changeset-history';
import type { BaseVersionField } from '../configs/config-base.rules';
import { hasSameContentAs } from '../configs/config.rules';
import type { ConfigEntity } from '../configs/config.entity';
import { configs } from '../configs/configs.table';
import type { StateView } from '../consensus/state/state';
import type { TextMerge } from '../environments/merge/text-merge';

/** The result of undoing one change to a config while keeping all later changes. */
export interface UndoPlan {
  readonly current: ConfigEntity | undefined;
  /** Canonical JSON, or null if the config would not exist. */
  readonly content: string | null;
  readonly schemaId: string;
  readonly baseVersionField: BaseVersionField;
  /** True if some values were modified later and are therefore not undone. */
  readonly hasConflicts: boolean;
}

type ChangedConfig = Pick<ItemWithRevisions, 'projectId' | 'key' | 'before' | 'after' | 'baseBefore'>;

/**
 * Undoes one change with a three-way merge: the change's result is the base, and the content before the change is
 * merged into the current content.
 */
export async function planUndo(
  state: StateView,
  textMerge: Pick<TextMerge, 'merge'>,
  { projectId, key, before, after, baseBefore }: ChangedConfig,
): Promise<UndoPlan> {
  const current = state.of(configs).get(projectId, key);
  const { content, kept } = await textMerge.merge({
    base: after?.content ?? null,
    parent: before?.content ?? null,
    current: current?.content ?? null,
  });
  // If the config was switched to another schema later, keep that schema.
  const schemaChangedSince = current !== undefined && current.schemaId !== after?.schemaId;
  return {
    current,
    content,
    hasConflicts: kept.length > 0,
    schemaId: (schemaChangedSince ? current : before)?.schemaId ?? '',
    baseVersionField: current && after && hasSameContentAs(current, after.version) ? { baseVersion: baseBefore } : {},
  };
}
