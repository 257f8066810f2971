import type { RolloutSummary } from '../../api/rollouts';
import { describeProgress, toRollout } from '../../rollouts/rollout-link';
import { ClampedText } from '../../ui/clamped-text';
import { TextLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { RelativeTime } from '../../ui/relative-time';
import { Table } from '../../ui/table';
import { UserText } from '../../ui/user-text';
import { RequestProject } from '../change-requests/request-project';

export const RolloutState = ({ rollout }: { readonly rollout: RolloutSummary }) => (
  <span className="tag" data-is={rollout.state === 'halted' ? 'error' : undefined}>
    {rollout.unstaged ? 'published without stages' : describeProgress(rollout)}
  </span>
);

interface RolloutRowsProps {
  readonly rollouts: readonly RolloutSummary[];
  readonly showsProject: boolean;
}

export const RolloutRows = ({ rollouts, showsProject }: RolloutRowsProps) => (
  <Table columns={['Title', showsProject && 'Project', 'Started by', 'Status', 'Started']}>
    {rollouts.map((rollout) => (
      <tr key={rollout.requestId}>
        <td className="col-wide row-link">
          <TextLink {...toRollout(rollout)} fw={600}>
            <UserText>{rollout.title}</UserText>
          </TextLink>
          {rollout.reason && (
            <div className="aside">
              <ClampedText text={rollout.reason} />
            </div>
          )}
        </td>
        {showsProject && (
          <td className="where" data-label="In">
            <RequestProject projectId={rollout.projectId} />
          </td>
        )}
        <td className="who" data-label="By">
          <Person id={rollout.startedBy} name={rollout.startedByName} />
        </td>
        <td className="col-narrow">
          <RolloutState rollout={rollout} />
        </td>
        <td className="col-narrow">
          <RelativeTime time={rollout.startedAt} />
        </td>
      </tr>
    ))}
  </Table>
);
