import { Alert, Button, Stack } from '@mantine/core';
import { useQueries } from '@tanstack/react-query';
import { api, dataOf } from '../../api/client';
import { allMembersQuery, queryClient } from '../../api/queries';
import { retryWrite } from '../../api/retry-write';
import { useChange } from '../../api/use-change';
import { changeEach, useEnvironments } from '../../shell/use-environments';
import { ErrorAlert } from '../../ui/error-alert';
import { UserText } from '../../ui/user-text';
import { grantRole } from './grant-role';
import { groupRolesQuery } from './group-roles-query';
import type { Role } from './roles';

/** A role that was just granted or changed in a base project. */
export type ChangedRole = { readonly role: Role } & (
  | { readonly userId: string; readonly email: string }
  | { readonly group: string }
);

async function findRole(projectId: string, changed: ChangedRole): Promise<Role | null> {
  const current =
    'group' in changed
      ? (await queryClient.fetchQuery({ ...groupRolesQuery(projectId), staleTime: 0 })).items.find(
          ({ group }) => group === changed.group,
        )
      : (await queryClient.fetchQuery({ ...allMembersQuery(projectId), staleTime: 0 })).find(
          ({ userId }) => userId === changed.userId,
        );
  return current?.role ?? null;
}

async function setRole(projectId: string, changed: ChangedRole): Promise<unknown> {
  const { role } = changed;
  const current = await findRole(projectId, changed);
  if (current === role) return undefined;
  const path = { projectId };
  if ('group' in changed) {
    const { group } = changed;
    return retryWrite((header) =>
      current
        ? dataOf(
            api.PATCH('/v1/projects/{projectId}/group-roles', {
              params: { path, query: { group }, header },
              body: { role },
            }),
          )
        : dataOf(api.POST('/v1/projects/{projectId}/group-roles', { params: { path, header }, body: { group, role } })),
    );
  }
  const { userId, email } = changed;
  if (!current) return grantRole(projectId, { email, role });
  return retryWrite((header) =>
    dataOf(
      api.PATCH('/v1/projects/{projectId}/roles/{userId}', {
        params: { path: { projectId, userId }, header },
        body: { role },
      }),
    ),
  );
}

/** Names the environments in which the user or group has another role, and offers to change those too. */
export function EnvironmentRoles({ projectId, changed }: { projectId: string; changed: ChangedRole }) {
  const environments = useEnvironments(projectId);
  const name = 'group' in changed ? `Group ${changed.group}` : changed.email;
  const roles = useQueries({
    queries: environments.map(({ id }) => ({
      queryKey: ['project', id, 'roles', 'of', changed],
      staleTime: 0,
      retry: false,
      queryFn: () => findRole(id, changed),
    })),
  });
  const apply = useChange(
    () =>
      changeEach(environments, async ({ id }) => {
        await setRole(id, changed);
        await queryClient.invalidateQueries({ queryKey: ['project', id, 'roles'] });
      }),
    {
      invalidates: [],
      successMessage: () => `${name} now has the ${changed.role} role in all environments.`,
      showsErrorsInline: true,
    },
  );
  const lines = environments.flatMap(({ name: environment }, position) => {
    const { data: role, isError } = roles[position] ?? {};
    if (isError) return `Any role in ${environment} is unchanged. You cannot see its members.`;
    if (role === undefined || role === changed.role) return [];
    return role ? `${name} is still ${role} of ${environment}.` : `${name} was not added to ${environment}.`;
  });
  if (lines.length === 0) return null;
  return (
    <Alert color="yellow" title="Each environment has its own roles">
      <Stack gap="xs" align="flex-start">
        {lines.map((line) => (
          <UserText key={line}>{line}</UserText>
        ))}
        <Button variant="default" loading={apply.isPending} onClick={() => apply.mutate(undefined)}>
          Make {changed.role} in all environments
        </Button>
        {apply.error && <ErrorAlert error={apply.error} />}
      </Stack>
    </Alert>
  );
}
