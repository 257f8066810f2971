import { Button, Checkbox, Group, Select, Stack, Text, TextInput } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { FormEvent } from 'react';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { hasCode } from '../../api/problem';
import { environmentsQuery, currentUserQuery, projectQuery } from '../../api/queries';
import { useChange } from '../../api/use-change';
import { TextLink } from '../../ui/links';
import { ErrorAlert } from '../../ui/error-alert';
import { UserText } from '../../ui/user-text';
import { grantRole } from './grant-role';
import type { Role } from './roles';
import { roleChoices } from './roles';

type NewMember = ApiSchemas['GrantRoleDto'];

export function AddMember({ projectId }: { projectId: string }) {
  const [email, setEmail] = useState('');
  const [role, setRole] = useState<Role>('viewer');
  const { data: currentProject } = useQuery(projectQuery(projectId));
  const { data: allEnvironments = [] } = useQuery({
    ...environmentsQuery(projectId),
    enabled: currentProject?.parentId === null,
  });
  const { data: currentUser } = useQuery(currentUserQuery());
  const manageableEnvironments = allEnvironments.filter(
    ({ id }) =>
      currentUser?.isAdmin ||
      currentUser?.roles.some((membership) => membership.projectId === id && membership.role === 'admin'),
  );
  /** The environments in which to also grant the role. None is selected by default. */
  const [environmentIds, setEnvironmentIds] = useState<string[]>([]);
  const add = useChange(
    async (member: NewMember) => {
      // Keep an existing role, because a user may deliberately have less access in production.
      for (const id of environmentIds)
        await grantRole(id, member).catch((error: unknown) => !hasCode(error, 'role-exists') && Promise.reject(error));
      return grantRole(projectId, member);
    },
    {
      invalidates: [
        ['project', projectId, 'roles'],
        ...manageableEnvironments.map(({ id }) => ['project', id, 'roles']),
      ],
      successMessage: ({ email: added }) => `Added ${added} as a member.`,
      onDone: () => {
        setEmail('');
        setEnvironmentIds([]);
      },
      showsErrorsInline: true,
    },
  );
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    add.mutate({ email, role });
  };
  return (
    <form onSubmit={submit}>
      <Group align="flex-end" gap="sm">
        <TextInput
          label="Add a member"
          type="email"
          placeholder="Email address"
          required
          withAsterisk={false}
          className="grow"
          value={email}
          onChange={(event) => setEmail(event.currentTarget.value)}
        />
        <Select
          label="Role"
          data={roleChoices}
          value={role}
          allowDeselect={false}
          w={260}
          onChange={(next) => next && setRole(next as Role)}
        />
        <Button type="submit" loading={add.isPending}>
          Add
        </Button>
      </Group>
      {manageableEnvironments.length > 0 && (
        <Checkbox.Group
          mt="xs"
          label="Also add to"
          description="Each environment has its own members"
          value={environmentIds}
          onChange={setEnvironmentIds}
        >
          <Group gap="md" mt={6} className="choices">
            {manageableEnvironments.map(({ id, environment }) => (
              <Checkbox key={id} value={id} label={<UserText>{environment}</UserText>} />
            ))}
          </Group>
        </Checkbox.Group>
      )}
      {add.error && (
        <Stack gap="xs" mt="sm">
          <ErrorAlert error={add.error} />
          {hasCode(add.error, 'user-not-found') && (
            <Text>
              {currentUser?.isAdmin ? (
                <>
                  Create the user under{' '}
                  <TextLink to="/users" underline="always">
                    Users
                  </TextLink>{' '}
                  first.
                </>
              ) : (
                'Ask a system administrator to create the user.'
              )}
            </Text>
          )}
        </Stack>
      )}
    </form>
  );
}
