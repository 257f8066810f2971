import { useAction } from '../../api/actions';
import { api, dataOf } from '../../api/client';
import { queryClient } from '../../api/queries';
import { teamQuery } from '../../api/teams';
import { ConfirmButton } from '../../ui/confirm-button';
import { notifyError } from '../../ui/notices';
import { Table } from '../../ui/table';
import { useChange } from '../../ui/use-change';
import { useConfirmDialog } from '../../ui/use-confirm-dialog';
import { UserText } from '../../ui/user-text';
import { ProjectRoleCells } from './project-role-cells';
import { type Grant, groupByProject } from './roles-by-project';

export interface Membership {
  readonly team: { readonly id: string; readonly name: string };
  readonly user: { readonly id: string; readonly email: string };
}

const route = '/v1/teams/{teamId}/members/{userId}';
const pathOf = ({ team, user }: Membership) => ({ teamId: team.id, userId: user.id });

const GainedRoles = ({ team, user, roles }: Membership & { readonly roles: readonly Grant[] }) => (
  <>
    <UserText>{user.email}</UserText> gets the roles of <UserText>{team.name}</UserText>:
    <Table columns={['Project', 'Roles']}>
      {groupByProject(roles).map((project) => (
        <tr key={project.baseId}>
          <ProjectRoleCells project={project} />
        </tr>
      ))}
    </Table>
  </>
);

/** Adds a user to a team. If the team has roles, they are first listed for confirmation. */
export function useAddToTeam() {
  const { ask, dialog } = useConfirmDialog();
  const add = useChange(
    (membership: Membership, header) => dataOf(api.PUT(route, { params: { path: pathOf(membership), header } })),
    { successMessage: (_result, { team, user }) => `${user.email} is now in ${team.name}.` },
  );
  const start = useAction({
    mutationFn: async ({ onSuccess, ...membership }: Membership & { readonly onSuccess: () => void }) => {
      const { roles } = await queryClient.fetchQuery({ ...teamQuery(membership.team.id), staleTime: 0 });
      const onConfirm = (): void => add.mutate(membership, { onSuccess });
      if (roles.length === 0) onConfirm();
      else ask({ label: 'Add to team', message: <GainedRoles {...membership} roles={roles} />, onConfirm });
    },
    onError: (error) => notifyError(error),
  });
  return { start: start.mutate, isPending: start.isPending || add.isPending, dialog };
}

/** `target` is the name of the row that has this button: the user on a team's page, and the team on a user's page. */
export function RemoveFromTeam({ target, ...membership }: Membership & { readonly target: string }) {
  const { team, user } = membership;
  const remove = useChange(
    (_input: undefined, header) => dataOf(api.DELETE(route, { params: { path: pathOf(membership), header } })),
    { successMessage: () => `${user.email} was removed from ${team.name}.` },
  );
  return (
    <ConfirmButton
      label="Remove"
      target={target}
      loading={remove.isPending}
      message={
        <>
          <UserText>{user.email}</UserText> immediately loses the roles of <UserText>{team.name}</UserText>. Approvals
          that depended on the team no longer count for unpublished changes.
        </>
      }
      onConfirm={() => remove.mutate(undefined)}
    />
  );
}
