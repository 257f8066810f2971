import { api, dataOf } from '../../api/client';
import { ConfirmButton } from '../../ui/confirm-button';
import { useChange } from '../../ui/use-change';
import { UserText } from '../../ui/user-text';

export interface Membership {
  readonly team: { readonly id: string; readonly name: string };
  readonly user: { readonly id: string; readonly email: string };
}

/** Administrators can change their own teams, and with them their roles and their Home. */
const invalidates = [['teams'], ['me'], ['project'], ['projects']];
const route = '/v1/teams/{teamId}/members/{userId}';
const pathOf = ({ team, user }: Membership) => ({ teamId: team.id, userId: user.id });

export const useAddToTeam = () =>
  useChange(
    (membership: Membership, header) => dataOf(api.PUT(route, { params: { path: pathOf(membership), header } })),
    { invalidates, successMessage: (_result, { team, user }) => `${user.email} is now in ${team.name}.` },
  );

/** `target` is the name of the row that has this button: the user on a team's page, and the team on a user's page. */
export function RemoveFromTeam({ target, ...membership }: Membership & { readonly target: string }) {
  const { team, user } = membership;
  const remove = useChange(
    (_input: undefined, header) => dataOf(api.DELETE(route, { params: { path: pathOf(membership), header } })),
    { invalidates, successMessage: () => `${user.email} was removed from ${team.name}.` },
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
