import { configs } from '../../../content/configs/tables/configs.table';
import { undoableChanges } from '../../../content/pending-changes/change-request.table';
import type { CheckedWrite } from '../../../content/write-gate/warning-source';
import { hashValue } from '../../../content/write-gate/write-policy.rules';
import type { ConsensusService } from '../../../storage/consensus/consensus.service';

/** Whether the write reverses a config's last change in its undo window, where it needs no approval or stages. */
export function usesUndoWindow(
  consensus: ConsensusService,
  { projectId, key, after, planned, schemaId }: CheckedWrite,
): boolean {
  const { state } = consensus;
  const undoable = state.of(undoableChanges).find('config', projectId, key);
  if (!undoable || Date.parse(undoable.until) <= consensus.now) return false;
  if (planned) return true;
  const newSchemaId = schemaId ?? state.of(configs).get(projectId, key)?.schemaId ?? '';
  return undoable.replaced === hashValue(after === null ? undefined : { schemaId: newSchemaId, content: after });
}
