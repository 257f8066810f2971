import type { ApiSchemas } from '../../api/api-schemas';

type RemovalReason = NonNullable<ApiSchemas['RevisionItemDto']['contentRemoved']>;

export const removalLabels: Readonly<Record<RemovalReason, string>> = {
  pruned: 'pruned by the retention policy',
  erased: 'erased',
};

/** Stands in for a diff whose content before or after the change is gone. */
export const describeMissingChanges = (reason: RemovalReason): string =>
  `(changes unavailable: a version was ${removalLabels[reason]}; cg history shows which remain)`;
