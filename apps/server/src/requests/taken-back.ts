import type { ItemWithRevisions } from '../changesets/changeset-history';
import type { MayHaveBase } from '../configs/config-base.rules';
import { isStillVersion } from '../configs/config.rules';
import type { ConfigEntity } from '../configs/config.entity';
import { configs } from '../configs/configs.table';
import type { StateView } from '../consensus/state/state';
import type { TextMerge } from '../environments/merge/text-merge';

/** The result of undoing one change to a config while keeping all later changes. */
export interface TakenBack {
  readonly own: ConfigEntity | undefined;
  /** Canonical JSON, or null if the config would not exist. */
  readonly content: string | null;
  readonly schemaId: string;
  readonly origin: MayHaveBase;
  /** True if some values were modified later and are therefore not undone. */
  readonly isKept: boolean;
}

type ChangedConfig = Pick<ItemWithRevisions, 'projectId' | 'key' | 'before' | 'after' | 'baseBefore'>;

export async function takeBack(
  state: StateView,
  texts: Pick<TextMerge, 'merge'>,
  { projectId, key, before, after, baseBefore }: ChangedConfig,
): Promise<TakenBack> {
  const own = state.of(configs).get(projectId, key);
  const { content, kept } = await texts.merge({
    base: after?.content ?? null,
    parent: before?.content ?? null,
    own: own?.content ?? null,
  });
  // If the config was switched to another schema later, keep that schema.
  const isMoved = own !== undefined && own.schemaId !== after?.schemaId;
  return {
    ...{ own, content, isKept: kept.length > 0 },
    schemaId: (isMoved ? own : before)?.schemaId ?? '',
    origin: own && after && isStillVersion(own, after.version) ? { baseVersion: baseBefore } : {},
  };
}
