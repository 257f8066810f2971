import { useQueries, useQuery } from '@tanstack/react-query';
import { login } from '../api/login';
import { accountName } from '../api/people';
import { useSubject } from '../api/subject';
import { Written } from './written-text';

/** An email address or a name. In a narrow space, an address wraps before its domain rather than mid-word. */
export function Address({ text }: { text: string }) {
  const [name, ...domain] = text.split(/(?=@)/);
  return (
    <Written>
      {name}
      <wbr />
      {domain.join('')}
    </Written>
  );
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
  const isSelf = state.is === 'signedIn' && state.user.id === id;
  const hasAccounts = useSubject(login.provider) !== undefined;
  const isAsked = hasAccounts && id !== null && name !== null && !isSelf;
  const { data: fullName } = useQuery({ ...accountName(id ?? ''), enabled: isAsked });
  if (id === null) return 'system';
  if (isSelf) return 'you';
  if (name === null) return <span title={id}>a deleted user</span>;
  if (!fullName) return <Address text={name} />;
  return (
    <span title={name}>
      <Written>{fullName}</Written>
    </span>
  );
}

/** Looks up SSO display names, for components that accept only strings. */
export function useNames(userIds: readonly string[]): (userId: string) => string | undefined {
  const hasAccounts = useSubject(login.provider) !== undefined;
  const names = useQueries({
    queries: userIds.map((id) => ({ ...accountName(id), enabled: hasAccounts })),
    combine: (answers) => new Map(answers.map(({ data }, place) => [userIds[place], data ?? undefined])),
  });
  return (userId) => names.get(userId);
}
