import { Title } from '@mantine/core';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import type { ApiSchemas } from '../../api/client';
import { login } from '../../api/login';
import { hasCode } from '../../api/problem';
import { currentUserQuery } from '../../api/queries';
import { useSubject } from '../../api/subject';
import { findTeam, type Team, teamsQuery, userAccessQuery, userQuery } from '../../api/teams';
import { Empty } from '../../ui/empty';
import { TextLink, BackLink } from '../../ui/links';
import { QueryView } from '../../ui/query-view';
import { Screen } from '../../ui/screen';
import { Table } from '../../ui/table';
import { UserText } from '../../ui/user-text';
import { TokenTable } from '../account/tokens';
import { ProjectRoleCells } from '../teams/project-role-cells';
import { type Grant, groupByProject } from '../teams/roles-by-project';
import { SearchAndAdd, useOptionSearch } from '../teams/search-and-add';
import { RemoveFromTeam } from '../teams/team-membership';

type User = ApiSchemas['UserDto'];
type TeamWithRoles = Team & { readonly roles: readonly Grant[] };

/** A user's teams, roles and API tokens. Only system administrators can open the page of another user. */
export function UserScreen() {
  const { userId } = useParams({ from: '/users/$userId' });
  const query = useQuery(userQuery(userId));
  if (hasCode(query.error, 'user-not-found', 'forbidden'))
    return (
      <Empty isPage icon="members" title="User not found">
        <p>The user may have been deleted. Only system administrators can view other users.</p>
        <TextLink to="/users">All users</TextLink>
      </Empty>
    );
  return <QueryView query={query}>{(user) => <UserAccess user={user} />}</QueryView>;
}

function UserAccess({ user }: { user: User }) {
  const { data: currentUser } = useQuery(currentUserQuery());
  const canManage = currentUser?.isAdmin === true;
  const facts = [
    user.name,
    user.isAdmin && 'System administrator, with access to every project',
    user.suspendedAt && 'Suspended',
  ];
  return (
    <Screen
      title={user.email}
      isUserText
      back={canManage && <BackLink to="/users" label="Users" />}
      subtitle={<UserText>{facts.filter(Boolean).join(' · ')}</UserText>}
    >
      <QueryView query={useQuery(userAccessQuery(user.id))}>
        {({ teams, directRoles }) => (
          <>
            <Title order={2}>Teams</Title>
            {canManage && <AddToTeam user={user} currentTeams={teams} />}
            <TeamTable user={user} teams={teams} canManage={canManage} />
            <Title order={2} mt="md">
              Roles
            </Title>
            <RoleTable teams={teams} directRoles={directRoles} />
          </>
        )}
      </QueryView>
      <Title order={2} mt="md">
        API tokens
      </Title>
      <TokenTable userId={user.id} owner={user.id === currentUser?.id ? 'you' : 'user'} />
    </Screen>
  );
}

const TeamLink = ({ team }: { team: Team }) => (
  <TextLink to="/teams/$teamId" params={{ teamId: team.id }}>
    <UserText>{team.name}</UserText>
  </TextLink>
);

function TeamTable({ user, teams, canManage }: { user: User; teams: readonly Team[]; canManage: boolean }) {
  if (teams.length === 0) return <p className="hint">This user is in no team.</p>;
  return (
    <Table columns={['Team']} hasActions={canManage}>
      {teams.map((team) => (
        <tr key={team.id}>
          <td>
            <TeamLink team={team} />
          </td>
          {canManage && (
            <td className="col-narrow">
              <RemoveFromTeam team={team} user={user} target={`from ${team.name}`} />
            </td>
          )}
        </tr>
      ))}
    </Table>
  );
}

function AddToTeam({ user, currentTeams }: { user: User; currentTeams: readonly Team[] }) {
  const search = useOptionSearch();
  const { data: teams = [], error } = useInfiniteQuery(teamsQuery(search.term));
  const candidates = teams.filter(({ id }) => !currentTeams.some((team) => team.id === id));
  return (
    <SearchAndAdd
      label="Add to a team"
      placeholder="Team name"
      search={search}
      suggestions={candidates.map(({ name }) => name)}
      error={error}
      findMembership={async (name) => ({ team: await findTeam(name), user })}
    />
  );
}

function RoleTable({ teams, directRoles }: { teams: readonly TeamWithRoles[]; directRoles: readonly Grant[] }) {
  const hasSso = useSubject(login.provider) !== undefined;
  const rows = [
    ...groupByProject(directRoles).map((project) => ({ project, team: undefined })),
    ...teams.flatMap((team) => groupByProject(team.roles).map((project) => ({ project, team }))),
  ].sort((a, b) => a.project.name.localeCompare(b.project.name, 'en', { numeric: true }));
  return (
    <>
      {rows.length === 0 ? (
        <p className="hint">This user has no role, directly or through a team.</p>
      ) : (
        <Table columns={['Project', 'Roles', 'Granted']}>
          {rows.map(({ project, team }) => (
            <tr key={`${project.baseId} ${team?.id}`}>
              <ProjectRoleCells project={project} />
              <td data-label="Granted">
                {team ? (
                  <>
                    through <UserText>{team.name}</UserText>
                  </>
                ) : (
                  'directly'
                )}
              </td>
            </tr>
          ))}
        </Table>
      )}
      {hasSso && (
        <p className="hint">Roles through SSO groups are not listed here, but under Access in each project.</p>
      )}
    </>
  );
}
