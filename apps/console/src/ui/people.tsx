import { useQueries, useQuery } from '@tanstack/react-query';
import { login } from '../api/login';
import { deletedUserNameQuery, displayNameQuery } from '../api/display-names';
import { useSubject } from '../api/subject';
import { UserText } from './user-text';

export function DeletedUser({ id }: { readonly id: string }) {
  const { data: name } = useQuery(deletedUserNameQuery(id));
  return <span title={id}>{name ? <UserText>{`${name} (deleted)`}</UserText> : 'a deleted user'}</span>;
}

interface PersonProps {
  readonly id: string | null;
  /** The email address, or the part of it that the current user may see. Null if the user was deleted. */
  readonly name: string | null;
}

/**
 * Shows a user by their name from the identity provider, otherwise by email address. Self-chosen names are not used,
 * because they could impersonate someone else.
 */
export function Person({ id, name }: PersonProps) {
  const state = useSubject(login.state);
  const isSelf = state.status === 'signedIn' && state.user.id === id;
  const hasSso = useSubject(login.provider) !== undefined;
  const shouldLookUp = hasSso && id !== null && name !== null && !isSelf;
  const { data: fullName } = useQuery({ ...displayNameQuery(id ?? ''), enabled: shouldLookUp });
  if (id === null) return 'system';
  if (isSelf) return 'you';
  if (name === null) return <DeletedUser id={id} />;
  if (!fullName) return <UserText>{name}</UserText>;
  return (
    <span title={name}>
      <UserText>{fullName}</UserText>
    </span>
  );
}

/** Looks up SSO display names, for components that accept only strings. */
export function useDisplayNames(userIds: readonly string[]): (userId: string) => string | undefined {
  const hasSso = useSubject(login.provider) !== undefined;
  const names = useQueries({
    queries: userIds.map((id) => ({ ...displayNameQuery(id), enabled: hasSso })),
    combine: (results) => new Map(results.map(({ data }, index) => [userIds[index], data ?? undefined])),
  });
  return (userId) => names.get(userId);
}
