import { useDisclosure } from '@mantine/hooks';
import type { Activity } from '../../api/activity';
import { ChangeList, toPreviewChanges } from '../../ui/change-list';
import { fullNameOf } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { TextLink, ConfigLink } from '../../ui/links';
import { MissingChanges } from '../../ui/removed-content';
import { ScheduledTime } from '../../ui/scheduled-time';
import { StatusBadge } from '../../ui/status-badge';
import { UserText, UserNote } from '../../ui/user-text';
import { ChangesetChanges } from '../audit/recorded-change';

/** A larger changeset shows only its first config until it is expanded. */
const maxListedConfigs = 3;

/** Shows the values that a change wrote, and the reason for it. */
export function ChangeSummary({ change }: { readonly change: Activity }) {
  const { title, places, items, configs, hasMore, changesetId, emergency, temporary, rotation } = change;
  const note = rotation?.isUndo ? `The rotation of the secret ${rotation.name} was undone.` : change.note;
  const [isExpanded, expansion] = useDisclosure();
  const placeLabels = new Map(places.length > 1 ? places.map((place) => [place.projectId, fullNameOf(place)]) : []);
  // A config whose values did not fit in the preview would look unchanged, so it is left out unless it is the first.
  const shownItems = items
    .filter(
      ({ changes, contentRemoved }, position) => position === 0 || !hasMore || changes.length > 0 || contentRemoved,
    )
    .slice(0, changesetId !== null && configs > maxListedConfigs ? 1 : undefined);
  const hiddenConfigCount = configs - shownItems.length;
  const remainder = hiddenConfigCount > 0 ? `and ${hiddenConfigCount} more` : 'and more changes';
  const expandLabel = hiddenConfigCount > 0 ? `Show all ${configs} configs` : 'Show all changes';
  return (
    <>
      {title !== null && (
        <div className="feed-title">
          <UserText>{title}</UserText>
        </div>
      )}
      {isExpanded && changesetId !== null ? (
        <ChangesetChanges changesetId={changesetId} placeLabels={placeLabels} />
      ) : (
        shownItems.map((item) => (
          <div key={`${item.projectId} ${item.key}`} className="feed-item">
            <span>
              <ChangedConfig item={item} />{' '}
              <span className="hint">
                <UserText>{placeLabels.get(item.projectId)}</UserText>
                {item.source && (
                  <UserText>
                    {item.operation === 'delete' ? ' unlinked' : ' linked'} from {fullNameOf(item.source)}
                  </UserText>
                )}
              </span>
            </span>
            <ChangeList configKey={item.key} changes={toPreviewChanges(item.changes)} isPlainData={item.isPlainData} />
            {item.contentRemoved && <MissingChanges reason={item.contentRemoved} />}
          </div>
        ))
      )}
      {(hasMore || items.length > shownItems.length) && (
        <div className="hint">
          {changesetId === null ? (
            remainder
          ) : (
            <button type="button" className="link" aria-expanded={isExpanded} onClick={expansion.toggle}>
              {isExpanded ? 'Show less' : expandLabel}
            </button>
          )}
        </div>
      )}
      {note !== null && note !== title && note !== emergency?.reason && <UserNote text={note} />}
      {temporary && (
        <div>
          <StatusBadge tone={temporary.isLive ? 'violet' : 'gray'}>Temporary</StatusBadge>{' '}
          {temporary.isLive ? 'Due' : 'Expired or replaced. It was due'} to expire{' '}
          <ScheduledTime time={temporary.until} timeZone={null} />
        </div>
      )}
      {emergency && (
        <div>
          <StatusBadge tone="red">Emergency</StatusBadge> <UserText>{emergency.reason}</UserText>
        </div>
      )}
    </>
  );
}

/** Links to the change request or rollout behind a change. */
export function OriginLink({
  change: {
    changeRequestId: requestId,
    isRollout,
    places: [place],
  },
}: {
  readonly change: Activity;
}) {
  if (!requestId || !place) return null;
  return isRollout ? (
    <TextLink
      className="feed-origin"
      to="/projects/$projectId/requests/$requestId/rollout"
      params={{ projectId: place.projectId, requestId }}
    >
      <Icon name="rollouts" size={14} />
      Rollout
    </TextLink>
  ) : (
    <TextLink className="feed-origin" to="/requests/$requestId" params={{ requestId }}>
      <Icon name="requests" size={14} />
      Change request
    </TextLink>
  );
}

const operationSuffixes: Readonly<Record<string, string>> = { create: ' created', delete: ' deleted' };

/** Links to the diff of this config. */
function ChangedConfig({
  item: { projectId, key, operation, version, previousVersion, contentRemoved, source },
}: {
  item: Activity['items'][number];
}) {
  const isComparable =
    !contentRemoved && operation !== 'delete' && previousVersion !== null && previousVersion !== version;
  return (
    <>
      <ConfigLink
        config={{ projectId, key }}
        search={{ tab: 'history', ...(isComparable && { from: previousVersion, to: version }) }}
        fw={600}
      />
      {!source && operationSuffixes[operation]}
    </>
  );
}
