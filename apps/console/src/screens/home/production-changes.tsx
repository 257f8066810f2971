import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { Activity } from '../../api/activity';
import { api, dataOf } from '../../api/client';
import { polled } from '../../api/freshness';
import { HealthBadge } from '../../ui/health-badge';
import { TextLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { QueryView } from '../../ui/query-view';
import { RelativeTime } from '../../ui/relative-time';
import { StatusBadge } from '../../ui/status-badge';
import { TargetSummary } from '../../ui/target-summary';
import { UserText } from '../../ui/user-text';
import { HomeSection } from './home-section';

export function ProductionChanges() {
  const changes = useQuery({
    queryKey: ['activity', 'home'],
    staleTime: 0,
    ...polled('slow'),
    queryFn: ({ signal }) =>
      dataOf(api.GET('/v1/activity', { params: { query: { production: true, limit: 3 } }, signal })),
  });
  return (
    <HomeSection
      title="Production changes"
      link={
        <TextLink to="/activity" search={{ production: true }} aria-label="View all production changes">
          View all
        </TextLink>
      }
    >
      <QueryView query={changes}>
        {({ items }) => (
          <ul className="home-list">
            {items.length === 0 && (
              <li className="home-meta">
                Changes appear here once you publish to an environment named like “production”.
              </li>
            )}
            {items.map((change) => (
              <ChangeRow key={change.index} change={change} />
            ))}
          </ul>
        )}
      </QueryView>
    </HomeSection>
  );
}

function ChangeRow({ change }: { change: Activity }) {
  const { at, title, note, places, items, configs, actorId, actorName, emergency, isUndone, isPartlyUndone } = change;
  const subject = configs === 1 ? (items[0]?.key ?? '') : `${configs} configs`;
  return (
    <li>
      <div className="home-line">
        <Link className="home-link" to="/activity" search={{ production: true, around: at }}>
          <UserText>{title ?? note ?? `Change to ${subject}`}</UserText>
        </Link>
        <HealthBadge health={change.health} />
        {emergency && <StatusBadge tone="red">Emergency</StatusBadge>}
        {(isUndone || isPartlyUndone) && <StatusBadge tone="gray">{isUndone ? 'Undone' : 'Partly undone'}</StatusBadge>}
      </div>
      <div className="home-meta">
        <TargetSummary targets={places} />
        <span>
          <Person {...(change.requestedBy ?? { id: actorId, name: actorName })} />, <RelativeTime time={at} />
        </span>
      </div>
    </li>
  );
}
