import { Title } from '@mantine/core';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useNavigate, useParams } from '@tanstack/react-router';
import { formatCount } from '@config-guardian/values';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { hasCode } from '../../api/problem';
import { currentUserQuery, fetchAllPages, usersQuery } from '../../api/queries';
import { teamQuery } from '../../api/teams';
import { Avatar } from '../../ui/avatar';
import { ConfirmButton } from '../../ui/confirm-button';
import { Empty } from '../../ui/empty';
import { TextLink, BackLink } from '../../ui/links';
import { QueryView } from '../../ui/query-view';
import { Screen } from '../../ui/screen';
import { Table } from '../../ui/table';
import { useChange } from '../../ui/use-change';
import { UserText } from '../../ui/user-text';
import { ProjectRoleCells } from './project-role-cells';
import { groupByProject } from './roles-by-project';
import { SearchAndAdd, useOptionSearch } from './search-and-add';
import { RemoveFromTeam } from './team-membership';

type TeamDetail = ApiSchemas['TeamDetailDto'];

export function TeamScreen() {
  const { teamId } = useParams({ from: '/teams/$teamId' });
  const query = useQuery(teamQuery(teamId));
  const { data: currentUser } = useQuery(currentUserQuery());
  if (hasCode(query.error, 'team-not-found'))
    return (
      <Empty isPage icon="teams" title="Team not found">
        <p>It may have been deleted, or you may share no project with it.</p>
        <TextLink to="/teams">All teams</TextLink>
      </Empty>
    );
  return (
    <QueryView query={query}>{(team) => <Team team={team} canManage={currentUser?.isAdmin === true} />}</QueryView>
  );
}

function Team({ team, canManage }: { team: TeamDetail; canManage: boolean }) {
  const projects = groupByProject(team.roles);
  return (
    <Screen
      title={team.name}
      isUserText
      back={<BackLink to="/teams" label="Teams" />}
      subtitle={`${formatCount(team.members.length, 'member')}, ${formatCount(projects.length, 'project')}`}
      actions={canManage && <DeleteTeam team={team} />}
    >
      <Title order={2}>Members</Title>
      {canManage && <AddTeamMember team={team} />}
      {team.members.length === 0 ? (
        <p className="hint">This team has no members yet.</p>
      ) : (
        <Table columns={['User']} hasActions={canManage}>
          {team.members.map(({ userId, email }) => (
            <tr key={userId}>
              <td>
                <span className="place-name">
                  <Avatar name={email} />
                  {canManage ? (
                    <TextLink to="/users/$userId" params={{ userId }} c="inherit">
                      <UserText>{email}</UserText>
                    </TextLink>
                  ) : (
                    <UserText>{email}</UserText>
                  )}
                </span>
              </td>
              {canManage && (
                <td className="col-narrow">
                  <RemoveFromTeam team={team} user={{ id: userId, email }} target={email} />
                </td>
              )}
            </tr>
          ))}
        </Table>
      )}
      <Title order={2} mt="md">
        Projects
      </Title>
      {projects.length === 0 ? (
        <p className="hint">This team has no roles yet. An admin adds it under Access in a project’s settings.</p>
      ) : (
        <Table columns={['Project', 'Roles']}>
          {projects.map((project) => (
            <tr key={project.baseId}>
              <ProjectRoleCells project={project} />
            </tr>
          ))}
        </Table>
      )}
    </Screen>
  );
}

async function findUser(email: string) {
  const users = await fetchAllPages((cursor) =>
    dataOf(api.GET('/v1/users', { params: { query: { q: email, limit: 200, cursor } } })),
  );
  const user = users.find((each) => each.email === email.toLowerCase());
  if (!user)
    throw new Error(`No user has the address ${email}. Check the spelling, or create the account under Users.`);
  return user;
}

function AddTeamMember({ team }: { team: TeamDetail }) {
  const search = useOptionSearch();
  const { data: users = [], error } = useInfiniteQuery(usersQuery(search.term));
  const candidates = users.filter(({ id }) => !team.members.some(({ userId }) => userId === id));
  return (
    <SearchAndAdd
      label="Add a member"
      placeholder="Email address"
      search={search}
      suggestions={candidates.map(({ email }) => email)}
      error={error}
      findMembership={async (email) => ({ team, user: await findUser(email) })}
    />
  );
}

function DeleteTeam({ team: { id: teamId, name } }: { team: TeamDetail }) {
  const navigate = useNavigate();
  const remove = useChange(
    (_input: undefined, header) => dataOf(api.DELETE('/v1/teams/{teamId}', { params: { path: { teamId }, header } })),
    { successMessage: () => `Deleted ${name}.`, onDone: () => void navigate({ to: '/teams' }) },
  );
  return (
    <ConfirmButton
      label="Delete"
      target={name}
      size="sm"
      loading={remove.isPending}
      message="Only a team that has no roles and is no project’s approver can be deleted. Its members keep their accounts. This cannot be undone."
      onConfirm={() => remove.mutate(undefined)}
    />
  );
}
