import { holdsPlainData, removalLabels } from '@config-guardian/values';
import { Alert, Skeleton, Stack } from '@mantine/core';
import { useQuery, useInfiniteQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { lazy, type ReactNode, Suspense, useState } from 'react';
import { hasCode } from '../../api/problem';
import { configQuery, queryClient, revisionQuery, revisionsQuery } from '../../api/queries';
import { useSubject } from '../../api/subject';
import type { EditSession } from '../../editing/document/edit-session';
import type { DraftKey } from '../../editing/document/drafts';
import { OrphanedDraft } from '../../editing/document/orphaned-draft';
import { useEditSession } from '../../editing/document/use-edit-session';
import { PlainDataContext } from '../../ui/plain-data-context';
import { Icon } from '../../ui/icons';
import { ErrorAlert } from '../../ui/error-alert';
import { ConfigEditor } from './config-editor';
import { Empty } from '../../ui/empty';
import { ProjectName } from '../../ui/environment';
import { InlineLink, TextLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { RelativeTime } from '../../ui/relative-time';
import { RestoreConfig } from './restore-config';

const LazyGenerateSchema = lazy(() =>
  import('./generate-schema').then((loaded) => ({ default: loaded.GenerateSchema })),
);

export function ConfigScreen() {
  const { projectId, key } = useParams({ from: '/projects/$projectId/configs/$key' });
  // The router reuses this component across configs. The React key resets its state.
  return <ConfigLoader key={`${projectId} ${key}`} draftKey={{ projectId, key }} />;
}

function ConfigLoader({ draftKey }: { draftKey: DraftKey }) {
  const { projectId, key } = draftKey;
  const { data, error, refetch } = useQuery(configQuery(projectId, key));
  const isDeleted = hasCode(error, 'config-not-found');
  const session = useEditSession(draftKey, isDeleted ? undefined : data, (version) =>
    queryClient.fetchQuery(revisionQuery(projectId, key, version)),
  );
  const { editSession, draft } = session;
  const [isGeneratingSchema, setIsGeneratingSchema] = useState(false);
  const orphanedDraft = draft && <OrphanedDraft draft={draft} onDiscard={session.discardDraft} />;
  if (data && editSession) {
    const editor = isGeneratingSchema ? (
      <Suspense fallback={<Skeleton h={320} />}>
        <LazyGenerateSchema current={data} editSession={editSession} onClose={() => setIsGeneratingSchema(false)} />
      </Suspense>
    ) : (
      <ConfigEditor current={data} editSession={editSession} onGenerateSchema={() => setIsGeneratingSchema(true)} />
    );
    return (
      <DeletedGuard draftKey={draftKey} editSession={editSession} isDeleted={isDeleted}>
        <PlainDataContext value={holdsPlainData(data)}>{editor}</PlainDataContext>
      </DeletedGuard>
    );
  }
  if (isDeleted) return <MissingConfig draftKey={draftKey}>{orphanedDraft}</MissingConfig>;
  if (!data && error) return <ErrorAlert error={error} onRetry={() => void refetch()} />;
  if (session.error)
    return (
      <>
        <ErrorAlert
          title={`Cannot load version ${draft?.baseVersion}, which your draft is based on`}
          error={session.error}
          onRetry={session.retry}
        />
        {orphanedDraft}
      </>
    );
  return <Skeleton h={320} />;
}

interface DeletedGuardProps {
  readonly draftKey: DraftKey;
  readonly editSession: EditSession;
  readonly isDeleted: boolean;
  /** The editor. */
  readonly children: ReactNode;
}

/** Keeps the editor of a deleted config open only if there is a draft. Otherwise offers to restore the config. */
function DeletedGuard({ draftKey, editSession, isDeleted, children }: DeletedGuardProps) {
  useSubject(editSession.document.view);
  if (isDeleted && editSession.changes()?.length === 0)
    return <MissingConfig draftKey={draftKey}>{null}</MissingConfig>;
  return (
    <>
      {isDeleted && (
        <Alert color="orange" icon={<Icon name="alert" />} role="alert" title="This config was deleted" mb="md">
          Your draft is intact, but it can no longer be published here. Copy anything you need.
        </Alert>
      )}
      {children}
    </>
  );
}

const History = lazy(() => import('./history-tab').then(({ HistoryTab }) => ({ default: HistoryTab })));

interface MissingConfigProps {
  readonly draftKey: DraftKey;
  readonly children: ReactNode;
}

/** Shown for a config that does not exist. If it was deleted, shows who deleted it and its history, and offers to restore it. */
function MissingConfig({ draftKey: { projectId, key }, children }: MissingConfigProps) {
  const { data: [deletion, entryBeforeDeletion] = [] } = useInfiniteQuery(revisionsQuery(projectId, key));
  const removal = entryBeforeDeletion?.contentRemoved;
  const { data: lastRevision } = useQuery({
    ...revisionQuery(projectId, key, entryBeforeDeletion?.version ?? 0),
    enabled: entryBeforeDeletion !== undefined && !removal,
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
          {deletion?.source && (
            <span>
              It was a copy of a shared config in <ProjectName {...deletion.source} />.{' '}
              <InlineLink to="/projects/$projectId/shared-configs" params={{ projectId }}>
                View shared configs
              </InlineLink>
            </span>
          )}
          {removal && (
            <span>
              It cannot be restored here, because version {entryBeforeDeletion.version} was {removalLabels[removal]}.
              Create it again, or restore a version that remains with <code>cg restore</code>.
            </span>
          )}
          {!removal && !deletion?.source && lastRevision && <RestoreConfig revision={lastRevision} />}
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
