import { Select, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { allMembersQuery, projectPermissionsQuery } from '../../api/queries';
import { useChange } from '../../api/use-change';
import { QueryView } from '../../ui/query-view';
import { Empty } from '../../ui/empty';
import { notifySuccess } from '../../ui/notices';
import { Screen } from '../../ui/screen';
import { Table } from '../../ui/table';
import { UserText } from '../../ui/user-text';
import { AddMember } from './add-member';
import { EnvironmentRoles } from './environment-roles';
import { GroupRoles } from './group-roles';
import { RemoveMember } from './remove-member';
import type { Role } from './roles';
import { roleChoices } from './roles';

interface MemberRole {
  readonly userId: string;
  readonly role: Role;
  /** The previous role, for undo. */
  readonly previousRole?: Role;
}

const byEmail = (a: ApiSchemas['RoleDto'], b: ApiSchemas['RoleDto']): number => a.email.localeCompare(b.email);

export function MembersScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/members' });
  const list = useQuery({ ...allMembersQuery(projectId), staleTime: 10_000 });
  const { data: access } = useQuery(projectPermissionsQuery(projectId));
  const [changed, setChanged] = useState<ApiSchemas['RoleDto']>();
  const affectedQueryKeys = [['project', projectId, 'roles']];
  const changeRole = useChange(
    ({ userId, role }: MemberRole, header) =>
      dataOf(
        api.PATCH('/v1/projects/{projectId}/roles/{userId}', {
          params: { path: { projectId, userId }, header },
          body: { role },
        }),
      ),
    {
      invalidates: affectedQueryKeys,
      onDone: (updated, { userId, previousRole }) => {
        const { email, role } = updated;
        setChanged(updated);
        notifySuccess(
          `${email} now has the ${role} role.`,
          previousRole && {
            label: `Change ${email} back to ${previousRole}`,
            run: () => changeRole.mutate({ userId, role: previousRole }),
          },
        );
      },
    },
  );
  const canEdit = access?.permissions.includes('role.change') ?? false;
  return (
    <Screen
      title="Members"
      subtitle="Control who can view and change the configs here. System administrators always have access."
    >
      {access?.group && (
        <p>
          You have the {access.role} role through the group <UserText>{access.group}</UserText>.
        </p>
      )}
      {access?.permissions.includes('role.grant') && <AddMember projectId={projectId} />}
      {changed?.projectId === projectId && list.data?.some(({ userId }) => userId === changed.userId) && (
        <EnvironmentRoles projectId={projectId} changed={changed} />
      )}
      <QueryView query={list}>
        {(items) =>
          items.length === 0 ? (
            <Empty icon="members" title="No members yet">
              Add the people who work with these configs.
            </Empty>
          ) : (
            <Table columns={['Email', 'Role']} hasActions>
              {items.toSorted(byEmail).map(({ userId, email, role, higher }) => (
                <tr key={userId}>
                  <td>
                    <UserText>{email}</UserText>
                  </td>
                  <td>
                    {canEdit ? (
                      <Select
                        aria-label={`Role of ${email}`}
                        data={roleChoices}
                        value={role}
                        allowDeselect={false}
                        w={248}
                        onChange={(next) =>
                          next && changeRole.mutate({ userId, role: next as Role, previousRole: role })
                        }
                      />
                    ) : (
                      role
                    )}
                    {higher && (
                      <Text size="sm" c="dimmed">
                        {higher.role} through group <UserText>{higher.group}</UserText>
                      </Text>
                    )}
                  </td>
                  <td className="col-narrow">
                    {access?.permissions.includes('role.revoke') && (
                      <RemoveMember projectId={projectId} member={{ userId, email, role }} />
                    )}
                  </td>
                </tr>
              ))}
            </Table>
          )
        }
      </QueryView>
      <GroupRoles projectId={projectId} />
    </Screen>
  );
}
