import './access.css';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { useState } from 'react';
import { projectPermissionsQuery } from '../../api/queries';
import { type ProjectFamily, useCompleteFamily } from '../../ui/project-family';
import { Empty } from '../../ui/empty';
import { EnvironmentBadge } from '../../ui/environment';
import { Filter } from '../../ui/filter';
import { QueryView } from '../../ui/query-view';
import { Screen } from '../../ui/screen';
import { Table } from '../../ui/table';
import { UserText } from '../../ui/user-text';
import { AddMember } from './add-member';
import { MemberRow } from './member-row';
import { listEnvironments } from './roles';
import { type Access, useAccess } from './use-access';

const maxRowsWithoutFilter = 10;

export function AccessScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/members' });
  const { data: own } = useQuery(projectPermissionsQuery(projectId));
  return (
    <Screen
      title="Access"
      subtitle="Who can view and change each environment. System administrators always have access."
    >
      {own?.group && (
        <p>
          You have the {own.role} role through the group <UserText>{own.group}</UserText>.
        </p>
      )}
      {own?.team && (
        <p>
          You have the {own.role} role through the team <UserText>{own.team.name}</UserText>.
        </p>
      )}
      <QueryView query={useCompleteFamily(projectId)}>{(family) => <FamilyAccess family={family} />}</QueryView>
    </Screen>
  );
}

export const FamilyAccess = ({ family }: { family: ProjectFamily }) => (
  <QueryView query={useAccess(family)}>
    {(access) => (
      <>
        {access.managed.length > 0 && <AddMember key={access.current.id} access={access} />}
        <MemberTable access={access} />
        {access.members.some(({ kind }) => kind !== 'user') && (
          <p className="hint">Users also have the roles of their teams and groups, and the highest one applies.</p>
        )}
        {family.inaccessible.length > 0 && (
          <p className="hint">
            You have no role in <UserText>{listEnvironments(family.inaccessible)}</UserText>, so the members there are
            not shown.
          </p>
        )}
      </>
    )}
  </QueryView>
);

function MemberTable({ access }: { access: Access }) {
  const { members, accessible, hasEnvironments } = access;
  const [filter, setFilter] = useState('');
  if (members.length === 0)
    return (
      <Empty icon="members" title="No members yet">
        Add the people or teams who work with these configs.
      </Empty>
    );
  const matches = members.filter(({ name }) => name.toLowerCase().includes(filter.trim().toLowerCase()));
  const headings = accessible.map((project) =>
    hasEnvironments ? <EnvironmentBadge key={project.id} project={project} /> : 'Role',
  );
  return (
    <>
      {(members.length > maxRowsWithoutFilter || filter) && (
        <Filter
          label="Filter members"
          placeholder="Filter people, teams and groups"
          value={filter}
          onChange={setFilter}
        />
      )}
      {matches.length === 0 ? (
        <Empty icon="members" title="No matching members" />
      ) : (
        <section className="wide access" aria-label="Members" tabIndex={0}>
          <Table columns={['Member', ...headings]} hasActions>
            {matches.map((member) => (
              <MemberRow key={`${member.kind} ${member.name}`} member={member} access={access} />
            ))}
          </Table>
        </section>
      )}
    </>
  );
}
