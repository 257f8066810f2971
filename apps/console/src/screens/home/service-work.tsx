import { Link } from '@tanstack/react-router';
import type { ChangeRequest } from '../../api/change-requests';
import type { ApiSchemas } from '../../api/client';
import type { RolloutSummary } from '../../api/rollouts';
import { environmentNameOf, isProduction } from '../../ui/environment';
import { Icon, type IconName } from '../../ui/icons';
import { statusOfRequest } from '../../ui/status-badge';
import { revealBidiControls, UserText } from '../../ui/user-text';
import type { CurrentWork } from './current-work';

type Status = ApiSchemas['ProjectOverviewDto']['environments'][number];

interface WorkItem {
  readonly icon: IconName;
  readonly label: string;
  readonly title: string;
  readonly status: Status;
  readonly link: 'project' | 'request' | 'rollout';
  readonly requestId?: string;
}

const paths = {
  project: '/projects/$projectId/configs',
  request: '/projects/$projectId/requests/$requestId',
  rollout: '/projects/$projectId/requests/$requestId/rollout',
} as const;

function describeRestarts(restarts: ApiSchemas['RestartStateDto']): Pick<WorkItem, 'icon' | 'label' | 'title'> {
  const { app, state, blockers = [] } = restarts;
  const names = blockers.map(({ instance }) => instance).join(', ');
  const title = names === '' ? app : `The restarts of ${app} wait for ${names}`;
  if (state === 'stopped') return { icon: 'alert', label: 'Restarts stopped', title };
  return names === ''
    ? { icon: 'redo', label: 'Restarting', title }
    : { icon: 'alert', label: `Blocked by ${names}`, title };
}

const listRestarts = (status: Status): readonly WorkItem[] =>
  (status.connections.restarts ?? []).map((restarts) => ({ ...describeRestarts(restarts), status, link: 'project' }));

function labelOfRollout({ state, stage, stages }: RolloutSummary): string {
  return state === 'running' ? `Rolling out, ${stages[stage - 1]?.percent}%` : `Rollout ${state}`;
}

function labelOfRequest(request: ChangeRequest): string {
  const [label] = statusOfRequest(request);
  return label === 'Open' ? 'In review' : label;
}

/** Restarts come first, and then rollouts. */
function listWork(statuses: readonly Status[], { rollouts, requests }: CurrentWork): readonly WorkItem[] {
  const findStatus = (projectIds: readonly string[]) => statuses.find(({ id }) => projectIds.includes(id));
  const rolloutItems = rollouts.flatMap((rollout): WorkItem | [] => {
    const { projectId, requestId, title } = rollout;
    const status = findStatus([projectId]);
    return status
      ? { icon: 'rollouts', label: labelOfRollout(rollout), title, status, requestId, link: 'rollout' }
      : [];
  });
  const requestItems = requests.flatMap((request): WorkItem | [] => {
    const { id: requestId, projectIds, title, rollout, state, isLive, publishAt } = request;
    const status = findStatus(projectIds);
    const isPending = isLive || (!rollout && ['open', 'approved', 'failed'].includes(state));
    const icon = isLive || publishAt !== null ? 'clock' : 'requests';
    return status && isPending
      ? { icon, label: labelOfRequest(request), title, status, requestId, link: 'request' }
      : [];
  });
  return [...statuses.flatMap(listRestarts), ...rolloutItems, ...requestItems];
}

/** Links to the first thing that is running or waiting in a service, and counts the rest. */
export function ServiceWork({ statuses, work }: { readonly statuses: readonly Status[]; readonly work: CurrentWork }) {
  const [first, ...others] = listWork(statuses, work);
  if (!first) return null;
  const { icon, label, title, status, requestId = '', link } = first;
  return (
    <Link
      className="service-work"
      to={paths[link]}
      params={{ projectId: status.id, requestId }}
      title={revealBidiControls(title)}
    >
      <Icon name={icon} size={14} />
      <span className="clipped">
        {statuses.length > 1 && !isProduction(status) && <UserText>{environmentNameOf(status)}: </UserText>}
        <UserText>{label}</UserText>
      </span>
      {others.length > 0 && <span className="hint">+{others.length}</span>}
    </Link>
  );
}
