import { rolloutEvidence } from '../../../content/pending-changes/rollouts.table';
import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { rolloutAuditNote } from './rollout-access.rules';

export interface StoreEvidence {
  readonly requestId: string;
  readonly attempt: number;
  /** The JSON text of an `EvidenceSummary`. */
  readonly summary: string;
}

/** Stores the evidence of an attempt that has ended. If two leaders both do, readers use the first row. */
export const storeEvidence = defineCommand<StoreEvidence, null>({
  type: 'rollout.store-evidence',
  version: 1,
  since: 6,
  requires: theSystem,
  isAudited: false,
  apply(state, { requestId, attempt, summary }, { index }) {
    state.append(rolloutEvidence, { index, requestId, attempt, summary });
    return null;
  },
  audit: ({ requestId }) => rolloutAuditNote('store evidence of', requestId, null),
});
