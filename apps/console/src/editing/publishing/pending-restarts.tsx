// Shows the instances that use a config only after a restart. Some apps restart by themselves, with their instances
// taking turns (`turns`). All other instances wait for a person to restart them.
import { adviseOnBlockers, describePendingRestarts, formatCount } from '@config-guardian/values';
import { useQueries } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { type AppRestarts, type PendingRestart, pendingRestartsQuery, turnsOf } from '../../api/pending-restarts';
import { describeApp } from '../../ui/app-names';
import { Icon } from '../../ui/icons';
import { type NoticeAction, notifyInfo } from '../../ui/notices';
import { UserText } from '../../ui/user-text';
import { RequestProject } from './request-project';

export interface ChangedConfig {
  readonly projectId: string;
  readonly key: string;
}

/** Each project costs a poll of its instances. */
const maxPolledProjects = 10;
/** Leaves time to read a pending restart, which appears after a few seconds. */
const noticeDurationMs = 12_000;

/** The owner of a shared config can have many apps. Those that need attention come first. */
const maxListedApps = 3;

const needsAttention = ({ state, blockers = [] }: AppRestarts): boolean => state === 'stopped' || blockers.length > 0;

function adviseOn(turns: AppRestarts): readonly string[] {
  if (turns.state !== 'stopped') return adviseOnBlockers(turns);
  if (turns.stop?.wasUnready) return ['The change may not be the cause. Repair that instance.'];
  return turns.stop?.kind === 'gone' ? ['If that instance is lost, restart any instance to continue.'] : [];
}

/** The server's `text` names the blockers. */
function TurnsLabel({ turns }: { readonly turns: AppRestarts }) {
  const advice = adviseOn(turns);
  return (
    <span className="pending-restart" data-progressing={!needsAttention(turns) || undefined}>
      <Icon name={needsAttention(turns) ? 'alert' : 'redo'} size={14} />
      <span>
        <UserText>{`${describeApp(turns)}: ${turns.text}`}</UserText>
        {advice.length > 0 && <span className="restart-advice">{advice.join(' ')}</span>}
      </span>
    </span>
  );
}

/** Renders nothing if the list is empty. `children` continue the sentence about instances that wait for a person. */
export function RestartLabel({
  restarts,
  children,
}: {
  readonly restarts: readonly PendingRestart[];
  readonly children?: ReactNode;
}) {
  if (restarts.length === 0) return null;
  const apps = turnsOf(restarts).toSorted((a, b) => Number(needsAttention(b)) - Number(needsAttention(a)));
  const manual = restarts.filter(({ turns }) => !turns);
  return (
    <span className="pending-restarts">
      {apps.slice(0, maxListedApps).map((turns) => (
        <TurnsLabel key={describeApp(turns)} turns={turns} />
      ))}
      {apps.length > maxListedApps && (
        <span className="hint">{formatCount(apps.length - maxListedApps, 'more app')}</span>
      )}
      {manual.length > 0 && (
        <span className="pending-restart">
          <Icon name="clock" size={14} />
          <span>
            {describePendingRestarts(manual)}
            {children}
          </span>
        </span>
      )}
    </span>
  );
}

type RestartsByProject = ReadonlyMap<string, readonly PendingRestart[]>;

const projectIdsOf = (configs: readonly ChangedConfig[]): readonly string[] => [
  ...new Set(configs.map(({ projectId }) => projectId)),
];

/** Polls the first few projects of these configs. */
export function usePendingRestarts(configs: readonly ChangedConfig[], changedAt?: string): RestartsByProject {
  const projectIds = projectIdsOf(configs).slice(0, maxPolledProjects);
  const results = useQueries({
    queries: projectIds.map((projectId) => pendingRestartsQuery({ projectId, changedAt })),
  });
  return new Map(projectIds.map((projectId, position) => [projectId, results[position]?.data ?? []]));
}

/** Shows for each project how many instances use these configs only after a restart. */
export function RestartLines({
  configs,
  restarts,
}: {
  readonly configs: readonly ChangedConfig[];
  readonly restarts: RestartsByProject;
}) {
  const projectIds = projectIdsOf(configs);
  return projectIds.map((projectId) => {
    const keys = new Set(configs.filter((config) => config.projectId === projectId).map(({ key }) => key));
    return (
      <RestartLabel key={projectId} restarts={restarts.get(projectId)?.filter(({ key }) => keys.has(key)) ?? []}>
        {projectIds.length > 1 && (
          <>
            {' '}
            in <RequestProject projectId={projectId} />
          </>
        )}
      </RestartLabel>
    );
  });
}

/** `RestartLines` that polls for itself. */
export function PendingRestarts({
  configs,
  changedAt,
}: {
  readonly configs: readonly ChangedConfig[];
  readonly changedAt?: string;
}) {
  return <RestartLines configs={configs} restarts={usePendingRestarts(configs, changedAt)} />;
}

/** Reports that values are published. It does not look like a success, because no app may have tried them yet. */
export function reportPublished(message: ReactNode, configs: readonly ChangedConfig[], action?: NoticeAction): void {
  notifyInfo(
    <>
      <span>{message}</span> <PendingRestarts configs={configs} changedAt={new Date().toISOString()} />
    </>,
    action,
    noticeDurationMs,
  );
}
