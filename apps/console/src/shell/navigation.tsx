import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import type { NodeHealth } from '../api/node-health';
import { health } from '../api/node-health';
import { cluster } from '../api/queries';
import { waitingChangeRequestsQuery } from '../api/change-requests';
import { useSubject } from '../api/subject';
import { useDrafts } from '../document/drafts';
import { NavigationLink, TextLink } from '../ui/links';
import { UserText } from '../ui/user-text';
import { useDestinations } from './destinations';

const statusLabels: Readonly<Record<NodeHealth['status'], string>> = {
  healthy: 'ready',
  noQuorum: 'read-only',
  unready: 'not ready',
  unreachable: 'unreachable',
};

/** The number of items that need the user's attention. */
const Badge = ({ count = 0 }: { count?: number | undefined }) => count > 0 && <span className="badge">{count}</span>;

export function Navigation() {
  const { projectId } = useParams({ strict: false });
  const { data: node } = useQuery({ ...cluster(), staleTime: 60_000 });
  const { status } = useSubject(health);
  const { projectScreens, globalScreens } = useDestinations(projectId);
  const drafts = useDrafts(projectId ?? '');
  const { data: waiting = [] } = useQuery(waitingChangeRequestsQuery());
  const waitingInProject = waiting.filter(({ projectIds }) => projectIds.includes(projectId ?? ''));
  const counts: Readonly<Record<string, number>> = {
    Drafts: drafts.length,
    'Change requests': waitingInProject.length,
    'All change requests': waiting.length,
  };
  const projectLinks = (isSettingsGroup: boolean) =>
    projectScreens
      .filter(({ isSetting = false }) => isSetting === isSettingsGroup)
      .map(({ icon, label, to }) => (
        <NavigationLink key={to} icon={icon} to={to} params={{ projectId: projectId ?? '' }}>
          {label} <Badge count={counts[label]} />
        </NavigationLink>
      ));
  return (
    <nav aria-label="Main">
      <div className="entries">
        {projectId !== undefined && (
          <>
            <Group>{projectLinks(false)}</Group>
            <Group name="Settings">{projectLinks(true)}</Group>
          </>
        )}
        <Group name={projectId === undefined ? undefined : 'All projects'}>
          {globalScreens.map(({ icon, label, to }) => (
            <NavigationLink key={to} icon={icon} to={to} activeOptions={{ exact: to === '/', includeSearch: false }}>
              {label} <Badge count={counts[label]} />
            </NavigationLink>
          ))}
        </Group>
      </div>
      {node && (
        <div className="node">
          <TextLink to="/cluster" underline="always" inherit c="dimmed">
            <UserText>{node.nodeId}</UserText>
          </TextLink>{' '}
          <span data-is={status}>{statusLabels[status]}</span>
        </div>
      )}
    </nav>
  );
}

const Group = ({ name, children }: { name?: string | undefined; children: ReactNode }) => (
  <div role="group" aria-label={name}>
    {name !== undefined && <p aria-hidden="true">{name}</p>}
    {children}
  </div>
);
