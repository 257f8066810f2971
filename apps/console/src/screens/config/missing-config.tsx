import { Button, Stack } from '@mantine/core';
import { useInfiniteQuery, useMutation, useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { lazy, Suspense } from 'react';
import { projectPermissionsQuery, revisionQuery, revisionsQuery } from '../../api/queries';
import { useDryRun } from '../../api/dry-run';
import type { DraftKey } from '../../editing/document/drafts';
import { DryRunWarnings } from '../../editing/publishing/dry-run-warnings';
import { notifyRejection } from '../../editing/publishing/request-notices';
import { Empty } from '../../ui/empty';
import { TextLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { RelativeTime } from '../../ui/relative-time';
import { removalLabels } from '../../ui/removed-content';
import { recreateConfig, buildRestoreRequest } from './publish-config';

const History = lazy(() => import('./history-tab').then(({ HistoryTab }) => ({ default: HistoryTab })));

interface MissingConfigProps {
  readonly draftKey: DraftKey;
  readonly children: ReactNode;
}

/** Shown for a config that does not exist. If it was deleted, shows who deleted it and its history, and offers to restore it. */
export function MissingConfig({ draftKey: { projectId, key }, children }: MissingConfigProps) {
  const { data: [deletion, entryBeforeDeletion] = [] } = useInfiniteQuery(revisionsQuery(projectId, key));
  const removal = entryBeforeDeletion?.contentRemoved;
  const { data: lastRevision } = useQuery({
    ...revisionQuery(projectId, key, entryBeforeDeletion?.version ?? 0),
    enabled: entryBeforeDeletion !== undefined && !removal,
  });
  const { data: access } = useQuery(projectPermissionsQuery(projectId));
  const canRestore = !removal && lastRevision && access?.permissions.includes('config.create');
  const dryRun = useDryRun(canRestore ? buildRestoreRequest(lastRevision).items : []);
  const restore = useMutation({
    mutationFn: recreateConfig,
    onError: (error, deleted) => notifyRejection(error, () => buildRestoreRequest(deleted)),
  });
  return (
    <>
      <Empty isPage icon="configs" title={deletion ? `${key} was deleted` : `Config ${key} not found`}>
        <Stack align="center" gap="sm">
          {deletion && (
            <span>
              By <Person id={deletion.createdBy} name={deletion.createdByName} />,{' '}
              <RelativeTime time={deletion.createdAt} />
            </span>
          )}
          {removal && (
            <span>
              It cannot be restored here, because version {entryBeforeDeletion.version} was {removalLabels[removal]}.
              Create it again, or restore a version that remains with <code>cg restore</code>.
            </span>
          )}
          {canRestore && (
            <>
              <DryRunWarnings dryRun={dryRun} />
              <Button onClick={() => restore.mutate(lastRevision)} loading={restore.isPending || dryRun.isPending}>
                Restore version {lastRevision.version}
              </Button>
            </>
          )}
          <TextLink to="/projects/$projectId/configs" params={{ projectId }}>
            All configs
          </TextLink>
        </Stack>
        {children}
      </Empty>
      {deletion && (
        <Suspense>
          <History config={{ projectId, key }} />
        </Suspense>
      )}
    </>
  );
}
