import type { ChangeIntent } from '../../content/write-gate/change-intent.rules';
import type { ChangesetItemEntity } from './tables/changeset-item.entity';
import type { ChangesetItem } from './changeset.rules';

export interface ApplyChangeset extends ChangeIntent {
  readonly changesetId: string;
  readonly title: string;
  /** The ID of the changeset that this one reverts completely. */
  readonly reverts: string | null;
  /** The IDs of other projects that the items were derived from. The caller needs the `viewer` role in each. */
  readonly reads?: readonly string[];
  /** At most one item per config. */
  readonly items: readonly ChangesetItem[];
  /**
   * Set if this changeset publishes a change request, which has the same ID. `now` means that a user published it, and
   * `due` that the scheduler did.
   */
  readonly request?: 'now' | 'due';
  /** The change that the items undo. Unlike `reverts`, it also covers partial undos and single-config changes. */
  readonly undo?: UndoneChange;
}

export interface UndoneChange {
  /** The log index of the change. */
  readonly index: number;
  /** Null for a single-config change. */
  readonly changesetId: string | null;
  /** Whether nothing of the change remains afterwards. */
  readonly isComplete: boolean;
}

export type AppliedItem = Omit<ChangesetItemEntity, 'index' | 'place'>;

/** Only `id` and `index` are stored with the outcome. On a retry, the rest is read from the history. */
export interface AppliedChangeset {
  readonly id: string;
  readonly index: number;
  readonly at?: string;
  readonly items?: readonly AppliedItem[];
}
