import { formatCount, groupByInstance } from '@config-guardian/values';
import { CloseButton } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { changeHealthQuery } from '../../api/change-health';
import { useAction } from '../../api/actions';
import { selectRestarts } from '../../api/pending-restarts';
import type { ApiSchemas } from '../../api/client';
import { polled } from '../../api/freshness';
import { instancesQuery } from '../../api/queries';
import { Subject, useSubject } from '../../api/subject';
import type { DraftKey } from '../../editing/document/drafts';
import { type EditSession, toBaseVersion } from '../../editing/document/edit-session';
import { undoChanges } from '../../editing/publishing/undo-changes';
import { RestartLabel } from '../../editing/publishing/pending-restarts';
import { InstanceCount } from '../../editing/publishing/connected-instances';
import { type Project, useProjectFamily } from '../../ui/project-family';
import { PublishButton } from '../../editing/publishing/publish-button';
import { environmentNameOf } from '../../ui/environment';
import { HealthBadge } from '../../ui/health-badge';
import { PromoteConfig } from './promote-config';
import { reloadConfig, type SeenVersion } from './publish-config';

/** Shows how many connected instances have received a change, which of them need a restart, and its health. */
function DeliveryStatus({ projectId, configKey, index }: { projectId: string; configKey: string; index: number }) {
  const { data } = useQuery({
    ...instancesQuery(projectId, configKey),
    staleTime: 0,
    ...polled<ApiSchemas['InstancesDto']>((instances) =>
      instances?.items.some(({ appliedIndex, lost }) => !lost && appliedIndex < index) ? 'fast' : 'never',
    ),
  });
  const instances = groupByInstance(data?.items.filter(({ lost }) => !lost) ?? []);
  const updated = instances.filter((processes) => processes.every(({ appliedIndex }) => appliedIndex >= index));
  const restarts = selectRestarts(data ?? {});
  const { data: changes } = useQuery(changeHealthQuery({ projectId, index }));
  const health = changes?.[0]?.health;
  return (
    <>
      <InstanceCount projectId={projectId} configKey={configKey}>
        {(count) =>
          count === 0 ? 'No connected instances' : `Delivered to ${updated.length} of ${formatCount(count, 'instance')}`
        }
      </InstanceCount>{' '}
      <HealthBadge health={health} />
      <RestartLabel restarts={restarts} />
    </>
  );
}

interface RecentPublication {
  readonly publishedConfig: ApiSchemas['ConfigDto'];
  /** The version that was undone, if this was an undo. */
  readonly undoneVersion?: number | undefined;
  /** The environments that the user has promoted this version to, using the notice's Promote button. */
  readonly promotedTo?: readonly string[];
}

/**
 * The last publication of each config in this browser tab, so that the user can still undo it after leaving the
 * config's screen and returning.
 */
const publications = new Subject<ReadonlyMap<string, RecentPublication>>(new Map());
const idOf = ({ projectId, key }: DraftKey): string => `${projectId} ${key}`;

export function notifyPublished(
  publishedConfig: RecentPublication['publishedConfig'],
  before: Pick<SeenVersion, 'version'>,
  undoneVersion?: number,
): void {
  // A write that changes nothing creates no version, and Undo would reverse an earlier change.
  if (publishedConfig.version === before.version) return;
  publications.set(new Map(publications.get()).set(idOf(publishedConfig), { publishedConfig, undoneVersion }));
}

function dismissPublication(draftKey: DraftKey): void {
  const others = new Map(publications.get());
  others.delete(idOf(draftKey));
  publications.set(others);
}

interface PublishedVersionProps {
  readonly current: ApiSchemas['ConfigDto'];
  readonly editSession: EditSession;
}

/** Confirms a publication and shows its rollout. Offers an undo while it is still the latest version. */
export function PublishedVersion({ current, editSession }: PublishedVersionProps) {
  const publication = useSubject(publications).get(idOf(current));
  const undo = useAction({
    mutationFn: ({ publishedConfig }: RecentPublication) => {
      const { key, version, modIndex } = publishedConfig;
      const onUndone = async (): Promise<void> => {
        const next = await reloadConfig(publishedConfig);
        const theirs = toBaseVersion(next);
        const outcome = editSession.compareWith(theirs);
        // Merge any edits made in the meantime, unless they conflict.
        if (outcome?.conflicts.length === 0) editSession.mergeInto(theirs, outcome);
        // A later version belongs to another user.
        if (next.version === version + 1) notifyPublished(next, publishedConfig, version);
      };
      const change = { index: modIndex, title: `version ${version} of ${key}` };
      return undoChanges(() => [change], { onUndone, isTargetShown: true });
    },
  });
  const isNewest = publication?.publishedConfig.version === current.version;
  const family = useProjectFamily(current.projectId);
  const isBase = family?.hasEnvironments === true && family.current.parentId === null;
  const { promotedTo = [] } = publication ?? {};
  const recordPromotion = ({ environment }: Project): void => {
    if (!publication || !environment) return;
    const next = { ...publication, promotedTo: [...promotedTo, environment] };
    publications.set(new Map(publications.get()).set(idOf(current), next));
  };
  return (
    <div className="published" role="status">
      {publication && isNewest && (
        <>
          <span>
            Version {current.version} published
            {family?.hasEnvironments && ` in ${environmentNameOf(family.current)}`}
            {publication.undoneVersion !== undefined && `: undid version ${publication.undoneVersion}`}.{' '}
            {isBase &&
              `${promotedTo.length > 0 ? `Promoted to ${promotedTo.join(' and ')}` : 'Not promoted to any environment yet'}. `}
            <DeliveryStatus
              projectId={current.projectId}
              configKey={current.key}
              index={publication.publishedConfig.modIndex}
            />
          </span>
          {isBase && (
            <PromoteConfig projectId={current.projectId} configKey={current.key} onPromoted={recordPromotion} isSmall />
          )}
          <PublishButton
            projectId={current.projectId}
            size="compact-sm"
            variant="default"
            onClick={() => undo.mutate(publication)}
            loading={undo.isPending}
          >
            Undo version {current.version}
            {family?.hasEnvironments && ` in ${environmentNameOf(family.current)}`}
          </PublishButton>
          <CloseButton aria-label="Dismiss" onClick={() => dismissPublication(current)} />
        </>
      )}
    </div>
  );
}
