import { Alert, Center, Paper, Stack, Text, Title } from '@mantine/core';
import { useDocumentTitle } from '@mantine/hooks';
import { login } from '../../api/login';
import { useSubject } from '../../api/subject';
import { hasDrafts } from '../../editing/document/drafts';
import logoUrl from '../../ui/icon.svg';
import { ssoResult } from './sso-result';
import { LinkAccount } from './link-account';
import { SsoError } from './sso-error';
import { SignInOptions } from './sign-in-options';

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
