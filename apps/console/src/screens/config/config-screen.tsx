import { Alert, Skeleton } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { lazy, Suspense, useState } from 'react';
import { hasCode } from '../../api/problem';
import { config, queries, revision } from '../../api/queries';
import { useSubject } from '../../api/subject';
import type { ConfigEditing } from '../../document/config-editing';
import type { Place } from '../../document/drafts';
import { StrandedDraft } from '../../document/stranded-draft';
import { useOpening } from '../../document/use-opening';
import { Icon } from '../../ui/icons';
import { Trouble } from '../../ui/trouble';
import { ConfigEditor } from './config-editor';
import { MissingConfig } from './missing-config';

const ConfigRules = lazy(() => import('./config-rules').then((loaded) => ({ default: loaded.ConfigRules })));

export function ConfigScreen() {
  const { projectId, key } = useParams({ from: '/projects/$projectId/configs/$key' });
  // The router reuses this component across configs. The React key resets its state.
  return <OneConfig key={`${projectId} ${key}`} place={{ projectId, key }} />;
}

function OneConfig({ place }: { place: Place }) {
  const { projectId, key } = place;
  const { data, error, refetch } = useQuery(config(projectId, key));
  const isDeleted = hasCode(error, 'config-not-found');
  const opening = useOpening(place, isDeleted ? undefined : data, (version) =>
    queries.fetchQuery(revision(projectId, key, version)),
  );
  const { editing, draft } = opening;
  const [isMakingRules, setIsMakingRules] = useState(false);
  const stranded = draft && <StrandedDraft draft={draft} onDiscard={opening.discardDraft} />;
  if (data && editing) {
    const editor = isMakingRules ? (
      <Suspense fallback={<Skeleton h={320} />}>
        <ConfigRules current={data} editing={editing} onClose={() => setIsMakingRules(false)} />
      </Suspense>
    ) : (
      <ConfigEditor current={data} editing={editing} onMakeRules={() => setIsMakingRules(true)} />
    );
    return (
      <Deletable place={place} editing={editing} isDeleted={isDeleted}>
        {editor}
      </Deletable>
    );
  }
  if (isDeleted) return <MissingConfig place={place}>{stranded}</MissingConfig>;
  if (!data && error) return <Trouble error={error} onRetry={() => void refetch()} />;
  if (opening.error)
    return (
      <>
        <Trouble
          title={`Cannot load version ${draft?.baseVersion}, which your draft is based on`}
          error={opening.error}
          onRetry={opening.retry}
        />
        {stranded}
      </>
    );
  return <Skeleton h={320} />;
}

interface DeletableProps {
  readonly place: Place;
  readonly editing: ConfigEditing;
  readonly isDeleted: boolean;
  /** The editor. */
  readonly children: ReactNode;
}

/** Keeps the editor of a deleted config open only if there is a draft. Otherwise offers to restore the config. */
function Deletable({ place, editing, isDeleted, children }: DeletableProps) {
  useSubject(editing.document.view);
  if (isDeleted && editing.changes()?.length === 0) return <MissingConfig place={place}>{null}</MissingConfig>;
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
