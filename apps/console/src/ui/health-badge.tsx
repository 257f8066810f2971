import type { ApiSchemas } from '../api/client';
import { StatusBadge, type Tone } from './status-badge';

type Health = ApiSchemas['ChangeHealthDto'];

/** Only measured success is green. */
const badges: Readonly<Record<Health['state'], readonly [label: string, tone: Tone]>> = {
  watching: ['Watching', 'blue'],
  'no-harm-seen': ['No harm seen', 'green'],
  worse: ['Worse after', 'red'],
  recovered: ['Worse, then recovered', 'orange'],
  'failing-before': ['Failing before', 'gray'],
  unknown: ['Health unknown', 'gray'],
};

export function HealthBadge({ health }: { readonly health: Health | undefined }) {
  if (!health) return null;
  const [label, tone] = badges[health.state];
  return (
    <span title={health.message}>
      <StatusBadge tone={tone}>{label}</StatusBadge>
    </span>
  );
}
