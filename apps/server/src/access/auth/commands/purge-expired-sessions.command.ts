import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { refreshFamilies } from '../../users/refresh-families.table';
import { sessionEnded } from '../session.events';

export interface PurgeExpiredSessions {
  /** The sessions that the leader considers expired. `apply` checks them again against the log entry's timestamp. */
  readonly familyIds: readonly string[];
}

export const purgeExpiredSessions = defineCommand<PurgeExpiredSessions, { readonly purged: number }>({
  type: 'session.purge-expired',
  version: 1,
  requires: theSystem,
  apply(state, { familyIds }, { at }) {
    let purged = 0;
    for (const familyId of familyIds) {
      const family = state.of(refreshFamilies).get(familyId);
      if (!family || family.expiresAt > at) continue;
      state.of(refreshFamilies).delete(familyId);
      state.emit(sessionEnded({ familyId, userId: family.userId, reason: 'expired' }));
      purged += 1;
    }
    return { purged };
  },
  audit: (_payload, result) => ({
    subject: { type: 'session', id: 'expired' },
    summary: `purge ${result?.purged ?? 0} expired logins`,
  }),
});
