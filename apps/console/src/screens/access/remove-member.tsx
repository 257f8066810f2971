import { useMutation } from '@tanstack/react-query';
import { queryClient } from '../../api/queries';
import { ConfirmButton } from '../../ui/confirm-button';
import { EnvironmentBadge } from '../../ui/environment';
import { UserText } from '../../ui/user-text';
import { applyChanges, describeUnmanaged, listEnvironments, reportOutcome, revertChanges } from './roles';
import type { Access, MemberRoles } from './use-access';

/** Removes a member from a project and its environments. Lists the roles that they will lose, and offers an undo. */
export function RemoveMember({ member, access }: { member: MemberRoles; access: Access }) {
  const { accessible, inaccessible, managed, unmanaged } = access;
  const refresh = useMutation({
    mutationFn: () =>
      Promise.all(accessible.map(({ id }) => queryClient.invalidateQueries({ queryKey: ['project', id, 'roles'] }))),
  });
  // Revoking a role in the base project also revokes the roles in all its environments, in one write.
  const base = managed.find(({ id, parentId }) => parentId === null && member.roles.has(id));
  const changes = (base ? accessible : managed)
    .map((project) => ({ project, from: member.roles.get(project.id)?.role, to: undefined }))
    .filter(({ from }) => from);
  const hidden = base ? inaccessible : [];
  const untouched = base
    ? []
    : unmanaged.filter((project) => member.roles.has(project.id) || inaccessible.includes(project));
  const remove = async (): Promise<void> => {
    const outcome = await applyChanges(
      member,
      changes.filter(({ project }) => !base || project === base),
    );
    const applied = outcome.failed.length === 0 ? changes : outcome.applied;
    const undo = (): void => void revertChanges(member, applied, describeUnmanaged(hidden));
    reportOutcome(member, { ...outcome, applied }, { caveats: describeUnmanaged(untouched), undo });
  };
  const message = (
    <>
      <UserText>{member.name}</UserText> will lose
      <ul className="changes">
        {changes.map(({ project, from }) => (
          <li key={project.id}>
            the {from} role in{' '}
            {project.parentId === null ? <UserText>{project.name}</UserText> : <EnvironmentBadge project={project} />}
          </li>
        ))}
        {hidden.length > 0 && (
          <li>
            any role in <UserText>{listEnvironments(hidden)}</UserText>, whose members you cannot see
          </li>
        )}
      </ul>
      {member.kind === 'group'
        ? 'Users who have a role only through this group lose it immediately.'
        : access.members.some(({ kind }) => kind === 'group') && 'Any role that they have through a group stays.'}
    </>
  );
  return (
    <ConfirmButton
      label="Remove"
      target={member.name}
      message={message}
      onOpenChange={(isOpen) => isOpen && refresh.mutate()}
      isReady={refresh.isSuccess}
      onConfirm={() => void remove()}
    />
  );
}
