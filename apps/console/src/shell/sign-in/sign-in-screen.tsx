import { Alert, Center, Paper, Stack, Text, Title, Button, PasswordInput, TextInput } from '@mantine/core';
import { useInputState, useDocumentTitle } from '@mantine/hooks';
import { login } from '../../api/login';
import { useAction } from '../../api/actions';
import { useSubject } from '../../api/subject';
import { hasDrafts } from '../../editing/document/drafts';
import logoUrl from '../../ui/icon.svg';
import { ssoResult, ssoUrl } from './sso-result';
import { SsoError } from './sso-error';
import { SignInOptions } from './sign-in-options';
import { hasCode } from '../../api/problem';
import { ErrorAlert } from '../../ui/error-alert';
import { Form } from '../../ui/form';

interface SignInScreenProps {
  /** Why signing in is not possible at this URL. */
  readonly blockedReason?: string;
  /** Whether the user signed out in another tab. */
  readonly signedOutElsewhere?: boolean;
}

/** Shown in place of the requested page, which appears at the same URL after sign-in. */
export function SignInScreen({ blockedReason, signedOutElsewhere = false }: SignInScreenProps) {
  useDocumentTitle('Sign in · Config Guardian');
  const provider = useSubject(login.provider);
  const result = useSubject(ssoResult);
  return (
    <Center component="main" mih="100dvh" p="md" className="sign-in">
      <Paper p="xl" w="100%" maw={380} radius={12} shadow="md" bd="1px solid var(--console-line)">
        <Stack>
          <Stack gap={6} align="center" mb="xs">
            <img src={logoUrl} width={44} height={44} alt="" />
            <Title order={1}>Config Guardian</Title>
            <Text c="dimmed">Configuration for all your services</Text>
          </Stack>
          {blockedReason ? (
            <Alert color="orange" title="You cannot sign in here">
              {blockedReason}
            </Alert>
          ) : provider && result?.status === 'unlinked' ? (
            <LinkAccount email={result.email} provider={provider.name} onCancel={() => ssoResult.set(undefined)} />
          ) : (
            <>
              {provider && result?.status === 'refused' && <SsoError failure={result} provider={provider.name} />}
              {signedOutElsewhere && (
                <Text role="status">
                  You signed out in another tab.
                  {hasDrafts() && ' Your drafts will still be here when you sign in again.'}
                </Text>
              )}
              <SignInOptions />
              {!provider && (
                <Text component="details" size="sm" c="dimmed">
                  <summary className="link">First time here?</summary>
                  <p>A system administrator creates your account and gives you an initial password.</p>
                  <p>
                    A new installation has one user: <span className="code">admin@example.com</span>, or the address in{' '}
                    <span className="code">ADMIN_EMAIL</span> if set. The password is in the file{' '}
                    <span className="code">admin-password</span> in the data directory, or in{' '}
                    <span className="code">ADMIN_PASSWORD</span>.
                  </p>
                </Text>
              )}
            </>
          )}
        </Stack>
      </Paper>
    </Center>
  );
}

interface LinkAccountProps {
  /** The address shared by the SSO identity and the existing user. */
  readonly email: string;
  readonly provider: string;
  readonly onCancel: () => void;
}

/** Links an existing password user to their SSO identity, by asking for the password once. */
function LinkAccount({ email, provider, onCancel }: LinkAccountProps) {
  const [password, setPassword] = useInputState('');
  const link = useAction({
    mutationFn: () => login.link(password),
    onSuccess: (next) => location.assign(ssoUrl(undefined, next)),
  });
  return (
    <Form onSubmit={() => link.mutate()}>
      <Stack>
        <Title order={2}>Link your existing account</Title>
        <Text>
          You have been signing in with a password. Enter it one last time to switch to {provider}. You keep your
          projects and roles.
        </Text>
        <TextInput label="Email" autoComplete="username" readOnly value={email} />
        <PasswordInput
          label="Password"
          autoComplete="current-password"
          required
          autoFocus
          value={password}
          onChange={setPassword}
        />
        {link.error && (
          <ErrorAlert
            error={hasCode(link.error, 'invalid-credentials') ? new Error('Incorrect password.') : link.error}
          />
        )}
        <Button type="submit" loading={link.isPending || link.isSuccess} fullWidth>
          Continue with {provider}
        </Button>
        <Button variant="subtle" onClick={onCancel}>
          Sign in another way
        </Button>
        <Text size="sm" c="dimmed">
          Forgot your password? A system administrator can reset it under Users.
        </Text>
      </Stack>
    </Form>
  );
}
