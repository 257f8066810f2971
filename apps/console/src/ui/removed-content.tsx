import { type RemovalReason, removalLabels } from '@config-guardian/values';

/** Stands in for a list of changes whose content before or after is gone. */
export const MissingChanges = ({ reason }: { readonly reason: RemovalReason }) => (
  <div className="hint">
    Changes unavailable: a version was {removalLabels[reason]}. The config’s history shows which versions remain.
  </div>
);
