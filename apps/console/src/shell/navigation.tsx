import { useQuery } from '@tanstack/react-query';
import { useMatches, useParams } from '@tanstack/react-router';
import { useState } from 'react';
import { health, type NodeHealth } from '../api/node-health';
import { cluster, currentUserQuery } from '../api/queries';
import { waitingChangeRequestsQuery } from '../api/change-requests';
import { useSubject } from '../api/subject';
import { useAllDrafts } from '../editing/document/drafts';
import logoUrl from '../ui/icon.svg';
import { NavigationLink, TextLink } from '../ui/links';
import { UserText } from '../ui/user-text';
import { useCurrentDestination } from './destinations';
import { useProjectFamily } from '../ui/project-family';

const statusLabels: Readonly<Record<NodeHealth['status'], string>> = {
  healthy: 'ready',
  noQuorum: 'read-only',
  unready: 'not ready',
  unreachable: 'unreachable',
};

/** The number of items that need the user's attention. */
const Badge = ({ count = 0 }: { count?: number | undefined }) => count > 0 && <span className="badge">{count}</span>;

/** Schemas are shared by all projects, so their screens keep the entries of the project that the user came from. */
function useNavigationProjectId(): string | undefined {
  const { projectId } = useParams({ strict: false });
  const isInSchemas = useMatches({ select: (matches) => matches.some(({ fullPath }) => fullPath.includes('schema')) });
  const [lastId, setLastId] = useState(projectId);
  if (!isInSchemas && lastId !== projectId) setLastId(projectId);
  return lastId;
}

export function Navigation() {
  const projectId = useNavigationProjectId();
  const { data: node } = useQuery({ ...cluster(), staleTime: 60_000 });
  const { data: waiting = [] } = useQuery(waitingChangeRequestsQuery());
  const { status } = useSubject(health);
  const family = useProjectFamily(projectId);
  // The list includes the change requests of the base project and all its environments.
  const waitingHere = waiting.filter(
    ({ projectIds }) => !projectId || family?.accessible.some(({ id }) => projectIds.includes(id)),
  ).length;
  const entries = { waiting: waitingHere, isInSettings: useCurrentDestination()?.scope !== undefined };
  return (
    <nav aria-label="Main">
      <div className="brand">
        <img src={logoUrl} width={22} height={22} alt="" />
        Config Guardian
      </div>
      <div className="entries">
        <NavigationLink icon="home" to="/" activeOptions={{ exact: true, includeSearch: false }}>
          Home <Badge count={waiting.length - waitingHere} />
        </NavigationLink>
        {projectId === undefined ? (
          <GlobalEntries {...entries} />
        ) : (
          <ProjectEntries {...entries} projectId={projectId} />
        )}
      </div>
      {node && (
        <div className="node" data-is={status}>
          <TextLink to="/cluster" inherit c="dimmed">
            <UserText>{node.nodeId}</UserText>
          </TextLink>{' '}
          <span>{statusLabels[status]}</span>
        </div>
      )}
    </nav>
  );
}

interface EntriesProps {
  /** The number of change requests that wait for the user. */
  readonly waiting: number;
  readonly isInSettings: boolean;
}

function GlobalEntries({ waiting, isInSettings }: EntriesProps) {
  const { data: currentUser } = useQuery(currentUserQuery());
  const drafts = useAllDrafts();
  return (
    <>
      {drafts.length > 0 && (
        <NavigationLink icon="changes" to="/drafts">
          Drafts <Badge count={drafts.length} />
        </NavigationLink>
      )}
      <NavigationLink icon="requests" to="/requests">
        Change requests <Badge count={waiting} />
      </NavigationLink>
      <NavigationLink icon="activity" to="/activity">
        Activity
      </NavigationLink>
      <NavigationLink icon="schemas" to="/schemas">
        Schemas
      </NavigationLink>
      {currentUser && (
        <NavigationLink
          icon="settings"
          to={currentUser.isAdmin ? '/users' : '/account'}
          aria-current={isInSettings || undefined}
        >
          Settings
        </NavigationLink>
      )}
    </>
  );
}

function ProjectEntries({ projectId, waiting, isInSettings }: EntriesProps & { readonly projectId: string }) {
  const family = useProjectFamily(projectId);
  const drafts = useAllDrafts();
  const params = { projectId };
  return (
    <>
      <p className="entry-group clipped">{family ? <UserText>{family.name}</UserText> : 'Project'}</p>
      <NavigationLink icon="configs" to="/projects/$projectId/configs" params={params}>
        Configs
      </NavigationLink>
      {drafts.length > 0 && (
        <NavigationLink icon="changes" to="/projects/$projectId/changes" params={params}>
          Drafts <Badge count={drafts.length} />
        </NavigationLink>
      )}
      <NavigationLink icon="requests" to="/projects/$projectId/requests" params={params}>
        Change requests <Badge count={waiting} />
      </NavigationLink>
      <NavigationLink icon="activity" to="/projects/$projectId/activity" params={params}>
        Activity
      </NavigationLink>
      <NavigationLink icon="secret" to="/projects/$projectId/secrets" params={params}>
        Secrets
      </NavigationLink>
      <NavigationLink
        icon="schemas"
        to="/schemas"
        search={{ project: family?.current.parentId ?? projectId }}
        activeOptions={{ includeSearch: false }}
      >
        Schemas
      </NavigationLink>
      <NavigationLink
        icon="settings"
        to="/projects/$projectId/settings"
        params={params}
        aria-current={isInSettings || undefined}
      >
        Settings
      </NavigationLink>
    </>
  );
}
