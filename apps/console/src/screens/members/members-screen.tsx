import { Select, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import type { Shapes } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { everyMember, permissions } from '../../api/queries';
import { useChange } from '../../api/use-change';
import { Awaited } from '../../ui/awaited';
import { Empty } from '../../ui/empty';
import { tellDone } from '../../ui/notices';
import { Screen } from '../../ui/screen';
import { Written } from '../../ui/written-text';
import { AddMember } from './add-member';
import { GroupRoles } from './group-roles';
import { RemoveMember } from './remove-member';
import type { Role } from './roles';
import { roleChoices } from './roles';

interface MemberRole {
  readonly userId: string;
  readonly role: Role;
  /** The previous role, for undo. */
  readonly before?: Role;
}

const byEmail = (one: Shapes['RoleDto'], other: Shapes['RoleDto']): number => one.email.localeCompare(other.email);

export function MembersScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/members' });
  const list = useQuery({ ...everyMember(projectId), staleTime: 10_000 });
  const { data: may } = useQuery(permissions(projectId));
  const changes = [['project', projectId, 'roles']];
  const change = useChange(
    ({ userId, role }: MemberRole, header) =>
      dataOf(
        api.PATCH('/v1/projects/{projectId}/roles/{userId}', {
          params: { path: { projectId, userId }, header },
          body: { role },
        }),
      ),
    {
      changes,
      onDone: ({ email, role }, { userId, before }) =>
        tellDone(
          `${email} now has the ${role} role.`,
          before && {
            label: `Change ${email} back to ${before}`,
            run: () => change.mutate({ userId, role: before }),
          },
        ),
    },
  );
  const mayChange = may?.permissions.includes('role.change') ?? false;
  return (
    <Screen
      title="Members"
      about="Control who can view and change the configs here. System administrators always have access."
    >
      {may?.group && (
        <p>
          You have the {may.role} role through the group <Written>{may.group}</Written>.
        </p>
      )}
      {may?.permissions.includes('role.grant') && <AddMember projectId={projectId} />}
      <Awaited answer={list}>
        {(found) =>
          found.length === 0 ? (
            <Empty icon="members" title="No members yet">
              Add the people who work with these configs.
            </Empty>
          ) : (
            <table className="rows">
              <thead>
                <tr>
                  <th>Email</th>
                  <th>Role</th>
                  <th>
                    <span className="sr-only">Actions</span>
                  </th>
                </tr>
              </thead>
              <tbody>
                {found.toSorted(byEmail).map(({ userId, email, role, higher }) => (
                  <tr key={userId}>
                    <td>
                      <Written>{email}</Written>
                    </td>
                    <td>
                      {mayChange ? (
                        <Select
                          aria-label={`Role of ${email}`}
                          data={roleChoices}
                          value={role}
                          allowDeselect={false}
                          w={248}
                          onChange={(next) => next && change.mutate({ userId, role: next as Role, before: role })}
                        />
                      ) : (
                        role
                      )}
                      {higher && (
                        <Text size="sm" c="dimmed">
                          {higher.role} through group <Written>{higher.group}</Written>
                        </Text>
                      )}
                    </td>
                    <td className="col-narrow">
                      {may?.permissions.includes('role.revoke') && (
                        <RemoveMember projectId={projectId} member={{ userId, email, role }} />
                      )}
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          )
        }
      </Awaited>
      <GroupRoles projectId={projectId} />
    </Screen>
  );
}
