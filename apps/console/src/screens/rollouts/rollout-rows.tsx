import type { RolloutSummary } from '../../api/rollouts';
import { toRollout } from '../../editing/publishing/stages/rollout-link';
import { rewordForConsole } from '../../editing/publishing/stages/rollout-text';
import { ClampedText } from '../../ui/clamped-text';
import { TextLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { RelativeTime } from '../../ui/relative-time';
import { RolloutStatus } from '../../ui/status-badge';
import { UserText } from '../../ui/user-text';
import { RequestProject } from '../../editing/publishing/request-project';
import '../change-requests/requests.css';

export function RolloutByline({ rollout }: { readonly rollout: RolloutSummary }) {
  const { state, stage, stages, unstaged, startedBy, startedByName, startedAt } = rollout;
  return (
    <span>
      Started by <Person id={startedBy} name={startedByName} /> <RelativeTime time={startedAt} />
      {state !== 'finished' && ` · stage ${stage} of ${stages.length}`}
      {unstaged && ' · without stages'}
    </span>
  );
}

export const RolloutProject = ({ rollout: { projectId, owner } }: { readonly rollout: RolloutSummary }) =>
  owner === undefined ? <RequestProject projectId={projectId} /> : <UserText>{owner}</UserText>;

export const RolloutRows = ({ rollouts }: { readonly rollouts: readonly RolloutSummary[] }) => (
  <ul className="request-list">
    {rollouts.map((rollout) => (
      <li key={rollout.requestId}>
        <RolloutStatus rollout={rollout} />
        <div className="request-summary">
          <TextLink {...toRollout(rollout)}>
            <UserText>{rollout.title}</UserText>
          </TextLink>
          <p className="hint">
            <RolloutByline rollout={rollout} />
          </p>
          {rollout.reason && (
            <p className="request-reason">
              <ClampedText text={rewordForConsole(rollout.reason)} />
            </p>
          )}
        </div>
        <div className="request-marks">
          <span>
            <RolloutProject rollout={rollout} />
          </span>
        </div>
      </li>
    ))}
  </ul>
);
