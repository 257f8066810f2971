import { actorName } from '../../access/roles/actor-name.rules';
import { isProjectAdmin } from '../../access/roles/roles.permissions';
import type { Caller } from '../../common/caller';
import { Rejected } from '../../common/problems/rejected';
import { isCopy, labelProject } from '../../content/configs/copies/copy.rules';
import type { ConfigShareEntity } from '../../content/configs/tables/config-share.entity';
import { configs, configShares, configTombstones } from '../../content/configs/tables/configs.table';
import { secretSources } from '../../content/secret-values/secrets.table';
import { requireSecondPerson } from '../../content/shares/link-protection.rules';
import type { StateView } from '../../storage/consensus/state/state';
import { maxWaitingLinks, type WaitingLinkDto } from './overview.dto';

/** Lists the shared configs that are not linked yet, and whose link is up to the caller. */
export function listWaitingLinks(state: StateView, caller: Caller): readonly WaitingLinkDto[] {
  const waiting = [...state.of(configShares).all()].filter(
    (share) => isOpenOffer(state, share) && mayAccept(state, caller, share),
  );
  return waiting.slice(0, maxWaitingLinks).map(({ projectId, key, consumerId, createdBy }) => ({
    key,
    source: labelProject(state, projectId),
    consumer: labelProject(state, consumerId),
    createdBy,
    createdByName: actorName(state, caller, createdBy, [consumerId]),
  }));
}

/** A share outlives its link. A consumer that has unlinked the config is not asked again until it is shared again. */
function isOpenOffer(state: StateView, { projectId, key, consumerId, modIndex }: ConfigShareEntity): boolean {
  const current = state.of(configs).get(consumerId, key);
  if (isCopy(current)) return false;
  const lastLinkIndex = state.of(secretSources).get(consumerId, projectId)?.modIndex ?? 0;
  const lastWriteIndex = (current ?? state.of(configTombstones).get(consumerId, key))?.modIndex ?? 0;
  const wasUnlinked = lastLinkIndex > modIndex && lastWriteIndex > modIndex;
  return !wasUnlinked;
}

function mayAccept(state: StateView, caller: Caller, share: ConfigShareEntity): boolean {
  if (!isProjectAdmin(state, caller, share.consumerId)) return false;
  try {
    requireSecondPerson(state, share, caller);
    return true;
  } catch (error) {
    if (error instanceof Rejected) return false;
    throw error;
  }
}
