import { useQueries } from '@tanstack/react-query';
import { useState } from 'react';
import type { Shapes } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { everyMember, queries } from '../../api/queries';
import { useChange } from '../../api/use-change';
import type { Project } from '../../shell/family';
import { useFamily } from '../../shell/family';
import { ConfirmButton } from '../../ui/confirm-button';
import { EnvironmentBadge } from '../../ui/environment';
import { tellDone, tellTrouble } from '../../ui/notices';
import { Trouble } from '../../ui/trouble';
import { Written } from '../../ui/written-text';
import { grantRole } from './grant-role';

type Member = Pick<Shapes['RoleDto'], 'userId' | 'email' | 'role'>;

interface RemoveMemberProps {
  readonly projectId: string;
  readonly member: Member;
}

interface Lost {
  readonly place: Project;
  readonly role: Member['role'];
}

/** Removes a member from a project and its environments. Lists the roles that they will lose, and offers an undo. */
export function RemoveMember({ projectId, member: { userId, email } }: RemoveMemberProps) {
  const [isAsking, setIsAsking] = useState(false);
  const { lost, closed, error, isKnown } = useLostRoles(projectId, userId, isAsking);
  const changes = (places: readonly Lost[]) => places.map(({ place }) => ['project', place.id, 'roles']);
  const giveBack = async (roles: readonly Lost[]): Promise<void> => {
    try {
      for (const { place, role } of roles) await grantRole(place.id, { userId, role });
      tellDone(`Restored the roles of ${email}.`);
    } catch (failure) {
      tellTrouble(failure);
    } finally {
      for (const queryKey of changes(roles)) void queries.invalidateQueries({ queryKey });
    }
  };
  const remove = useChange(
    (_roles: readonly Lost[], header) =>
      dataOf(
        api.DELETE('/v1/projects/{projectId}/roles/{userId}', { params: { path: { projectId, userId }, header } }),
      ),
    {
      changes: [['project', projectId, 'roles'], ...changes(lost)],
      onDone: (_result, roles) =>
        tellDone(`Removed ${email}.`, { label: 'Undo removal', run: () => void giveBack(roles) }),
    },
  );
  return (
    <ConfirmButton
      label="Remove"
      of={email}
      onAsk={setIsAsking}
      isReady={isKnown}
      question={
        error ? (
          <Trouble error={error} />
        ) : (
          <>
            <Written>{email}</Written> will lose
            <ul className="changes">
              {lost.map(({ place, role }) => (
                <li key={place.id}>
                  the {role} role in{' '}
                  {place.environment === null ? <Written>{place.name}</Written> : <EnvironmentBadge project={place} />}
                </li>
              ))}
              {closed.length > 0 && (
                <li>
                  any role in {closed.map(({ environment }) => environment).join(' and ')}, whose members you cannot see
                </li>
              )}
            </ul>
          </>
        )
      }
      onConfirm={() => remove.mutate(lost)}
    />
  );
}

function useLostRoles(projectId: string, userId: string, isAsking: boolean) {
  const family = useFamily(projectId);
  const isParent = family?.here.parentId === null;
  const places = family && isAsking ? (isParent ? family.all : [family.here]) : [];
  const answers = useQueries({ queries: places.map(({ id }) => ({ ...everyMember(id), staleTime: 0 })) });
  const lost = places.flatMap((place, at): readonly Lost[] => {
    const role = answers[at]?.data?.find((member) => member.userId === userId)?.role;
    return role ? [{ place, role }] : [];
  });
  return {
    lost,
    closed: isParent && family ? family.closed : [],
    error: answers.find(({ error }) => error)?.error ?? null,
    isKnown: places.length > 0 && answers.every(({ data, isFetching }) => data !== undefined && !isFetching),
  };
}
