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
import { shortTitle } from '../../publishing/request-notices';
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

/** Changes proposed by the node, each with a dry-run preview. */
export type Proposal = ApiSchemas['ProposedChangesDto'];

interface PublishItemsProps {
  /** The proposal's query key. */
  readonly name: QueryKey;
  /** Fetches the proposal. Called again after a version conflict. */
  readonly propose: () => Promise<Proposal>;
  /** The changeset title. Also used as the note if the user does not enter one. */
  readonly title: string;
  /** The button's verb, e.g. `Restore`. */
  readonly verb: string;
  /** Completes the notification's "Undo …" label, e.g. `restore`. If absent, there is no undo button. */
  readonly noun?: string;
  /** Builds the success message from a config key or count. */
  readonly done: (describeItems: string) => string;
  /** Shown if there is nothing to change. */
  readonly emptyMessage: string;
  /** Shown above the list. */
  readonly remark?: ReactNode;
  /** Whether all items start out selected. */
  readonly selectAll: boolean;
  readonly onClose: () => void;
}

const idOf = ({ projectId, key }: ConfigRef): string => `${projectId} ${key}`;
const describeItems = (items: readonly ConfigRef[]): string =>
  items.length === 1 ? String(items[0]?.key) : `${items.length} configs`;

const pageSize = 50;
/** How many projects the footer lists. */
const maxProjects = 3;

/** Previews config changes across projects, and publishes the selected ones atomically. */
export function PublishItems({ name, propose, emptyMessage, remark, ...props }: PublishItemsProps) {
  const query = useQuery({
    queryKey: ['proposal', ...name],
    staleTime: 0,
    gcTime: 0,
    refetchOnWindowFocus: false,
    queryFn: propose,
  });
  return (
    <QueryView answer={query}>
      {(proposal) =>
        proposal.items.length === 0 ? (
          <p>{emptyMessage}</p>
        ) : (
          <Stack>
            {remark}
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

interface ItemSelectionProps extends Omit<PublishItemsProps, 'name' | 'propose' | 'emptyMessage' | 'remark'> {
  readonly proposal: Proposal;
  readonly onOutdated: () => void;
}

function ItemSelection({
  proposal: { items, preview: previews },
  title,
  verb,
  noun,
  done,
  selectAll,
  onOutdated,
  onClose,
}: ItemSelectionProps) {
  /** The items whose selection differs from the initial state. */
  const [toggled, setToggled] = useState<ReadonlySet<string>>(new Set());
  const [note, setNote] = useState('');
  const [visibleCount, setVisibleCount] = useState(pageSize);
  const places = useProjectInfos(previews.map(({ projectId }) => projectId));
  const isSelected = (item: Item): boolean => !wouldBeRejected(item) && selectAll !== toggled.has(idOf(item));
  const selectable = previews.filter((item) => !wouldBeRejected(item));
  const chosen = selectable.filter(isSelected);
  const choose = (group: readonly Item[], isChosen: boolean): void => {
    const next = new Set(toggled);
    for (const item of group)
      if (isChosen === selectAll) next.delete(idOf(item));
      else next.add(idOf(item));
    setToggled(next);
  };
  const inProduction = (id: string): boolean => isInProduction(places.get(id));
  const projectIds = [...new Set(previews.map(({ projectId }) => projectId))].toSorted(
    (a, b) => Number(inProduction(b)) - Number(inProduction(a)),
  );
  const changed = projectIds.filter((id) => chosen.some(({ projectId }) => projectId === id));
  // The project whose protection applies: one that requires approval, otherwise production first.
  const strictest = chosen.find(needsApproval)?.projectId ?? changed[0] ?? projectIds[0] ?? '';
  const names = new Set(chosen.map(idOf));
  const buildChangeset = () => ({
    title: shortTitle(title),
    note: note || truncate(title, 500),
    items: items.filter((item) => names.has(idOf(item))),
  });
  const changes = [...projectIds.map((id) => ['project', id]), ['activity'], ['found']];
  const publish = useChange(
    (emergency: string | undefined, header) => {
      const body = { ...buildChangeset(), ...(emergency && { emergency }) };
      return dataOf(api.POST('/v1/changesets', { params: { header }, body }));
    },
    {
      changes,
      isQuiet: true,
      onDone: (created) => {
        onClose();
        const message = done(describeItems(chosen));
        const undo = () =>
          undoChangesets('id' in created ? [created.id] : [], {
            changes,
            done: `Undid the change to ${describeItems(chosen)}.`,
            buildRequest: (id) => buildUndoRequest(id, { title: `Undo: ${title}`, note: '' }),
          });
        notifySuccess(message, noun === undefined ? undefined : { label: `Undo ${noun}`, run: () => void undo() });
      },
    },
  );
  const isOutdated = hasCode(publish.error, 'version-conflict');
  // oxlint-disable-next-line react/exhaustive-deps -- Report a conflict once; `onOutdated` is new on every render.
  useEffect(() => void (isOutdated && onOutdated()), [isOutdated]);
  const projectOrder = ({ projectId }: Item): number => projectIds.indexOf(projectId);
  const visible = new Set(previews.toSorted((a, b) => projectOrder(a) - projectOrder(b)).slice(0, visibleCount));
  return (
    <>
      {previews.length > 1 && (
        <Checkbox
          label={`${chosen.length} of ${describeItems(previews)}`}
          checked={chosen.length === selectable.length && selectable.length > 0}
          indeterminate={chosen.length > 0 && chosen.length < selectable.length}
          disabled={selectable.length === 0}
          onChange={({ currentTarget }) => choose(selectable, currentTarget.checked)}
        />
      )}
      {projectIds.map((id) => {
        const [place, projectItems] = [
          places.get(id),
          previews.filter((item) => item.projectId === id && visible.has(item)),
        ];
        return (
          projectItems.length > 0 && (
            <Stack key={id} gap="xs" component="section">
              {place && (
                <div>
                  <QualifiedName info={place} />
                </div>
              )}
              {projectItems.map((item) => (
                <ConfigPreview
                  key={item.key}
                  item={item}
                  isChosen={isSelected(item)}
                  isLocked={wouldBeRejected(item)}
                  onChoose={previews.length > 1 ? (isChosen) => choose([item], isChosen) : undefined}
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
      <DeletionWarning items={chosen} />
      <NoteInput value={note} onChange={setNote} />
      <PublishActions
        projectId={strictest}
        label={previews.length > 1 ? `${verb} ${chosen.length}` : verb}
        onPublish={(emergency) => publish.mutate(emergency)}
        isPublishing={publish.isPending}
        error={
          isOutdated
            ? new Error(
                'Some configs changed after you opened this preview. It has been refreshed, so review it again.',
              )
            : publish.error
        }
        needsApproval={chosen.some(needsApproval)}
        disabledReason={
          selectable.length === 0
            ? 'None of these configs can be changed'
            : chosen.length === 0
              ? 'Select at least one config'
              : undefined
        }
        disabled={chosen.length === 0}
        buildRequest={buildChangeset}
        onRequested={onClose}
        onBack={onClose}
      >
        {changed.slice(0, maxProjects).map((id) => (
          <PublishTarget key={id} projectId={id} />
        ))}
        {changed.length > maxProjects && <span className="hint">and {changed.length - maxProjects} more projects</span>}
      </PublishActions>
    </>
  );
}
