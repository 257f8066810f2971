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
  // Only the members of a consumer get `owner`. They can see neither the change request nor its project.
  const isMember = owner === undefined;
  const { data: request } = useQuery({ ...changeRequestQuery(requestId), enabled: isMember });
  // After an edit, the change request no longer contains what was rolled out.
  const items = request && (request.rollout || state === 'finished') ? request.items : [];
  const [worstApp, ...otherApps] = listRolloutApps(rollout, useFailingApps(rollout));
  return (
    <Screen
      title={title}
      isUserText
      back={
        <BackLink
          to={isMember ? '/projects/$projectId/requests/rollouts' : '/requests/rollouts'}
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
          {isMember && <RequestLink projectId={projectId} requestId={requestId} label="View change request" />}
        </div>
      }
    >
      {!isMember && (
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
      {isMember && <RolloutActions rollout={rollout} request={request} />}
    </Screen>
  );
}

type Status = 'passed' | 'current' | 'paused' | 'halted' | 'upcoming' | 'skipped';

function statusOf({ state, stage, reason }: Rollout, number: number): Status {
  if (number < stage) return 'passed';
  if (state === 'finished') return reason === null ? 'passed' : 'skipped';
  if (number > stage) return 'upcoming';
  return state === 'running' ? 'current' : state;
}

function formatRemaining(seconds: number): string {
  if (seconds <= 0) return 'waiting for evidence';
  if (seconds < 120) return `${Math.ceil(seconds)} s left`;
  return seconds < 7_200 ? `${Math.ceil(seconds / 60)} min left` : `${Math.ceil(seconds / 3_600)} h left`;
}

/** The stages from left to right. The current one has a bar for its time, which alone does not pass it. */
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
        const share = status === 'passed' ? 1 : isCurrent ? Math.min(1, 1 - remaining / seconds) : 0;
        return (
          <li
            key={percent}
            data-status={status}
            aria-current={isCurrent && rollout.endedAt === null ? 'step' : undefined}
          >
            <span className="stage-bar">
              <span style={{ width: `${share * 100}%` }} />
            </span>
            <span>
              <b>{percent}%</b> <span className="hint">for {formatDuration(seconds)}</span>
            </span>
            <span className="stage-status">
              {status === 'passed' && <Icon name="check" size={14} />}
              {status === 'halted' && <Icon name="remove" size={14} />}
              {status === 'current' ? formatRemaining(remaining) : status === 'upcoming' ? 'not started' : status}
            </span>
          </li>
        );
      })}
    </ol>
  );
}
