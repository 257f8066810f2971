import { defineCommand, theSystem } from '../../../storage/consensus/command';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { findApiKey, utcDayOf } from '../api-key-use.rules';
import { apiKeyTracking, apiKeyUses } from '../projects.table';

export interface DayOfUse {
  readonly hash: string;
  /** A day in UTC. It is earlier than the entry's if the node had to wait for a leader. */
  readonly usedOn: string;
}

/** Stores the days on which API keys were last used. Any node proposes it, for the keys that it has seen. */
export const recordApiKeyUse = defineCommand<{ readonly uses: readonly DayOfUse[] }, null>({
  type: 'api-key.record-use',
  version: 1,
  since: 10,
  requires: theSystem,
  isAudited: false,
  apply(state, { uses }, { atMs, index: modIndex }) {
    const today = utcDayOf(atMs);
    if (state.of(apiKeyTracking).size === 0) state.of(apiKeyTracking).put({ startedOn: today, modIndex });
    const changedProjectIds = new Set<string>();
    for (const { hash, usedOn } of uses) {
      const key = findApiKey(state, hash);
      // A node whose clock is ahead must not store a future day, which no later use could replace.
      const lastUsedOn = usedOn < today ? usedOn : today;
      const stored = state.of(apiKeyUses).get(hash);
      if (!key || (stored && stored.lastUsedOn >= lastUsedOn)) continue;
      state.of(apiKeyUses).put({ hash, projectId: key.projectId, lastUsedOn, modIndex });
      changedProjectIds.add(key.projectId);
    }
    for (const projectId of changedProjectIds) deleteUsesOfRevokedKeys(state, projectId);
    return null;
  },
  audit: () => ({ subject: { type: 'api-key', id: 'used' }, summary: 'record which API keys were used' }),
});

/** The commands that revoke keys were released before this table, so they leave its rows behind. */
function deleteUsesOfRevokedKeys(state: WritableState, projectId: string): void {
  const uses = state.of(apiKeyUses);
  for (const { hash } of [...uses.list('byProject', [projectId])]) if (!findApiKey(state, hash)) uses.delete(hash);
}
