import { truncate } from '@config-guardian/values';
import { Button, Checkbox, Stack } from '@mantine/core';
import type { QueryKey } from '@tanstack/react-query';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import type { Shapes } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { hasCode } from '../../api/problem';
import { useChange } from '../../api/use-change';
import { shortTitle } from '../../publishing/asked';
import { PublishWays } from '../../publishing/publish-ways';
import { takeBack } from '../../publishing/take-back';
import { Audience } from '../../shell/audience';
import { isInProduction, PlaceName, usePlaces } from '../../shell/places';
import { Awaited } from '../../ui/awaited';
import { NoteInput } from '../../ui/note-input';
import { tellDone } from '../../ui/notices';
import { DeletionsAmong } from '../promotion/deletions-among';
import { isRefused, needsApproval, PromotedConfig } from '../promotion/promoted-config';
import { requestedUndo } from './requested-undo';

type Item = Shapes['DryRunItemDto'];
type Named = Pick<Item, 'projectId' | 'key'>;

/** Changes proposed by the node, each with a dry-run preview. */
export type Proposal = Shapes['ProposedChangesDto'];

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
  readonly done: (what: string) => string;
  /** Shown if there is nothing to change. */
  readonly nothing: string;
  /** Shown above the list. */
  readonly remark?: ReactNode;
  /** Whether all items start out selected. */
  readonly isAllChosen: boolean;
  readonly onClose: () => void;
}

const nameOf = ({ projectId, key }: Named): string => `${projectId} ${key}`;
const what = (items: readonly Named[]): string =>
  items.length === 1 ? String(items[0]?.key) : `${items.length} configs`;

const atOnce = 50;
/** How many projects the footer lists. */
const mostPlaces = 3;

/** Previews config changes across projects, and publishes the selected ones atomically. */
export function PublishItems({ name, propose, nothing, remark, ...props }: PublishItemsProps) {
  const answer = useQuery({
    queryKey: ['proposal', ...name],
    staleTime: 0,
    gcTime: 0,
    refetchOnWindowFocus: false,
    queryFn: propose,
  });
  return (
    <Awaited answer={answer}>
      {(proposal) =>
        proposal.items.length === 0 ? (
          <p>{nothing}</p>
        ) : (
          <Stack>
            {remark}
            {proposal.hasMore && (
              <p>Showing the first {proposal.items.length}. Publish these, then repeat for the rest.</p>
            )}
            <Choice {...props} proposal={proposal} onOutdated={() => void answer.refetch()} />
          </Stack>
        )
      }
    </Awaited>
  );
}

interface ChoiceProps extends Omit<PublishItemsProps, 'name' | 'propose' | 'nothing' | 'remark'> {
  readonly proposal: Proposal;
  readonly onOutdated: () => void;
}

function Choice({
  proposal: { items, preview: previews },
  title,
  verb,
  noun,
  done,
  isAllChosen,
  onOutdated,
  onClose,
}: ChoiceProps) {
  /** The items whose selection differs from the initial state. */
  const [turned, setTurned] = useState<ReadonlySet<string>>(new Set());
  const [note, setNote] = useState('');
  const [shown, setShown] = useState(atOnce);
  const places = usePlaces(previews.map(({ projectId }) => projectId));
  const isWanted = (item: Item): boolean => !isRefused(item) && isAllChosen !== turned.has(nameOf(item));
  const possible = previews.filter((item) => !isRefused(item));
  const chosen = possible.filter(isWanted);
  const choose = (some: readonly Item[], isChosen: boolean): void => {
    const next = new Set(turned);
    for (const item of some)
      if (isChosen === isAllChosen) next.delete(nameOf(item));
      else next.add(nameOf(item));
    setTurned(next);
  };
  const inProduction = (id: string): boolean => isInProduction(places.get(id));
  const projectIds = [...new Set(previews.map(({ projectId }) => projectId))].toSorted(
    (one, other) => Number(inProduction(other)) - Number(inProduction(one)),
  );
  const changed = projectIds.filter((id) => chosen.some(({ projectId }) => projectId === id));
  // The project whose protection applies: one that requires approval, otherwise production first.
  const strictest = chosen.find(needsApproval)?.projectId ?? changed[0] ?? projectIds[0] ?? '';
  const names = new Set(chosen.map(nameOf));
  const wanted = () => ({
    title: shortTitle(title),
    note: note || truncate(title, 500),
    items: items.filter((item) => names.has(nameOf(item))),
  });
  const changes = [...projectIds.map((id) => ['project', id]), ['activity'], ['found']];
  const publish = useChange(
    (emergency: string | undefined, header) => {
      const body = { ...wanted(), ...(emergency && { emergency }) };
      return dataOf(api.POST('/v1/changesets', { params: { header }, body }));
    },
    {
      changes,
      isQuiet: true,
      onDone: (made) => {
        onClose();
        const message = done(what(chosen));
        const undo = () =>
          takeBack('id' in made ? [made.id] : [], {
            changes,
            done: `Undid the change to ${what(chosen)}.`,
            wanted: (id) => requestedUndo(id, { title: `Undo: ${title}`, note: '' }),
          });
        tellDone(message, noun === undefined ? undefined : { label: `Undo ${noun}`, run: () => void undo() });
      },
    },
  );
  const isOutdated = hasCode(publish.error, 'version-conflict');
  useEffect(() => void (isOutdated && onOutdated()), [isOutdated]);
  const placeIn = ({ projectId }: Item): number => projectIds.indexOf(projectId);
  const first = new Set(previews.toSorted((one, other) => placeIn(one) - placeIn(other)).slice(0, shown));
  return (
    <>
      {previews.length > 1 && (
        <Checkbox
          label={`${chosen.length} of ${what(previews)}`}
          checked={chosen.length === possible.length && possible.length > 0}
          indeterminate={chosen.length > 0 && chosen.length < possible.length}
          disabled={possible.length === 0}
          onChange={({ currentTarget }) => choose(possible, currentTarget.checked)}
        />
      )}
      {projectIds.map((id) => {
        const [place, own] = [places.get(id), previews.filter((item) => item.projectId === id && first.has(item))];
        return (
          own.length > 0 && (
            <Stack key={id} gap="xs" component="section">
              {place && (
                <div>
                  <PlaceName place={place} />
                </div>
              )}
              {own.map((item) => (
                <PromotedConfig
                  key={item.key}
                  item={item}
                  isChosen={isWanted(item)}
                  isLocked={isRefused(item)}
                  onChoose={previews.length > 1 ? (isChosen) => choose([item], isChosen) : undefined}
                />
              ))}
            </Stack>
          )
        );
      })}
      {shown < previews.length && (
        <Button variant="subtle" onClick={() => setShown(shown + atOnce)}>
          Show more
        </Button>
      )}
      <DeletionsAmong items={chosen} />
      <NoteInput value={note} onChange={setNote} />
      <PublishWays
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
        hindrance={
          possible.length === 0
            ? 'None of these configs can be changed'
            : chosen.length === 0
              ? 'Select at least one config'
              : undefined
        }
        disabled={chosen.length === 0}
        wanted={wanted}
        onAsked={onClose}
        onBack={onClose}
      >
        {changed.slice(0, mostPlaces).map((id) => (
          <Audience key={id} projectId={id} />
        ))}
        {changed.length > mostPlaces && <span className="hint">and {changed.length - mostPlaces} more projects</span>}
      </PublishWays>
    </>
  );
}
