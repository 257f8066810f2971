import { useDidUpdate } from '@mantine/hooks';
import { useIsMutating, useQuery, useQueryClient } from '@tanstack/react-query';
import { lazy, Suspense, useEffect, useRef, useState } from 'react';
import { describeActivity } from '../../api/activity';
import { changeHealthQuery, raisesAlarms, suspectsQuery } from '../../api/change-health';
import { polled } from '../../api/freshness';
import { currentUserQuery } from '../../api/queries';
import { spellOutApps } from '../../ui/app-names';
import { notifyError, notifyInfo } from '../../ui/notices';

const WorseApps = lazy(async () => ({ default: (await import('./worse-apps')).WorseApps }));

/** Reports the health of changes on every screen. The banner is downloaded only when an app is worse. */
export function HealthAlerts() {
  const queryClient = useQueryClient();
  const { data: suspects = [] } = useQuery({ ...suspectsQuery(), ...polled('normal') });
  // The screens poll less often, and their dots and badges must not contradict the banner.
  useDidUpdate(() => {
    for (const queryKey of [['activity'], ['projects', 'overview']]) void queryClient.invalidateQueries({ queryKey });
  }, [suspects.map(({ index }) => index).join()]);
  useOwnResults();
  return <Suspense>{suspects.length > 0 && <WorseApps suspects={suspects} />}</Suspense>;
}

const maxOwnChangeAgeMs = 600_000;

/** After the user's first write, notifies them of each result of their latest changes. */
function useOwnResults(): void {
  const { data: user } = useQuery(currentUserQuery());
  const isWriting = useIsMutating() > 0;
  const [since, setSince] = useState<string>();
  useDidUpdate(() => setSince(since ?? new Date(Date.now() - maxOwnChangeAgeMs).toISOString()), [isWriting]);
  const { data: changes } = useQuery({
    ...changeHealthQuery({ actorId: user?.id, since, limit: 5 }),
    // Enabling the query again refetches it after each write.
    enabled: user !== undefined && since !== undefined && !isWriting,
  });
  const knownStates = useRef(new Map<number, string>());
  useEffect(() => {
    for (const change of changes ?? []) {
      const { index, health, places } = change;
      if (!health || !places.some(raisesAlarms)) continue;
      const previousState = knownStates.current.get(index) ?? health.state;
      knownStates.current.set(index, health.state);
      if (health.state === previousState || health.state === 'watching') continue;
      const message = `Your change “${describeActivity(change)}”: ${spellOutApps(health.message, health.apps)}`;
      // The banner may be scrolled out of view, or behind a dialog.
      if (health.state === 'worse') notifyError(new Error(message));
      else notifyInfo(message);
    }
  }, [changes]);
}
