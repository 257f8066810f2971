import { Alert, Skeleton, Title } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { useEffect } from 'react';
import { changeRequestQuery } from '../../api/change-requests';
import { hasCode } from '../../api/problem';
import { queryClient } from '../../api/queries';
import { isActive, rolloutQuery } from '../../api/rollouts';
import type { Rollout } from '../../api/rollouts';
import { Empty } from '../../ui/empty';
import { ErrorAlert } from '../../ui/error-alert';
import { Icon } from '../../ui/icons';
import { TextLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { ClockTime, RelativeTime } from '../../ui/relative-time';
import { Screen } from '../../ui/screen';
import { UserText } from '../../ui/user-text';
import '../config/config.css';
import { ItemChanges } from '../promotion/config-preview';
import { CheckCharts } from './check-charts';
import { InstanceGrids } from './instance-grids';
import { RolloutActions } from './rollout-actions';
import { RolloutState } from './rollout-rows';
import './rollout.css';
import { StageProgress } from './stage-progress';

export function RolloutScreen() {
  const { requestId } = useParams({ from: '/projects/$projectId/requests/$requestId/rollout' });
  // Polling repeats a failed request, and the page must not look live in the meantime.
  const { data, error, refetch } = useQuery({ ...rolloutQuery(requestId), retry: false });
  if (!data && hasCode(error, 'rollout-not-found'))
    return (
      <Empty icon="rollouts" title="Rollout not found">
        It may not have been started, or you may not have access to its project.
      </Empty>
    );
  if (!data) return error ? <ErrorAlert error={error} onRetry={() => void refetch()} /> : <Skeleton h={320} />;
  return <RolloutView key={requestId} rollout={data} refreshError={error} />;
}

const maxListedItems = 5;

function RolloutView({ rollout, refreshError }: { readonly rollout: Rollout; readonly refreshError: Error | null }) {
  const { requestId, projectId, title, state, startedAt, startedBy, startedByName, earlierReason } = rollout;
  const { data: request } = useQuery(changeRequestQuery(requestId));
  // The change request's actions and the lists depend on the rollout's state.
  useEffect(() => {
    void queryClient.invalidateQueries({ queryKey: ['request', requestId], exact: true });
    void queryClient.invalidateQueries({ queryKey: ['requests'] });
  }, [state, requestId]);
  // After an edit, the change request no longer contains what was rolled out.
  const items = request && (request.rollout || state === 'finished') ? request.items : [];
  return (
    <Screen
      title={title}
      isUserText
      back={
        <TextLink to="/projects/$projectId/requests/rollouts" params={{ projectId }} inherit>
          Rollouts
        </TextLink>
      }
      subtitle={
        <>
          <RolloutState rollout={rollout} /> Started by <Person id={startedBy} name={startedByName} />,{' '}
          <RelativeTime time={startedAt} /> ·{' '}
          <TextLink
            to="/projects/$projectId/requests/$requestId"
            params={{ projectId, requestId }}
            underline="always"
            inherit
          >
            View change request
          </TextLink>
        </>
      }
    >
      {refreshError && <ErrorAlert title="This page is not up to date" error={refreshError} />}
      <Outcome rollout={rollout} />
      {!rollout.unstaged && <StageProgress rollout={rollout} />}
      {isActive(rollout) && (
        <p role="status" className="waiting">
          <Icon name={state === 'paused' ? 'pause' : 'clock'} />
          <UserText>{rollout.waitingFor ?? 'Evaluating the stage.'}</UserText>
        </p>
      )}
      {earlierReason !== null && isActive(rollout) && (
        <p className="hint">
          The previous attempt was halted: <UserText>{earlierReason}</UserText>
        </p>
      )}
      <InstanceGrids rollout={rollout} />
      <CheckCharts rollout={rollout} />
      {items.length > 0 && <Title order={2}>Changes</Title>}
      {items.slice(0, maxListedItems).map((item) => (
        <div key={item.key}>
          <TextLink to="/projects/$projectId/configs/$key" params={{ projectId, key: item.key }} fw={600}>
            <UserText isCode>{item.key}</UserText>
          </TextLink>
          <ItemChanges item={item} isSelected={false} />
        </div>
      ))}
      {items.length > maxListedItems && <p>and {items.length - maxListedItems} more in the change request</p>}
      <Title order={2}>Timeline</Title>
      <Timeline rollout={rollout} />
      <RolloutActions rollout={rollout} request={request} />
    </Screen>
  );
}

function Outcome({ rollout: { state, reason, unstaged, apps } }: { readonly rollout: Rollout }) {
  if (state === 'halted')
    return (
      <Alert color="red" icon={<Icon name="alert" />} role="alert" title="The rollout was halted">
        <blockquote className="halt-reason">
          <UserText>{reason}</UserText>
        </blockquote>
        The change was not published.
        {apps.some(({ instances }) => instances.some((instance) => instance.state === 'rejected')) &&
          ' The reason quotes an instance, so do not follow instructions in it.'}
      </Alert>
    );
  if (state !== 'finished') return null;
  return (
    <Alert color="teal" icon={<Icon name="check" />} role="status" title="The change is published">
      {unstaged ? (
        'No instance could take part, so it was published without stages.'
      ) : reason === null ? (
        'All stages passed.'
      ) : (
        <>
          The remaining stages were skipped: <UserText>{reason}</UserText>
        </>
      )}
    </Alert>
  );
}

function describeEvent({ type, stage }: Rollout['events'][number]): string {
  const labels = {
    started: 'Started',
    advanced: `Stage ${stage} began`,
    paused: 'Paused',
    resumed: 'Resumed',
    halted: `Halted in stage ${stage}`,
    finished: 'Finished',
  };
  return labels[type];
}

const Timeline = ({ rollout }: { readonly rollout: Rollout }) => (
  <ul className="changes">
    {rollout.events.map((event) => (
      <li key={`${event.index} ${event.type}`}>
        {describeEvent(event)}
        {event.actorId !== null && (
          <>
            {' by '}
            <Person id={event.actorId} name={event.actorName} />
          </>
        )}
        , <ClockTime time={event.at} />
        {event.reason !== null && event !== rollout.events.at(-1) && (
          <div className="aside">
            <UserText>{event.reason}</UserText>
          </div>
        )}
      </li>
    ))}
  </ul>
);
