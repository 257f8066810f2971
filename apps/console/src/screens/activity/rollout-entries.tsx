import { Alert } from '@mantine/core';
import type { RolloutActivity } from '../../api/activity';
import { RolloutLink } from '../../editing/publishing/stages/rollout-link';
import { ClampedText } from '../../ui/clamped-text';
import { ProjectName } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { StatusBadge } from '../../ui/status-badge';
import { UserText } from '../../ui/user-text';

const tones = { running: 'orange', paused: 'orange', started: 'blue', halted: 'red', finished: 'green' } as const;

export function RolloutEntry({ entry }: { readonly entry: RolloutActivity }) {
  const { type, requestId, place, title, stage, stages, reason } = entry;
  return (
    <>
      <StatusBadge tone={tones[type]}>Rollout {type}</StatusBadge>{' '}
      <RolloutLink rollout={{ projectId: place.projectId, requestId }}>
        <UserText>{title}</UserText>
      </RolloutLink>
      {type !== 'started' && type !== 'finished' && ` · stage ${stage} of ${stages.length}`}
      {reason && (
        <div>
          <ClampedText text={reason} />
        </div>
      )}
    </>
  );
}

export const ActiveRollouts = ({ entries }: { readonly entries: readonly RolloutActivity[] }) => (
  <Alert color="orange" mb="md" icon={<Icon name="rollouts" />} role="status" title="Rollouts in progress">
    <ul className="changes">
      {entries.map((entry) => (
        <li key={entry.requestId}>
          <RolloutEntry entry={entry} /> · <ProjectName {...entry.place} />
        </li>
      ))}
    </ul>
  </Alert>
);
