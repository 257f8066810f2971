import { Button, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { login } from '../../api/login';
import { useSubject } from '../../api/subject';
import { providerLink } from './arrival';
import { SignInForm } from './sign-in-form';

interface SignInWaysProps {
  readonly knownEmail?: string;
  /** Whether this is a dialog over a page that must be preserved. If so, SSO opens in a new tab. */
  readonly isOverPage?: boolean;
}

/** Offers SSO, if it is configured, and a password form. */
export function SignInWays({ knownEmail, isOverPage = false }: SignInWaysProps) {
  const provider = useSubject(login.provider);
  const [wantsPassword, setWantsPassword] = useState(false);
  if (!provider) return <SignInForm knownEmail={knownEmail} />;
  const { name, passwords } = provider;
  const isHidden = passwords === 'administrators' && !wantsPassword;
  return (
    <Stack>
      <Button
        component="a"
        fullWidth
        data-autofocus
        onClick={login.leave}
        {...(isOverPage ? { href: providerLink('/console/signed-in'), target: '_blank' } : { href: providerLink() })}
      >
        Sign in with {name}
      </Button>
      {isHidden ? (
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
          <SignInForm knownEmail={knownEmail} isSecond={!wantsPassword} />
        </>
      )}
    </Stack>
  );
}
