import { Button, Group, Modal, PasswordInput, Stack, Title } from '@mantine/core';
import { useInfiniteQuery, useMutation, useQuery } from '@tanstack/react-query';
import type { FormEvent } from 'react';
import { useState } from 'react';
import type { Shapes } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { login } from '../../api/login';
import { logins, me, queries } from '../../api/queries';
import { useSubject } from '../../api/subject';
import { Awaited } from '../../ui/awaited';
import { More } from '../../ui/more';
import { tellDone } from '../../ui/notices';
import { Screen } from '../../ui/screen';
import { Trouble } from '../../ui/trouble';
import { When } from '../../ui/when';
import { ChangePassword } from './change-password';
import { Tokens } from './tokens';

type Login = Shapes['SessionDto'];

/** The session to revoke, or all sessions if there is no ID. */
type Ending = { readonly sessionId?: string; readonly createdAt?: string };

const thisFirst = (a: Login, b: Login): number =>
  Number(b.isCurrent) - Number(a.isCurrent) || b.createdAt.localeCompare(a.createdAt);

export function AccountScreen() {
  const { data: self } = useQuery(me());
  const list = useInfiniteQuery(logins());
  const [ending, setEnding] = useState<Ending>();
  const hasAccount = useHasAccount();
  // Administrators keep their password, in case the identity provider is unavailable.
  const hasPassword = !hasAccount || self?.isAdmin;
  return (
    <Screen
      title="Sessions and tokens"
      about={
        self &&
        `Active sessions for ${self.email}. Revoke any that you do not recognize${hasAccount ? '' : ', and change your password'}.`
      }
    >
      <Awaited answer={list}>
        {(found) => (
          <table className="rows">
            <thead>
              <tr>
                <th>Signed in</th>
                <th>Expires</th>
                <th>
                  <span className="sr-only">Actions</span>
                </th>
              </tr>
            </thead>
            <tbody>
              {found.toSorted(thisFirst).map(({ id, isCurrent, createdAt, expiresAt }) => (
                <tr key={id}>
                  <td>
                    <When time={createdAt} /> {isCurrent && <span className="tag">this browser</span>}
                  </td>
                  <td data-label="Expires">
                    <When time={expiresAt} />
                  </td>
                  <td className="col-narrow">
                    {!isCurrent && (
                      <Button
                        size="compact-sm"
                        variant="default"
                        onClick={() => setEnding({ sessionId: id, createdAt })}
                      >
                        Revoke
                      </Button>
                    )}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </Awaited>
      <More {...list} />
      <Group>
        <Button variant="default" onClick={() => setEnding({})}>
          Sign out everywhere
        </Button>
      </Group>
      <Title order={2}>API tokens</Title>
      {self && <Tokens userId={self.id} />}
      {self && hasPassword && (
        <>
          <Title order={2}>Password</Title>
          <ChangePassword userId={self.id} />
        </>
      )}
      {ending && <EndLogins ending={ending} onClose={() => setEnding(undefined)} />}
    </Screen>
  );
}

/** Whether the user signs in with SSO. If so, revoking sessions does not require a password. */
function useHasAccount(): boolean {
  const state = useSubject(login.state);
  return state.is === 'signedIn' && state.hasAccount === true;
}

function EndLogins({ ending, onClose }: { ending: Ending; onClose: () => void }) {
  const [currentPassword, setCurrentPassword] = useState('');
  const { sessionId, createdAt } = ending;
  const isAll = sessionId === undefined;
  const hasAccount = useHasAccount();
  const end = useMutation({
    mutationFn: async () => {
      await dataOf(
        api.POST('/v1/auth/sessions/end', {
          body: { ...(!hasAccount && { currentPassword }), ...(sessionId && { sessionId }) },
        }),
      );
      if (isAll) return login.end();
      void queries.invalidateQueries({ queryKey: ['logins'] });
      tellDone('Session revoked.');
      onClose();
    },
  });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    end.mutate();
  };
  return (
    <Modal opened onClose={onClose} title={isAll ? 'Sign out everywhere' : 'Revoke session'}>
      <form onSubmit={submit}>
        <Stack>
          <p>
            {createdAt ? (
              <>
                The session that started <When time={createdAt} /> will be signed out.
              </>
            ) : (
              'You will have to sign in again in every browser, including this one.'
            )}{' '}
            Browsers are signed out immediately, and{' '}
            {hasAccount ? 'so is the CLI' : 'the CLI when its access token expires'}.
          </p>
          {!hasAccount && (
            <PasswordInput
              label="Your password"
              autoComplete="current-password"
              required
              withAsterisk={false}
              data-autofocus
              value={currentPassword}
              onChange={(event) => setCurrentPassword(event.currentTarget.value)}
              visibilityToggleButtonProps={{ 'aria-label': 'Show password', tabIndex: 0 }}
            />
          )}
          {end.error && <Trouble error={end.error} />}
          <Group justify="flex-end">
            <Button type="submit" loading={end.isPending}>
              {isAll ? 'Sign out everywhere' : 'Revoke'}
            </Button>
          </Group>
        </Stack>
      </form>
    </Modal>
  );
}
