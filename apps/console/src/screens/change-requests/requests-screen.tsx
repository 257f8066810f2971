import { formatApprovals } from '@config-guardian/values';
import { Skeleton, Title } from '@mantine/core';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { Link, useParams, useSearch } from '@tanstack/react-router';
import { rewordForConsole } from '../../editing/publishing/stages/rollout-text';
import {
  activeChangeRequestsQuery,
  type ChangeRequest,
  changeRequestsQuery,
  type ChangeRequestState,
  waitingChangeRequestsQuery,
} from '../../api/change-requests';
import { type ProjectFamily, useProjectFamily } from '../../ui/project-family';
import { Empty } from '../../ui/empty';
import { Icon } from '../../ui/icons';
import { ButtonLink, TextLink } from '../../ui/links';
import { PagedView } from '../../ui/load-more';
import { QueryError } from '../../ui/query-view';
import { Screen } from '../../ui/screen';
import { type RequestsSearch, stateNames } from './requests-search';
import { ClampedText } from '../../ui/clamped-text';
import { ScheduledTime } from '../../ui/scheduled-time';
import { RequestStatus } from '../../ui/status-badge';
import { UserText } from '../../ui/user-text';
import { RequestByline } from './request-byline';
import { blockingReasonOf, isAwaitingPublication, isOnlyWaiting } from './request-problem';
import { RequestProjects } from '../../editing/publishing/request-project';
import './requests.css';

const filters = [undefined, ...(Object.keys(stateNames) as ChangeRequestState[])];

/** Lists the change requests of a project and its environments, or of all projects that the user can access. */
export function RequestsScreen() {
  const { projectId } = useParams({ strict: false });
  const { state }: RequestsSearch = useSearch({ strict: false });
  const family = useProjectFamily(projectId);
  return (
    <Screen
      title={projectId === undefined ? 'All change requests' : 'Change requests'}
      subtitle="Changes that need approval, are scheduled or expire, across environments."
      actions={
        <ButtonLink
          to={projectId === undefined ? '/requests/rollouts' : '/projects/$projectId/requests/rollouts'}
          params={{ projectId: projectId ?? '' }}
          variant="default"
          leftSection={<Icon name="rollouts" size={16} />}
        >
          Rollouts
        </ButtonLink>
      }
    >
      <nav className="request-filters" aria-label="Status">
        {filters.map((filter) => (
          <Link
            key={filter ?? 'all'}
            to="."
            search={filter ? { state: filter } : {}}
            activeOptions={{ exact: true }}
            replace
          >
            {filter ? stateNames[filter] : 'All'}
          </Link>
        ))}
      </nav>
      {projectId === undefined || family ? (
        <RequestSections key={`${projectId} ${state}`} family={family} state={state} />
      ) : (
        <Skeleton h={240} />
      )}
    </Screen>
  );
}

interface RequestSectionsProps {
  readonly family: ProjectFamily | undefined;
  readonly state: ChangeRequestState | undefined;
}

function RequestSections({ family, state }: RequestSectionsProps) {
  const projectId = family && (family.current.parentId ?? family.current.id);
  const familyIds = family?.accessible.map(({ id }) => id);
  const list = useInfiniteQuery(changeRequestsQuery({ projectId, state }));
  // Loaded separately, because these may be older than many pages of closed change requests.
  const waiting = useQuery(waitingChangeRequestsQuery());
  const active = useQuery(activeChangeRequestsQuery(projectId, undefined, { withEnvironments: true }));
  const isInScope = (id: string): boolean => familyIds === undefined || familyIds.includes(id);
  const actionable = waiting.data?.filter(({ projectIds }) => projectIds.some(isInScope)) ?? [];
  const sections = state === undefined ? toSections(actionable, active.data ?? []) : [];
  const listedIds = new Set(sections.flatMap(({ requests }) => requests.map(({ id }) => id)));
  const failedQuery = [waiting, active].find(({ error }) => error);
  // Rows must not move to another section while the user aims at them.
  if (waiting.isPending || active.isPending) return <Skeleton h={240} role="status" aria-label="Loading" />;
  return (
    <>
      {failedQuery && !list.error && <QueryError title="This list is not up to date" query={failedQuery} />}
      {sections.map(({ title, requests }) => (
        <RequestSection key={title} title={title} familyIds={familyIds} requests={requests} />
      ))}
      <PagedView query={list} height={240}>
        {(items) => {
          const others = items.filter(({ id }) => !listedIds.has(id));
          const title = sections.length > 0 ? 'Other change requests' : undefined;
          if (others.length > 0) return <RequestSection title={title} familyIds={familyIds} requests={others} />;
          return (
            sections.length === 0 && (
              <Empty icon="requests" title={state ? 'No matching change requests' : 'No change requests yet'}>
                {!state && 'When you publish a config, you can schedule the change or request approval instead.'}
              </Empty>
            )
          );
        }}
      </PagedView>
    </>
  );
}

const isInProgress = ({ state }: ChangeRequest): boolean => state === 'open' || state === 'approved';

function toSections(actionable: readonly ChangeRequest[], active: readonly ChangeRequest[]) {
  const otherActive = active.filter(({ id }) => !actionable.some((request) => request.id === id));
  return [
    { title: 'Needs your attention', requests: actionable },
    { title: 'Running temporary changes', requests: otherActive.filter(({ isLive }) => isLive) },
    { title: 'In progress', requests: otherActive.filter(isInProgress) },
  ].filter(({ requests }) => requests.length > 0);
}

interface RequestSectionProps {
  readonly title: string | undefined;
  /** The listed project and its environments. Undefined in the list for all projects. */
  readonly familyIds: readonly string[] | undefined;
  readonly requests: readonly ChangeRequest[];
}

const RequestSection = ({ title, familyIds, requests }: RequestSectionProps) => (
  <section className="request-section">
    {title && <Title order={2}>{title}</Title>}
    <ul className="request-list">
      {requests.map((request) => (
        <Row key={request.id} request={request} projectId={request.projectIds.find((id) => familyIds?.includes(id))} />
      ))}
    </ul>
  </section>
);

function Row({ request, projectId }: { readonly request: ChangeRequest; readonly projectId: string | undefined }) {
  const { id: requestId, title, state, projectIds, commentCount } = request;
  const blockingReason = isOnlyWaiting(request) ? null : blockingReasonOf(request);
  const haltReason = request.rollout?.reason;
  const reason = request.emergency ?? blockingReason ?? (haltReason && rewordForConsole(haltReason));
  return (
    <li>
      <RequestStatus request={request} />
      <div className="request-summary">
        <TextLink
          to={projectId === undefined ? '/requests/$requestId' : '/projects/$projectId/requests/$requestId'}
          params={{ requestId, projectId: projectId ?? '' }}
        >
          <UserText>{title}</UserText>
        </TextLink>
        <p className="hint">
          <RequestByline request={request} />
          <NextStep request={request} />
        </p>
        {reason && (
          <p className="request-reason">
            <ClampedText text={reason} />
          </p>
        )}
      </div>
      <div className="request-marks">
        {commentCount !== undefined && (
          <span>
            <Icon name="comment" size={14} /> <span className="sr-only">Comments: </span>
            {commentCount}
          </span>
        )}
        {state === 'open' && !request.isPastExpiry && (
          <span>
            <Icon name="check" size={14} /> <span className="sr-only">Approvals: </span>
            {formatApprovals(request)}
          </span>
        )}
        <RequestProjects projectIds={projectIds} />
      </div>
    </li>
  );
}

function NextStep({ request }: { readonly request: ChangeRequest }) {
  const { state, isLive, publishAt, until, rollout } = request;
  if (rollout) return null;
  if (isLive && state === 'published' && until !== null)
    return (
      <>
        {' '}
        · expires at <ScheduledTime time={until} timeZone={null} />
      </>
    );
  if (isInProgress(request) && publishAt !== null)
    return (
      <>
        {' '}
        · scheduled for <ScheduledTime time={publishAt} timeZone={null} />
      </>
    );
  return isAwaitingPublication(request) && ' · not live yet';
}
