import { Button, Checkbox, Modal, Select, Skeleton, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { useChange } from '../../api/use-change';
import { useDrafts } from '../../document/drafts';
import { truncateTitle } from '../../publishing/request-notices';
import { PublishActions } from '../../publishing/publish-actions';
import type { WriteIntent } from '../../publishing/publish-actions';
import { undoChangesets } from '../../publishing/undo-changes';
import { PlaintextWarning, toChangedConfig } from '../../secrets/plaintext-warning';
import type { ProjectFamily, Project } from '../../shell/project-family';
import { environmentNameOf } from '../../ui/environment';
import { NoteInput } from '../../ui/note-input';
import { notifySuccess } from '../../ui/notices';
import { ErrorAlert } from '../../ui/error-alert';
import { DeletionWarning } from './deletion-warning';
import { canRollOut, needsApproval, wouldBeRejected, ConfigPreview } from './config-preview';
import type { OverridePath } from './not-promoted';
import { KeptOverrides, SkippedConfigs, SourceOverrides } from './not-promoted';
import { defaultSourceFor } from './promotion-source';

interface PromoteDialogProps {
  readonly family: Pick<ProjectFamily, 'current' | 'accessible'>;
  /** The possible target environments, nearest first. */
  readonly targets: readonly Project[];
  /** If set, exactly these configs are promoted. */
  readonly keys?: readonly string[];
  /** Overrides the default source. */
  readonly source?: Project | undefined;
  readonly onPromoted?: (target: Project) => void;
  readonly onClose: () => void;
}

type Changeset = ApiSchemas['PromotionDto']['changesets'][number];
type DryRun = ApiSchemas['ChangesetDryRunDto'];
const isDryRun = (changeset: Changeset): changeset is DryRun => !('id' in changeset);

const promote = (projectId: string, body: ApiSchemas['PromoteDto'], header: { 'Idempotency-Key'?: string } = {}) =>
  dataOf(api.POST('/v1/projects/{projectId}/promotions', { params: { path: { projectId }, header }, body }));

/** A promotion can contain ten thousand configs, so render them in pages. */
const pageSize = 100;

const describeKeys = (keys: readonly string[]): string =>
  keys.length === 1 ? String(keys[0]) : `${keys.length} configs`;

function describeEmptyPromotion(promotion: ApiSchemas['PromotionDto'], from: string | null): string {
  const { isSourceEmpty, kept, skipped, leftBehind } = promotion;
  if (isSourceEmpty)
    return `Nothing to promote. ${from ? `${from} has no configs from the base project yet.` : 'The base project has no configs.'}`;
  if (kept.length + skipped.length + leftBehind.length > 0) return 'Nothing to promote.';
  return `Nothing to promote. ${from ? `The target already has the versions that ${from} has.` : 'Everything is up to date.'}`;
}

const toSelectOptions = (projects: readonly Project[]) =>
  projects.map((project) => ({ value: project.id, label: environmentNameOf(project) }));

/** Previews a promotion, including the overrides that the target keeps, and promotes the selected configs. */
export function PromoteDialog({ family, targets, keys, source: fixedSource, onPromoted, onClose }: PromoteDialogProps) {
  const { current, accessible } = family;
  const [targetId, setTargetId] = useState(targets[0]?.id ?? '');
  const target = targets.find(({ id }) => id === targetId);
  /** Undefined until the user picks a source other than the default. */
  const [selectedSourceId, setSelectedSourceId] = useState(fixedSource?.id);
  const possibleSources = accessible.filter(({ id }) => id !== targetId);
  const source =
    possibleSources.find(({ id }) => id === selectedSourceId) ??
    (target ? defaultSourceFor(target, current, accessible) : current);
  const from = source.environment;
  const [selectedKeys, setSelectedKeys] = useState<ReadonlySet<string>>(new Set());
  const [note, setNote] = useState('');
  const [visibleCount, setVisibleCount] = useState(pageSize);
  const hasDrafts = useDrafts(source.id).some(({ key }) => keys?.includes(key) ?? true);
  const scope = { ...(from && { from }), ...(keys && { keys: [...keys] }) };
  const [included, setIncluded] = useState<readonly OverridePath[]>([]);
  const previewQuery = (body: ApiSchemas['PromoteDto']) => ({
    queryKey: ['project', targetId, 'promotion', body],
    staleTime: 0,
    queryFn: () => promote(targetId, { ...body, dryRun: true }),
  });
  // This preview lists all overrides of the source, including the selected ones.
  const plainPreview = useQuery(previewQuery(scope));
  const preview = useQuery(previewQuery({ ...scope, ...(included.length > 0 && { include: [...included] }) }));
  const allItems = preview.data?.changesets.filter(isDryRun).flatMap((changeset) => changeset.items) ?? [];
  const items = allItems.filter(({ projectId }) => projectId === targetId);
  /** Including an override also changes the base project and the source. */
  const otherItems = allItems.filter(({ projectId }) => projectId !== targetId);
  const include = included.map((path) => {
    const sourceItem = otherItems.find(({ projectId, key }) => projectId === source.id && key === path.key);
    return { ...path, ...(sourceItem?.previousVersion && { expectedVersion: sourceItem.previousVersion }) };
  });
  const selection = { ...scope, ...(include.length > 0 && { include }) };
  const isKeyFixed = (key: string): boolean => keys !== undefined || included.some((path) => path.key === key);
  const isKeySelected = (key: string): boolean => isKeyFixed(key) || selectedKeys.has(key);
  const selectedItems = items.filter(({ key }) => isKeySelected(key));
  // List invalid configs first, because they block the whole promotion.
  const sorted = [...items.filter(wouldBeRejected), ...items.filter((item) => !wouldBeRejected(item))];
  const subject = describeKeys(keys ?? selectedItems.map(({ key }) => key));
  // The screens of the base project and the other environments also show the target's configs, so refetch their data
  // too.
  const affectedQueryKeys = accessible.map(({ id }) => ['project', id]);
  const promotion = useChange(
    (intent: WriteIntent, header) => {
      // Makes the promotion fail if a config has changed since the preview.
      const expected = selectedItems.map(({ key, baseVersion, previousVersion }) => ({
        key,
        baseVersion: Number(baseVersion),
        previousVersion,
      }));
      const body = { ...selection, expected, ...(note && { note }), ...intent };
      return promote(targetId, body, header);
    },
    {
      invalidates: affectedQueryKeys,
      showsErrorsInline: true,
      onDone: ({ changesets }) => {
        onClose();
        if (target) onPromoted?.(target);
        const ids = changesets.flatMap((changeset) => (isDryRun(changeset) ? [] : changeset.id));
        notifySuccess(`${subject} promoted to ${target?.environment}.`, {
          label: 'Undo promotion',
          run: () =>
            void undoChangesets(ids, {
              queryKeys: affectedQueryKeys,
              successMessage: `Undid the promotion to ${target?.environment}.`,
            }),
        });
      },
    },
  );
  const keptOverrides = (preview.data?.kept ?? []).filter(({ key }) => isKeySelected(key));
  const title = ['Promote', keys && describeKeys(keys), targets.length === 1 && `to ${target?.environment}`]
    .filter(Boolean)
    .join(' ');
  const updateSelection = (keys: readonly string[], isSelected: boolean): void => {
    const next = new Set(selectedKeys);
    for (const key of keys)
      if (isSelected) next.add(key);
      else next.delete(key);
    setSelectedKeys(next);
  };
  return (
    <Modal opened onClose={onClose} size="xl" title={title}>
      <Stack>
        {targets.length > 1 && (
          <Select
            label="To"
            data={toSelectOptions(targets)}
            value={targetId}
            allowDeselect={false}
            onChange={(next) => {
              if (!next) return;
              setTargetId(next);
              // The selection applied to the previous preview.
              setSelectedKeys(new Set());
              setIncluded([]);
            }}
          />
        )}
        {possibleSources.length > 1 && !fixedSource && (
          <Select
            label="From"
            data={toSelectOptions(possibleSources)}
            value={source.id}
            allowDeselect={false}
            onChange={(next) => {
              if (!next) return;
              setSelectedSourceId(next);
              setSelectedKeys(new Set());
              setIncluded([]);
            }}
          />
        )}
        {preview.error && <ErrorAlert error={preview.error} />}
        {preview.isPending && <Skeleton h={120} role="status" aria-label="Loading" />}
        {preview.data && items.length === 0 && <Text>{describeEmptyPromotion(preview.data, from)}</Text>}
        {!keys && items.length > 1 && (
          <Checkbox
            label={`${selectedItems.length} of ${items.length} configs`}
            checked={selectedItems.length === items.length}
            indeterminate={selectedItems.length > 0 && selectedItems.length < items.length}
            onChange={({ currentTarget }) =>
              updateSelection(
                items.map(({ key }) => key),
                currentTarget.checked,
              )
            }
          />
        )}
        {sorted.slice(0, visibleCount).map((item) => (
          <ConfigPreview
            key={item.key}
            item={item}
            isSelected={isKeySelected(item.key)}
            onSelect={isKeyFixed(item.key) ? undefined : (isSelected) => updateSelection([item.key], isSelected)}
          />
        ))}
        {visibleCount < items.length && (
          <Button variant="subtle" onClick={() => setVisibleCount(visibleCount + pageSize)}>
            Show more
          </Button>
        )}
        <KeptOverrides target={target?.name ?? ''} overrides={keptOverrides} />
        <SkippedConfigs skipped={preview.data?.skipped ?? []} />
        <SourceOverrides
          source={source.name}
          overrides={plainPreview.data?.leftBehind ?? []}
          included={included}
          onChange={setIncluded}
        />
        {otherItems.filter(wouldBeRejected).map((item) => (
          <div key={`${item.projectId} ${item.key}`}>
            In {item.projectId === source.id ? source.name : 'the base project'}:
            <ConfigPreview item={item} isSelected isLocked onSelect={undefined} />
          </div>
        ))}
        {hasDrafts && <Text>Your unpublished drafts are not included.</Text>}
        <PlaintextWarning configs={[...selectedItems, ...otherItems].map(toChangedConfig)} />
        <DeletionWarning items={selectedItems} />
        {items.length > 0 && <NoteInput value={note} onChange={setNote} />}
        <PublishActions
          key={targetId}
          projectId={[...selectedItems, ...otherItems].find(needsApproval)?.projectId ?? targetId}
          label={`${!keys && selectedItems.length > 0 ? `Promote ${selectedItems.length}` : 'Promote'} to ${target?.environment}`}
          onPublish={promotion.mutate}
          isPublishing={promotion.isPending}
          canRollOut={canRollOut([...selectedItems, ...otherItems])}
          previewErrors={[...selectedItems, ...otherItems].flatMap(({ errors }) => errors)}
          error={promotion.error}
          onOutdated={() => void preview.refetch()}
          disabledReason={items.length > 0 && selectedItems.length === 0 ? 'Select at least one config' : undefined}
          disabled={selectedItems.length === 0 || [...selectedItems, ...otherItems].some(wouldBeRejected)}
          changes={[...selectedItems, ...otherItems]}
          buildRequest={() => ({
            title: truncateTitle(`Promote ${subject} to ${target?.environment}`),
            note: note || null,
            promotion: { ...selection, projectId: targetId, keys: selectedItems.map(({ key }) => key) },
          })}
          onRequested={onClose}
          onBack={onClose}
        />
      </Stack>
    </Modal>
  );
}
