import { findStagedProjects, formatCount, splitByStages, truncate } from '@config-guardian/values';
import { Alert, Stack } from '@mantine/core';
import { type QueryKey, useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { ChangeItem } from '../../api/change-requests';
import { useAction } from '../../api/actions';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { messageOf } from '../../api/problem';
import { queryClient } from '../../api/queries';
import { retryWrite } from '../../api/retry-write';
import { safeguardsQuery } from '../../api/rollouts';
import { sendRollback } from '../../api/send-rollback';
import { useChangesetsDryRun } from '../../api/dry-run';
import { PublishActions } from '../../editing/publishing/publish-actions';
import type { WriteIntent } from '../../editing/publishing/use-publish-form';
import { truncateTitle } from '../../editing/publishing/request-notices';
import {
  describeLeftAlone,
  type LeftAlone,
  type PastChange,
  summarizeLeftAlone,
  undoChanges,
  type UndoPlan,
} from '../../editing/publishing/undo-changes';
import { WriteWarnings } from '../../editing/publishing/write-warnings';
import { isInProduction, useProjectInfos } from '../../editing/publishing/project-info';
import { Icon } from '../../ui/icons';
import { NoteInput } from '../../ui/note-input';
import { reportPublished } from '../../editing/publishing/pending-restarts';
import { notifyWarning } from '../../ui/notices';
import { QueryView } from '../../ui/query-view';
import { UserText } from '../../ui/user-text';
import { ChangedSecretsWarning } from '../config/changed-secrets-warning';
import { canRollOut, wouldBeRejected, needsApproval } from '../promotion/config-preview';
import { DeletionWarning } from '../promotion/deletion-warning';
import { OmittedCopies } from '../sharing/omitted-copies';
import { ItemList } from './item-list';
import { SkippedConfigs } from './skipped-configs';
import { StagedProjects } from './staged-projects';
import { TextList } from '../../ui/text-list';
import { pinnedPreview } from '../../ui/use-pinned';

type Item = ApiSchemas['DryRunItemDto'];
type ConfigRef = Pick<Item, 'projectId' | 'key'>;

/** The changes that the server proposes for an undo, a rollback or a replacement, each with a dry-run preview. */
export type Proposal = ApiSchemas['ProposedChangesDto'] &
  Partial<Pick<UndoPlan, 'reverts' | 'leftAlone' | 'newOverrides'>> &
  Pick<ApiSchemas['ProposedReplacementDto'], 'warnings'> &
  Partial<Pick<ApiSchemas['RestorationDto'], 'isRollback'>> &
  Pick<
    ApiSchemas['RestorationDto'],
    'worseApps' | 'changedSecrets' | 'secretDetails' | 'skippedKeys' | 'linkedConfigs'
  > & {
    /** For each item, the patch that a change request gets in its place, if there is one. */
    readonly patches?: readonly ChangeItem['patch'][];
    /** The items, split into changesets. By default, they form one changeset. */
    readonly batches?: readonly ApiSchemas['ProposedChangesDto']['items'][];
  };

interface PublishOptions {
  /** The changeset title. Also used as the note if the user does not enter one. */
  readonly title: string;
  /** The label of the submit button, e.g. `Roll back`. */
  readonly submitLabel: string;
  /** Completes the notification's "Undo …" label, e.g. `rollback`. If absent, there is no undo button. */
  readonly undoLabel?: string;
  /** Builds the success message from a config key or count. */
  readonly successMessage: (subject: string) => string;
  /** Whether all items start out selected. */
  readonly isInitiallySelected: boolean;
  readonly onClose: () => void;
}

interface PublishItemsProps extends PublishOptions {
  /** The proposal's query key. */
  readonly queryKey: QueryKey;
  /** Fetches the proposal. Called again after a version conflict. */
  readonly fetchProposal: () => Promise<Proposal>;
  /** Shown if there is nothing to change. */
  readonly emptyMessage: string;
  /** Shown above the list. */
  readonly intro?: ReactNode;
}

const idOf = ({ projectId, key }: ConfigRef): string => `${projectId} ${key}`;
const describeItems = (items: readonly ConfigRef[]): string =>
  items.length === 1 ? String(items[0]?.key) : `${items.length} configs`;

const countConfigs = (count: number): string => (count === 1 ? '1 config was' : `${count} configs were`);

/** Previews config changes across projects, and publishes the selected ones. */
export function PublishItems({ queryKey, fetchProposal, emptyMessage, intro, ...props }: PublishItemsProps) {
  const query = useQuery({ ...pinnedPreview, queryKey: ['proposal', ...queryKey], queryFn: fetchProposal });
  return (
    <QueryView query={query}>
      {(proposal) =>
        proposal.items.length === 0 ? (
          <Stack>
            {proposal.skippedKeys?.length ? (
              <SkippedConfigs keys={proposal.skippedKeys} />
            ) : (
              !proposal.linkedConfigs?.length && <p>{emptyMessage}</p>
            )}
            <OmittedCopies copies={proposal.linkedConfigs} />
            <LeftAloneWarning leftAlone={proposal.leftAlone ?? []} />
            <ChangedSecretsWarning names={proposal.changedSecrets} />
            <WriteWarnings warnings={proposal.warnings} />
          </Stack>
        ) : (
          <Stack>
            {intro}
            <OmittedCopies copies={proposal.linkedConfigs} />
            <LeftAloneWarning leftAlone={proposal.leftAlone ?? []} />
            {proposal.newOverrides && <NewOverridesWarning configs={proposal.newOverrides} />}
            <ChangedSecretsWarning names={proposal.changedSecrets} />
            {proposal.hasMore && (
              <p>Showing the first {proposal.items.length}. Publish these, then repeat for the rest.</p>
            )}
            <SkippedConfigs keys={proposal.skippedKeys}>
              <ItemSelection {...props} proposal={proposal} onOutdated={() => void query.refetch()} />
            </SkippedConfigs>
          </Stack>
        )
      }
    </QueryView>
  );
}

const maxLeftAlone = 20;

function LeftAloneWarning({ leftAlone }: { leftAlone: readonly LeftAlone[] }) {
  const parts = [...new Set(leftAlone.map(describeLeftAlone))];
  if (parts.length === 0) return null;
  return (
    <Alert color="orange" icon={<Icon name="alert" />} role="status" title="These parts are not undone">
      <TextList items={parts} max={maxLeftAlone} />
    </Alert>
  );
}

const NewOverridesWarning = ({ configs }: { configs: readonly ConfigRef[] }) => (
  <Alert color="orange" icon={<Icon name="alert" />} role="status" title="The restored values become overrides">
    A later promotion also changed{' '}
    <UserText>{truncate([...new Set(configs.map(({ key }) => key))].join(', '), 200)}</UserText>. Future promotions keep
    these overrides. To remove them, set the same values in the base project and promote.
  </Alert>
);

interface Outcome {
  readonly changes: readonly PastChange[];
  readonly publishedItems: readonly ConfigRef[];
  /** The error that stopped the remaining changesets. */
  readonly error?: unknown;
}

/** Publishes the changesets in order. Rejects only if none was published. */
async function publishInOrder(bodies: readonly ApiSchemas['CreateChangesetDto'][]): Promise<Outcome> {
  const changes: PastChange[] = [];
  const publishedItems: ConfigRef[] = [];
  try {
    for (const changeset of bodies) {
      const created = await retryWrite((header, query) =>
        sendRollback(changeset, (body) => dataOf(api.POST('/v1/changesets', { params: { header, query }, body }))),
      );
      if ('index' in created) changes.push({ index: created.index, title: changeset.title });
      publishedItems.push(...changeset.items);
    }
    return { changes, publishedItems };
  } catch (error) {
    if (publishedItems.length === 0) throw error;
    return { changes, publishedItems, error };
  }
}

interface ItemSelectionProps extends PublishOptions {
  readonly proposal: Proposal;
  readonly onOutdated: () => void;
}

/**
 * Publishes the selected items as one changeset per batch. If they span several projects and some of those require
 * stages, they are split into separate change requests instead, except in an undo.
 */
function ItemSelection({ proposal, onOutdated, ...options }: ItemSelectionProps) {
  const { items, preview: previews, reverts, leftAlone, patches, warnings = [], batches = [items] } = proposal;
  const { title, submitLabel, isInitiallySelected, onClose } = options;
  const { selectableItems, selectedItems, isSelected, setSelected } = useSelection(previews, isInitiallySelected);
  const { affectedProjectIds, strictestProjectId } = useProjects(previews, selectedItems);
  const [note, setNote] = useState('');
  const hasCheckboxes = previews.length > 1 || !isInitiallySelected;
  const selectedIds = new Set(selectedItems.map(idOf));
  const selectedBatches = batches
    .map((batch) => batch.filter((item) => selectedIds.has(idOf(item))))
    .filter((batch) => batch.length > 0);
  // Only an undo plan has `leftAlone`, the parts of the change that it does not reverse.
  const isUndo = leftAlone !== undefined;
  // The footer handles the stages of a single project.
  const stagedIds = affectedProjectIds.length > 1 ? findStagedProjects(selectedItems) : [];
  const isSplit = stagedIds.length > 0 && !isUndo;
  const recovery = { ...(reverts && { reverts }), ...(proposal.isRollback && { isRollback: true }) };
  const summary = { title: truncateTitle(title), note: note || truncate(title, 500), ...recovery };
  const buildChangesets = () => selectedBatches.map((batch) => ({ ...summary, items: batch }));
  const buildRequests = () => {
    const patchOf = new Map(items.map((item, position) => [idOf(item), patches?.[position]]));
    const requests = splitByStages(selectedBatches, stagedIds).map(async ({ stagedProjectId, items: partItems }) => ({
      ...summary,
      items: partItems.map((item) => ({ ...item, patch: patchOf.get(idOf(item)) })),
      ...(stagedProjectId && {
        stages: (await queryClient.fetchQuery(safeguardsQuery(stagedProjectId)))?.defaultStages,
      }),
    }));
    return Promise.all(requests);
  };
  // Leaving a config out is a choice, except in an undo, where it leaves a state that never existed before.
  const omittedCount = previews.length - (isUndo ? selectedItems : selectableItems).length;
  const dryRun = useChangesetsDryRun(selectedBatches.map((batch) => ({ items: batch, ...recovery })));
  const warnsOfPartialUndo = dryRun.warnings.some(({ code }) => code === 'undo-incomplete');
  const publish = useAction({
    mutationFn: (intent: WriteIntent) => publishInOrder(buildChangesets().map((body) => ({ ...body, ...intent }))),
    onSuccess: (outcome) => {
      onClose();
      reportOutcome(outcome, { ...options, proposal, selectedItems, omittedCount });
    },
  });
  const finishRequests = (): void => {
    onClose();
    if (isSplit) notifyWarning('Not live yet. Publish or start each one under Change requests.');
  };
  const findDisabledReason = (): string | undefined => {
    if (selectableItems.length === 0) return 'None of these configs can be changed';
    return selectedItems.length === 0 ? 'Select at least one config' : undefined;
  };
  const selectedCount = formatCount(selectedItems.length, isUndo ? 'change' : 'config');
  return (
    <>
      <ItemList items={previews} isSelected={isSelected} onSelect={hasCheckboxes ? setSelected : undefined} />
      <DeletionWarning items={selectedItems} />
      {isUndo && omittedCount > 0 && selectedItems.length > 0 && !warnsOfPartialUndo && (
        <p className="error">
          This undoes only a part of the change. The result is a combination that was never published or approved.
        </p>
      )}
      {selectedBatches.length > 1 && (
        <p>
          These configs do not fit in one changeset. They are published as {selectedBatches.length} changesets, one
          after another.
        </p>
      )}
      <NoteInput value={note} onChange={setNote} />
      <PublishActions
        dryRun={{ ...dryRun, previews: selectedItems, warnings: [...warnings, ...dryRun.warnings] }}
        projectId={strictestProjectId}
        label={hasCheckboxes ? `${submitLabel} ${selectedCount}` : submitLabel}
        onPublish={publish.mutate}
        mutation={publish}
        onOutdated={onOutdated}
        needsApproval={selectedItems.some(needsApproval)}
        canRollOut={selectedBatches.length <= 1 && canRollOut(selectedItems)}
        isSplit={isSplit}
        isRecovery={isUndo || proposal.isRollback}
        stagesNotice={stagedIds.length > 0 ? <StagedProjects projectIds={stagedIds} isSplit={isSplit} /> : undefined}
        previewErrors={selectedItems.flatMap(({ errors }) => errors)}
        disabledReason={findDisabledReason()}
        disabled={selectedItems.length === 0}
        changes={selectedItems}
        buildRequest={buildRequests}
        onRequested={finishRequests}
        onBack={onClose}
      />
    </>
  );
}

function useSelection(previews: readonly Item[], isInitiallySelected: boolean) {
  /** The items whose selection differs from the initial state. */
  const [toggledIds, setToggledIds] = useState<ReadonlySet<string>>(new Set());
  const isSelected = (item: Item): boolean =>
    !wouldBeRejected(item) && isInitiallySelected !== toggledIds.has(idOf(item));
  const selectableItems = previews.filter((item) => !wouldBeRejected(item));
  const selectedItems = selectableItems.filter(isSelected);
  const setSelected = (group: readonly Item[], shouldSelect: boolean): void => {
    const next = new Set(toggledIds);
    for (const item of group)
      if (shouldSelect === isInitiallySelected) next.delete(idOf(item));
      else next.add(idOf(item));
    setToggledIds(next);
  };
  return { selectableItems, selectedItems, isSelected, setSelected };
}

function useProjects(previews: readonly Item[], selectedItems: readonly Item[]) {
  const projectInfos = useProjectInfos(previews.map(({ projectId }) => projectId));
  const inProduction = (id: string): boolean => isInProduction(projectInfos.get(id));
  const projectIds = [...new Set(previews.map(({ projectId }) => projectId))].toSorted(
    (a, b) => Number(inProduction(b)) - Number(inProduction(a)),
  );
  const affectedProjectIds = projectIds.filter((id) => selectedItems.some(({ projectId }) => projectId === id));
  // The footer follows the protection settings of one project. Prefer a project that requires approval, then a
  // production one.
  const strictestProjectId =
    selectedItems.find(needsApproval)?.projectId ?? affectedProjectIds[0] ?? projectIds[0] ?? '';
  return { affectedProjectIds, strictestProjectId };
}

interface Submission extends PublishOptions {
  readonly proposal: Proposal;
  readonly selectedItems: readonly Item[];
  readonly omittedCount: number;
}

/** Reports success only if nothing is left to do. */
function reportOutcome({ changes, publishedItems, error }: Outcome, submission: Submission): void {
  const { proposal, selectedItems, omittedCount, undoLabel, successMessage } = submission;
  const { leftAlone, hasMore, changedSecrets = [], skippedKeys = [] } = proposal;
  const isUndo = leftAlone !== undefined;
  const subject = describeItems(publishedItems);
  const failedCount = selectedItems.length - publishedItems.length;
  const shortfalls = [
    failedCount > 0 && `${countConfigs(failedCount)} not changed: ${messageOf(error)}`,
    omittedCount > 0 && `${countConfigs(omittedCount)} ${isUndo ? 'not undone' : 'rejected and not changed'}.`,
    isUndo && leftAlone.length > 0 && `${summarizeLeftAlone(leftAlone)}.`,
    skippedKeys.length > 0 && `${countConfigs(skippedKeys.length)} skipped: ${truncate(skippedKeys.join(', '), 200)}.`,
    changedSecrets.length > 0 && `Secrets are not rolled back. Set these again: ${changedSecrets.join(', ')}.`,
    hasMore && 'More configs are left. Repeat this for the rest.',
  ].filter((shortfall) => shortfall !== false);
  const undoOptions = { successMessage: `Undid the change to ${subject}.` };
  const undo =
    undoLabel === undefined
      ? undefined
      : { label: `Undo ${undoLabel}`, run: () => void undoChanges(() => changes, undoOptions) };
  if (shortfalls.length === 0) return reportPublished(successMessage(subject), publishedItems, undo);
  notifyWarning([isUndo ? 'Partly undone:' : `Incomplete. ${successMessage(subject)}`, ...shortfalls].join(' '), undo);
}
