import { Button, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { login } from '../../api/login';
import { useSubject } from '../../api/subject';
import { ssoUrl } from './sso-result';
import { SignInForm } from './sign-in-form';

interface SignInOptionsProps {
  readonly knownEmail?: string;
  /** Whether this is a dialog over a page that must be preserved. If so, SSO opens in a new tab. */
  readonly isInDialog?: boolean;
}

/** Offers SSO, if it is configured, and a password form. */
export function SignInOptions({ knownEmail, isInDialog = false }: SignInOptionsProps) {
  const provider = useSubject(login.provider);
  const [wantsPassword, setWantsPassword] = useState(false);
  if (!provider) return <SignInForm knownEmail={knownEmail} />;
  const { name, passwords } = provider;
  const isPasswordHidden = passwords === 'administrators' && !wantsPassword;
  return (
    <Stack>
      <Button
        component="a"
        fullWidth
        data-autofocus
        onClick={login.beginSso}
        {...(isInDialog ? { href: ssoUrl('/console/signed-in'), target: '_blank' } : { href: ssoUrl() })}
      >
        Sign in with {name}
      </Button>
      {isPasswordHidden ? (
        <Button variant="subtle" onClick={() => setWantsPassword(true)}>
          Use a password
        </Button>
      ) : (
        <>
          <Text ta="center" c="dimmed" size="sm">
            or with a password
          </Text>
          {passwords === 'administrators' && (
            <Text size="sm">Only system administrators have a password, for when {name} is unavailable.</Text>
          )}
          <SignInForm knownEmail={knownEmail} isSecondary={!wantsPassword} />
        </>
      )}
    </Stack>
  );
}
