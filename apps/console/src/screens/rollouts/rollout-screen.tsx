import { Title } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { useState } from 'react';
import { useInterval } from '@mantine/hooks';
import { changeRequestQuery } from '../../api/change-requests';
import { hasCode } from '../../api/problem';
import { isActive, type Rollout, rolloutQuery } from '../../api/rollouts';
import { Empty } from '../../ui/empty';
import { formatIgnored } from '../../editing/publishing/stages/ignored-signals';
import { requiredWorkDescription } from '../../editing/publishing/stages/required-work';
import { rewordForConsole } from '../../editing/publishing/stages/rollout-text';
import { BackLink, RequestLink } from '../../ui/links';
import { Screen } from '../../ui/screen';
import { RolloutStatus } from '../../ui/status-badge';
import { UserText } from '../../ui/user-text';
import { RequestedChanges } from '../change-requests/requested-changes';
import { rolloutEntries, Timeline } from '../change-requests/timeline';
import '../config/config.css';
import { AppCard, AppRows } from './app-list';
import { CheckCharts } from './check-charts';
import { Bystanders } from './instance-list';
import { RolloutActions } from './rollout-actions';
import { listRolloutApps } from './rollout-apps';
import { RolloutByline, RolloutProject } from './rollout-rows';
import { RolloutVerdict } from './rollout-verdict';
import { useFailingApps } from './use-failing-apps';
import './rollout.css';
import { formatDuration } from '../../editing/publishing/stages/rollout-plan';
import { Icon } from '../../ui/icons';
import { QueryView } from '../../ui/query-view';

export function RolloutScreen() {
  const { requestId = '' } = useParams({ strict: false });
  const query = useQuery(rolloutQuery(requestId));
  if (!query.data && hasCode(query.error, 'rollout-not-found'))
    return (
      <Empty isPage icon="rollouts" title="Rollout not found">
        It may not have been started, or you may not have access to its project.
      </Empty>
    );
  return (
    <QueryView query={query} height={320}>
      {(rollout) => <RolloutView key={requestId} rollout={rollout} />}
    </QueryView>
  );
}

function RolloutView({ rollout }: { readonly rollout: Rollout }) {
  const { requestId, projectId, title, state, earlierReason, owner, ignore = [] } = rollout;
  // The server sets `owner` only for a user who has no role in the rollout's project, but one in a project that links
  // its shared config. Such a user can see neither the change request nor its project.
  const hasProjectRole = owner === undefined;
  const { data: request } = useQuery({ ...changeRequestQuery(requestId), enabled: hasProjectRole });
  // After an edit, the change request no longer contains what was rolled out, and has no `rollout`.
  const items = request && (request.rollout || state === 'finished') ? request.items : [];
  const [worstApp, ...otherApps] = listRolloutApps(rollout, useFailingApps(rollout));
  return (
    <Screen
      title={title}
      isUserText
      back={
        <BackLink
          to={hasProjectRole ? '/projects/$projectId/requests/rollouts' : '/requests/rollouts'}
          params={{ projectId }}
          label="Rollouts"
        />
      }
      subtitle={
        <div className="request-byline">
          <RolloutStatus rollout={rollout} />
          <span>
            <RolloutProject rollout={rollout} />
          </span>
          <RolloutByline rollout={rollout} />
          {hasProjectRole && <RequestLink projectId={projectId} requestId={requestId} label="View change request" />}
        </div>
      }
    >
      {!hasProjectRole && (
        <p className="hint">
          This rollout changes a shared config. You see only your own apps, and only the owner’s editors can control it.
        </p>
      )}
      <RolloutVerdict rollout={rollout} />
      {!rollout.unstaged && <StageProgress rollout={rollout} />}
      {earlierReason !== null && isActive(rollout) && (
        <p className="hint">
          The previous attempt was halted: <UserText>{rewordForConsole(earlierReason, rollout)}</UserText>
        </p>
      )}
      {worstApp && <AppCard key={worstApp.id} rollout={rollout} app={worstApp} />}
      {isActive(rollout) && rollout.apps.length === 0 && <p>No connected instance takes part at the moment.</p>}
      <Bystanders rollout={rollout} />
      <CheckCharts rollout={rollout} />
      <div className="rollout-details">
        {otherApps.length > 0 && <AppRows rollout={rollout} apps={otherApps} />}
        <div>
          {items.length > 0 && <RequestedChanges items={items} isPending={false} />}
          {rollout.requireWork && isActive(rollout) && <p className="hint">{requiredWorkDescription}</p>}
          {ignore.length > 0 && <p className="hint">Ignored signals: {formatIgnored(ignore)}.</p>}
          <Title order={2}>Timeline</Title>
          <Timeline entries={rolloutEntries(rollout)} />
        </div>
      </div>
      {hasProjectRole && <RolloutActions rollout={rollout} request={request} />}
    </Screen>
  );
}

type StageStatus = 'passed' | 'current' | 'paused' | 'halted' | 'upcoming' | 'skipped';

/** Stage numbers start at 1. */
function statusOf({ state, stage: currentNumber, reason }: Rollout, stageNumber: number): StageStatus {
  if (stageNumber < currentNumber) return 'passed';
  if (state === 'finished') {
    const wasFinishedEarly = reason !== null;
    return wasFinishedEarly ? 'skipped' : 'passed';
  }
  if (stageNumber > currentNumber) return 'upcoming';
  return state === 'running' ? 'current' : state;
}

function describeStatus(status: StageStatus, remainingSeconds: number): string {
  if (status === 'current') return formatRemaining(remainingSeconds);
  return status === 'upcoming' ? 'not started' : status;
}

function formatRemaining(seconds: number): string {
  if (seconds <= 0) return 'waiting for evidence';
  if (seconds < 120) return `${Math.ceil(seconds)} s left`;
  return seconds < 7_200 ? `${Math.ceil(seconds / 60)} min left` : `${Math.ceil(seconds / 3_600)} h left`;
}

/** The stages from left to right. A bar shows the elapsed time, but a stage also needs evidence to pass. */
function StageProgress({ rollout }: { readonly rollout: Rollout }) {
  const [now, setNow] = useState(Date.now);
  useInterval(() => setNow(Date.now()), 1_000, { autoInvoke: true });
  const end = rollout.endedAt === null ? now : Date.parse(rollout.endedAt);
  return (
    <ol className="stages" aria-label="Stages">
      {rollout.stages.map(({ percent, seconds }, index) => {
        const status = statusOf(rollout, index + 1);
        const isCurrent = index + 1 === rollout.stage;
        // The browser's clock may differ from the leader's.
        const remaining = Math.min(seconds, (Date.parse(rollout.stageEndsAt) - end) / 1_000);
        const elapsedShare = isCurrent ? Math.min(1, 1 - remaining / seconds) : 0;
        const filledShare = status === 'passed' ? 1 : elapsedShare;
        return (
          <li
            key={percent}
            data-status={status}
            aria-current={isCurrent && rollout.endedAt === null ? 'step' : undefined}
          >
            <span className="stage-bar">
              <span style={{ width: `${filledShare * 100}%` }} />
            </span>
            <span>
              <b>{percent}%</b> <span className="hint">for {formatDuration(seconds)}</span>
            </span>
            <span className="stage-status">
              {status === 'passed' && <Icon name="check" size={14} />}
              {status === 'halted' && <Icon name="remove" size={14} />}
              {describeStatus(status, remaining)}
            </span>
          </li>
        );
      })}
    </ol>
  );
}
