import { type RemovalReason, removalLabels } from '@config-guardian/values';

/** Stands in for a diff whose content before or after the change is gone. */
export const describeMissingChanges = (reason: RemovalReason): string =>
  `(changes unavailable: a version was ${removalLabels[reason]}; cg history shows which remain)`;
