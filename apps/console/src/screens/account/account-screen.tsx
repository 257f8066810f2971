import { Button, PasswordInput, Title, Group, Stack } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useAction } from '../../api/actions';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { login } from '../../api/login';
import { sessionsQuery, currentUserQuery } from '../../api/queries';
import { useSubject } from '../../api/subject';
import { FormDialog } from '../../ui/form-dialog';
import { PagedView } from '../../ui/load-more';
import { notifySuccess } from '../../ui/notices';
import { Screen } from '../../ui/screen';
import { RelativeTime } from '../../ui/relative-time';
import { Table, RowButton } from '../../ui/table';
import { RevokeTokensCheckbox } from './revoke-tokens-checkbox';
import { Tokens } from './tokens';
import { useChange } from '../../ui/use-change';
import { ErrorAlert } from '../../ui/error-alert';
import { UserText } from '../../ui/user-text';
import { Form } from '../../ui/form';

type Session = ApiSchemas['SessionDto'];

/** The session to revoke, or all sessions if there is none. */
type Revocation = { readonly session?: Session };

const kindLabels = { browser: 'Browser', sso: 'Browser with SSO', cli: 'cg', api: 'API client' } as const;

const describeSession = ({ kind, machine }: Session): string =>
  `${kind ? kindLabels[kind] : 'Unknown client'}${machine ? ` (${machine})` : ''}`;

const compareCurrentFirst = (a: Session, b: Session): number =>
  Number(b.isCurrent) - Number(a.isCurrent) || b.createdAt.localeCompare(a.createdAt);

export function AccountScreen() {
  const { data: currentUser } = useQuery(currentUserQuery());
  const list = useInfiniteQuery(sessionsQuery());
  const [revocation, setRevocation] = useState<Revocation>();
  const isSsoUser = useIsSsoUser();
  // Administrators keep their password, in case the identity provider is unavailable.
  const hasPassword = !isSsoUser || currentUser?.isAdmin;
  return (
    <Screen
      title="Sessions and tokens"
      subtitle={
        currentUser &&
        `Active sessions for ${currentUser.email}. Revoke any that you do not recognize${isSsoUser ? '' : ', and change your password'}.`
      }
      actions={
        <Button variant="default" onClick={() => setRevocation({})}>
          Sign out everywhere
        </Button>
      }
    >
      <PagedView query={list}>
        {(items) => (
          <Table columns={['Session', 'Last used', 'Signed in', 'Expires']} hasActions>
            {items.toSorted(compareCurrentFirst).map((session) => (
              <tr key={session.id}>
                <td>
                  <UserText>{describeSession(session)}</UserText>{' '}
                  {session.isCurrent && <span className="tag">this browser</span>}
                </td>
                <td data-label="Last used">{session.isCurrent ? 'now' : <RelativeTime time={session.lastUsedAt} />}</td>
                <td data-label="Signed in">
                  <RelativeTime time={session.createdAt} />
                </td>
                <td data-label="Expires">
                  <RelativeTime time={session.expiresAt} />
                </td>
                <td className="col-narrow">
                  {!session.isCurrent && <RowButton label="Revoke" onClick={() => setRevocation({ session })} />}
                </td>
              </tr>
            ))}
          </Table>
        )}
      </PagedView>
      <Title order={2}>API tokens</Title>
      {currentUser && <Tokens userId={currentUser.id} isAdmin={currentUser.isAdmin} />}
      {currentUser && hasPassword && (
        <>
          <Title order={2}>Password</Title>
          <ChangePassword userId={currentUser.id} />
        </>
      )}
      {revocation && <RevokeSessionsDialog revocation={revocation} onClose={() => setRevocation(undefined)} />}
    </Screen>
  );
}

/** Whether the user signs in with SSO. If so, revoking sessions does not require a password. */
function useIsSsoUser(): boolean {
  const state = useSubject(login.state);
  return state.status === 'signedIn' && state.hasAccount === true;
}

function RevokeSessionsDialog({ revocation, onClose }: { revocation: Revocation; onClose: () => void }) {
  const [currentPassword, setCurrentPassword] = useInputState('');
  const { session } = revocation;
  const isAll = session === undefined;
  const isSsoUser = useIsSsoUser();
  const revoke = useAction({
    mutationFn: async () => {
      await dataOf(
        api.POST('/v1/auth/sessions/end', {
          body: { ...(!isSsoUser && { currentPassword }), ...(session && { sessionId: session.id }) },
        }),
      );
      if (isAll) return login.signOut();
      notifySuccess('Session revoked.');
      onClose();
    },
  });
  return (
    <FormDialog
      title={isAll ? 'Sign out everywhere' : 'Revoke session'}
      submitLabel={isAll ? 'Sign out everywhere' : 'Revoke'}
      mutation={revoke}
      onSubmit={() => revoke.mutate()}
      onClose={onClose}
    >
      <p>
        {session ? (
          <>
            <UserText>{describeSession(session)}</UserText>, signed in <RelativeTime time={session.createdAt} />, will
            be signed out.
          </>
        ) : (
          'You will have to sign in again in every browser, including this one.'
        )}{' '}
        This takes effect immediately, also for the CLI. API tokens stay valid.
      </p>
      {!isSsoUser && (
        <PasswordInput
          label="Your password"
          autoComplete="current-password"
          required
          data-autofocus
          value={currentPassword}
          onChange={setCurrentPassword}
        />
      )}
    </FormDialog>
  );
}

/** Changing the password revokes all sessions, including this one, so the user has to sign in again. */
function ChangePassword({ userId }: { userId: string }) {
  const [currentPassword, setCurrentPassword] = useInputState('');
  const [password, setPassword] = useInputState('');
  const [revokeTokens, setRevokeTokens] = useState(false);
  const changePassword = useChange(
    (_input: undefined, header) =>
      dataOf(
        api.PATCH('/v1/users/{userId}', {
          params: { path: { userId }, header },
          body: { currentPassword, password, ...(revokeTokens && { revokeTokens }) },
        }),
      ),
    {
      successMessage: () =>
        `Password changed. All your sessions${revokeTokens ? ' and API tokens' : ''} have been revoked.`,
      onDone: () => {
        setCurrentPassword('');
        setPassword('');
      },
      showsErrorsInline: true,
    },
  );
  return (
    <Form onSubmit={() => changePassword.mutate(undefined)}>
      <Stack maw={420}>
        <PasswordInput
          label="Current password"
          autoComplete="current-password"
          required
          value={currentPassword}
          onChange={setCurrentPassword}
        />
        <PasswordInput
          label="New password"
          autoComplete="new-password"
          required
          value={password}
          onChange={setPassword}
        />
        <RevokeTokensCheckbox userId={userId} checked={revokeTokens} onChange={setRevokeTokens} />
        {changePassword.error && <ErrorAlert error={changePassword.error} />}
        <Group>
          <Button type="submit" variant="default" loading={changePassword.isPending}>
            Change password
          </Button>
        </Group>
      </Stack>
    </Form>
  );
}
