import { truncate } from '@config-guardian/values';
import { Button, Checkbox, Stack } from '@mantine/core';
import type { QueryKey } from '@tanstack/react-query';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { hasCode } from '../../api/problem';
import { useChange } from '../../api/use-change';
import { truncateTitle } from '../../publishing/request-notices';
import { PublishActions } from '../../publishing/publish-actions';
import { undoChangesets } from '../../publishing/undo-changesets';
import { PublishTarget } from '../../shell/connected-instances';
import { isInProduction, QualifiedName, useProjectInfos } from '../../shell/project-info';
import { QueryView } from '../../ui/query-view';
import { NoteInput } from '../../ui/note-input';
import { notifySuccess } from '../../ui/notices';
import { DeletionWarning } from '../promotion/deletion-warning';
import { wouldBeRejected, needsApproval, ConfigPreview } from '../promotion/config-preview';
import { buildUndoRequest } from './undo-request';

type Item = ApiSchemas['DryRunItemDto'];
type ConfigRef = Pick<Item, 'projectId' | 'key'>;

/** Changes proposed by the server, each with a dry-run preview. */
export type Proposal = ApiSchemas['ProposedChangesDto'];

interface PublishOptions {
  /** The changeset title. Also used as the note if the user does not enter one. */
  readonly title: string;
  /** The label of the submit button, e.g. `Restore`. */
  readonly submitLabel: string;
  /** Completes the notification's "Undo …" label, e.g. `restore`. If absent, there is no undo button. */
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

const pageSize = 50;
/** How many projects the footer lists. */
const maxProjects = 3;

/** Previews config changes across projects, and publishes the selected ones atomically. */
export function PublishItems({ queryKey, fetchProposal, emptyMessage, intro, ...props }: PublishItemsProps) {
  const query = useQuery({
    queryKey: ['proposal', ...queryKey],
    staleTime: 0,
    gcTime: 0,
    refetchOnWindowFocus: false,
    queryFn: fetchProposal,
  });
  return (
    <QueryView query={query}>
      {(proposal) =>
        proposal.items.length === 0 ? (
          <p>{emptyMessage}</p>
        ) : (
          <Stack>
            {intro}
            {proposal.hasMore && (
              <p>Showing the first {proposal.items.length}. Publish these, then repeat for the rest.</p>
            )}
            <ItemSelection {...props} proposal={proposal} onOutdated={() => void query.refetch()} />
          </Stack>
        )
      }
    </QueryView>
  );
}

interface ItemSelectionProps extends PublishOptions {
  readonly proposal: Proposal;
  readonly onOutdated: () => void;
}

function ItemSelection({
  proposal: { items, preview: previews },
  title,
  submitLabel,
  undoLabel,
  successMessage,
  isInitiallySelected,
  onOutdated,
  onClose,
}: ItemSelectionProps) {
  /** The items whose selection differs from the initial state. */
  const [toggledIds, setToggledIds] = useState<ReadonlySet<string>>(new Set());
  const [note, setNote] = useState('');
  const [visibleCount, setVisibleCount] = useState(pageSize);
  const projectInfos = useProjectInfos(previews.map(({ projectId }) => projectId));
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
  const inProduction = (id: string): boolean => isInProduction(projectInfos.get(id));
  const projectIds = [...new Set(previews.map(({ projectId }) => projectId))].toSorted(
    (a, b) => Number(inProduction(b)) - Number(inProduction(a)),
  );
  const affectedProjectIds = projectIds.filter((id) => selectedItems.some(({ projectId }) => projectId === id));
  // The footer follows the protection settings of one project. Prefer a project that requires approval, then a
  // production one.
  const strictestProjectId =
    selectedItems.find(needsApproval)?.projectId ?? affectedProjectIds[0] ?? projectIds[0] ?? '';
  const selectedIds = new Set(selectedItems.map(idOf));
  const buildChangeset = () => ({
    title: truncateTitle(title),
    note: note || truncate(title, 500),
    items: items.filter((item) => selectedIds.has(idOf(item))),
  });
  const affectedQueryKeys = [...projectIds.map((id) => ['project', id]), ['activity'], ['found']];
  const publish = useChange(
    (emergency: string | undefined, header) => {
      const body = { ...buildChangeset(), ...(emergency && { emergency }) };
      return dataOf(api.POST('/v1/changesets', { params: { header }, body }));
    },
    {
      invalidates: affectedQueryKeys,
      showsErrorsInline: true,
      onDone: (created) => {
        onClose();
        const message = successMessage(describeItems(selectedItems));
        const undo = () =>
          undoChangesets('id' in created ? [created.id] : [], {
            queryKeys: affectedQueryKeys,
            successMessage: `Undid the change to ${describeItems(selectedItems)}.`,
            buildRequest: (id) => buildUndoRequest(id, { title: `Undo: ${title}`, note: '' }),
          });
        notifySuccess(
          message,
          undoLabel === undefined ? undefined : { label: `Undo ${undoLabel}`, run: () => void undo() },
        );
      },
    },
  );
  const isOutdated = hasCode(publish.error, 'version-conflict');
  // oxlint-disable-next-line react/exhaustive-deps -- Report a conflict once; `onOutdated` is new on every render.
  useEffect(() => void (isOutdated && onOutdated()), [isOutdated]);
  const projectOrder = ({ projectId }: Item): number => projectIds.indexOf(projectId);
  const visibleItems = new Set(previews.toSorted((a, b) => projectOrder(a) - projectOrder(b)).slice(0, visibleCount));
  return (
    <>
      {previews.length > 1 && (
        <Checkbox
          label={`${selectedItems.length} of ${describeItems(previews)}`}
          checked={selectedItems.length === selectableItems.length && selectableItems.length > 0}
          indeterminate={selectedItems.length > 0 && selectedItems.length < selectableItems.length}
          disabled={selectableItems.length === 0}
          onChange={({ currentTarget }) => setSelected(selectableItems, currentTarget.checked)}
        />
      )}
      {projectIds.map((id) => {
        const [projectInfo, projectItems] = [
          projectInfos.get(id),
          previews.filter((item) => item.projectId === id && visibleItems.has(item)),
        ];
        return (
          projectItems.length > 0 && (
            <Stack key={id} gap="xs" component="section">
              {projectInfo && (
                <div>
                  <QualifiedName info={projectInfo} />
                </div>
              )}
              {projectItems.map((item) => (
                <ConfigPreview
                  key={item.key}
                  item={item}
                  isSelected={isSelected(item)}
                  isLocked={wouldBeRejected(item)}
                  onSelect={previews.length > 1 ? (shouldSelect) => setSelected([item], shouldSelect) : undefined}
                />
              ))}
            </Stack>
          )
        );
      })}
      {visibleCount < previews.length && (
        <Button variant="subtle" onClick={() => setVisibleCount(visibleCount + pageSize)}>
          Show more
        </Button>
      )}
      <DeletionWarning items={selectedItems} />
      <NoteInput value={note} onChange={setNote} />
      <PublishActions
        projectId={strictestProjectId}
        label={previews.length > 1 ? `${submitLabel} ${selectedItems.length}` : submitLabel}
        onPublish={(emergency) => publish.mutate(emergency)}
        isPublishing={publish.isPending}
        error={
          isOutdated
            ? new Error(
                'Some configs changed after you opened this preview. It has been refreshed, so review it again.',
              )
            : publish.error
        }
        needsApproval={selectedItems.some(needsApproval)}
        disabledReason={
          selectableItems.length === 0
            ? 'None of these configs can be changed'
            : selectedItems.length === 0
              ? 'Select at least one config'
              : undefined
        }
        disabled={selectedItems.length === 0}
        buildRequest={buildChangeset}
        onRequested={onClose}
        onBack={onClose}
      >
        {affectedProjectIds.slice(0, maxProjects).map((id) => (
          <PublishTarget key={id} projectId={id} />
        ))}
        {affectedProjectIds.length > maxProjects && (
          <span className="hint">and {affectedProjectIds.length - maxProjects} more projects</span>
        )}
      </PublishActions>
    </>
  );
}
