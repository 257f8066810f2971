import { useQueries } from '@tanstack/react-query';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { allMembersQuery, queryClient } from '../../api/queries';
import { useChange } from '../../api/use-change';
import type { Project } from '../../shell/project-family';
import { useProjectFamily } from '../../shell/project-family';
import { ConfirmButton } from '../../ui/confirm-button';
import { EnvironmentBadge } from '../../ui/environment';
import { notifySuccess, notifyError } from '../../ui/notices';
import { ErrorAlert } from '../../ui/error-alert';
import { UserText } from '../../ui/user-text';
import { grantRole } from './grant-role';

type Member = Pick<ApiSchemas['RoleDto'], 'userId' | 'email' | 'role'>;

interface RemoveMemberProps {
  readonly projectId: string;
  readonly member: Member;
}

interface LostRole {
  readonly project: Project;
  readonly role: Member['role'];
}

/** Removes a member from a project and its environments. Lists the roles that they will lose, and offers an undo. */
export function RemoveMember({ projectId, member: { userId, email } }: RemoveMemberProps) {
  const [isConfirming, setIsConfirming] = useState(false);
  const { lostRoles, inaccessibleEnvironments, error, isLoaded } = useLostRoles(projectId, userId, isConfirming);
  const roleQueryKeys = (roles: readonly LostRole[]) => roles.map(({ project }) => ['project', project.id, 'roles']);
  const restoreRoles = async (roles: readonly LostRole[]): Promise<void> => {
    try {
      for (const { project, role } of roles) await grantRole(project.id, { userId, role });
      notifySuccess(`Restored the roles of ${email}.`);
    } catch (failure) {
      notifyError(failure);
    } finally {
      for (const queryKey of roleQueryKeys(roles)) void queryClient.invalidateQueries({ queryKey });
    }
  };
  const remove = useChange(
    (_roles: readonly LostRole[], header) =>
      dataOf(
        api.DELETE('/v1/projects/{projectId}/roles/{userId}', { params: { path: { projectId, userId }, header } }),
      ),
    {
      invalidates: [['project', projectId, 'roles'], ...roleQueryKeys(lostRoles)],
      onDone: (_result, roles) =>
        notifySuccess(`Removed ${email}.`, { label: 'Undo removal', run: () => void restoreRoles(roles) }),
    },
  );
  return (
    <ConfirmButton
      label="Remove"
      target={email}
      onOpenChange={setIsConfirming}
      isReady={isLoaded}
      message={
        error ? (
          <ErrorAlert error={error} />
        ) : (
          <>
            <UserText>{email}</UserText> will lose
            <ul className="changes">
              {lostRoles.map(({ project, role }) => (
                <li key={project.id}>
                  the {role} role in{' '}
                  {project.environment === null ? (
                    <UserText>{project.name}</UserText>
                  ) : (
                    <EnvironmentBadge project={project} />
                  )}
                </li>
              ))}
              {inaccessibleEnvironments.length > 0 && (
                <li>
                  any role in {inaccessibleEnvironments.map(({ environment }) => environment).join(' and ')}, whose
                  members you cannot see
                </li>
              )}
            </ul>
          </>
        )
      }
      onConfirm={() => remove.mutate(lostRoles)}
    />
  );
}

/** Loads the roles that the user would lose, once the confirmation dialog is open. */
function useLostRoles(projectId: string, userId: string, isConfirming: boolean) {
  const family = useProjectFamily(projectId);
  const isParent = family?.current.parentId === null;
  const projects = family && isConfirming ? (isParent ? family.accessible : [family.current]) : [];
  const results = useQueries({ queries: projects.map(({ id }) => ({ ...allMembersQuery(id), staleTime: 0 })) });
  const lostRoles = projects.flatMap((project, index): readonly LostRole[] => {
    const role = results[index]?.data?.find((member) => member.userId === userId)?.role;
    return role ? [{ project, role }] : [];
  });
  return {
    lostRoles,
    inaccessibleEnvironments: isParent && family ? family.inaccessible : [],
    error: results.find(({ error }) => error)?.error ?? null,
    isLoaded: projects.length > 0 && results.every(({ data, isFetching }) => data !== undefined && !isFetching),
  };
}
