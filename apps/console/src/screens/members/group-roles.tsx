import { Button, Group, Select, Stack, Text, TextInput, Title } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { FormEvent } from 'react';
import { useState } from 'react';
import { api, dataOf } from '../../api/client';
import { login } from '../../api/login';
import { projectPermissionsQuery, projectQuery } from '../../api/queries';
import { useSubject } from '../../api/subject';
import { useChange } from '../../api/use-change';
import { ConfirmButton } from '../../ui/confirm-button';
import { ErrorAlert } from '../../ui/error-alert';
import { Table } from '../../ui/table';
import { UserText } from '../../ui/user-text';
import { EnvironmentRoles } from './environment-roles';
import { groupRolesQuery } from './group-roles-query';
import type { Role } from './roles';
import { roleChoices } from './roles';

interface GroupRole {
  readonly group: string;
  readonly role: Role;
}

/**
 * Lists the SSO groups that have a role in this project. Renders nothing if there are no such groups and the user
 * cannot add any.
 */
export function GroupRoles({ projectId }: { projectId: string }) {
  const provider = useSubject(login.provider);
  const { data, error } = useQuery(groupRolesQuery(projectId));
  const { data: access } = useQuery(projectPermissionsQuery(projectId));
  const [changed, setChanged] = useState<GroupRole>();
  const groups = data?.items ?? [];
  const canEdit = access?.permissions.includes('role.change') ?? false;
  if (groups.length === 0 && !error && (!provider || !canEdit)) return null;
  return (
    <Stack gap="sm" component="section" aria-label="Groups">
      <Title order={2}>Groups</Title>
      <Text c="dimmed" size="sm">
        Members of these {provider?.name ?? 'identity provider'} groups get the group's role here, unless their own role
        is higher.
      </Text>
      {error && <ErrorAlert error={error} />}
      {groups.length > 0 && (
        <GroupRoleTable projectId={projectId} groups={groups} canEdit={canEdit} onChanged={setChanged} />
      )}
      {canEdit && provider && <AddGroup projectId={projectId} provider={provider.name} onAdded={setChanged} />}
      {changed && groups.some(({ group }) => group === changed.group) && (
        <EnvironmentRoles projectId={projectId} changed={changed} />
      )}
    </Stack>
  );
}

interface GroupRoleTableProps {
  readonly projectId: string;
  readonly groups: readonly GroupRole[];
  readonly canEdit: boolean;
  readonly onChanged: (changed: GroupRole) => void;
}

function GroupRoleTable({ projectId, groups, canEdit, onChanged }: GroupRoleTableProps) {
  const { data: currentProject } = useQuery(projectQuery(projectId));
  const changeRole = useChange(
    ({ group, role }: GroupRole, header) =>
      dataOf(
        api.PATCH('/v1/projects/{projectId}/group-roles', {
          params: { path: { projectId }, query: { group }, header },
          body: { role },
        }),
      ),
    {
      invalidates: [['project', projectId]],
      successMessage: ({ group, role }) => `Group ${group} now has the ${role} role.`,
      onDone: (_result, changed) => onChanged(changed),
    },
  );
  const remove = useChange(
    (group: string, header) =>
      dataOf(
        api.DELETE('/v1/projects/{projectId}/group-roles', {
          params: { path: { projectId }, query: { group }, header },
        }),
      ),
    { invalidates: [['project']], successMessage: (_result, group) => `Removed group ${group}.` },
  );
  return (
    <Table columns={['Group', 'Role']} hasActions>
      {groups.map(({ group, role }) => (
        <tr key={group}>
          <td>
            <UserText>{group}</UserText>
          </td>
          <td>
            {canEdit ? (
              <Select
                aria-label={`Role of group ${group}`}
                data={roleChoices}
                value={role}
                allowDeselect={false}
                w={248}
                onChange={(next) => next && changeRole.mutate({ group, role: next as Role })}
              />
            ) : (
              role
            )}
          </td>
          <td className="col-narrow">
            {canEdit && (
              <ConfirmButton
                label="Remove"
                target={group}
                message={`Users who have the ${role} role only through this group will lose it immediately${currentProject?.parentId === null ? ', including in the environments of this project' : ''}.`}
                onConfirm={() => remove.mutate(group)}
              />
            )}
          </td>
        </tr>
      ))}
    </Table>
  );
}

interface AddGroupProps {
  readonly projectId: string;
  readonly provider: string;
  readonly onAdded: (added: GroupRole) => void;
}

function AddGroup({ projectId, provider, onAdded }: AddGroupProps) {
  const [group, setGroup] = useState('');
  const [role, setRole] = useState<Role>('viewer');
  const add = useChange(
    (body: GroupRole, header) =>
      dataOf(api.POST('/v1/projects/{projectId}/group-roles', { params: { path: { projectId }, header }, body })),
    {
      invalidates: [['project', projectId]],
      successMessage: (added) => `Group ${added.group} now has the ${added.role} role.`,
      onDone: (_result, added) => {
        setGroup('');
        onAdded(added);
      },
      showsErrorsInline: true,
    },
  );
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    // A pasted name may have invisible surrounding whitespace, and would then match no group.
    add.mutate({ group: group.trim(), role });
  };
  return (
    <form onSubmit={submit}>
      <Group align="flex-end" gap="sm">
        <TextInput
          label="Add a group"
          placeholder={`Group name in ${provider}`}
          required
          withAsterisk={false}
          autoComplete="off"
          spellCheck={false}
          className="grow"
          value={group}
          onChange={(event) => setGroup(event.currentTarget.value)}
        />
        <Select
          label="Group role"
          data={roleChoices}
          value={role}
          allowDeselect={false}
          w={260}
          onChange={(next) => next && setRole(next as Role)}
        />
        <Button type="submit" loading={add.isPending}>
          Add group
        </Button>
      </Group>
      {add.error && <ErrorAlert error={add.error} />}
    </form>
  );
}
