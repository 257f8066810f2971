import type { ApiSchemas } from '../api/client';
import { StatusBadge, type Tone } from './status-badge';

type Health = ApiSchemas['ChangeHealthDto'];
type Badge = readonly [label: string, tone: Tone];

/** Only measured success is green. */
const badges: Readonly<Record<Health['state'], Badge>> = {
  watching: ['Watching', 'blue'],
  'no-harm-seen': ['No harm seen', 'green'],
  worse: ['Worse after', 'red'],
  recovered: ['Worse, then recovered', 'orange'],
  'failing-before': ['Failing before', 'gray'],
  unknown: ['Health unknown', 'gray'],
};

function badgeOf({ state, reason, endedFailure }: Health): Badge {
  if (endedFailure) return ['Recovered after', 'indigo'];
  if (reason === 'not-read') return ['Not tried yet', 'orange'];
  return badges[state];
}

export function HealthBadge({ health }: { readonly health: Health | undefined }) {
  if (!health) return null;
  const [label, tone] = badgeOf(health);
  return (
    <span title={health.message}>
      <StatusBadge tone={tone}>{label}</StatusBadge>
    </span>
  );
}
