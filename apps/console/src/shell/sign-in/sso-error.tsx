import { Alert, Stack } from '@mantine/core';
import { UserText } from '../../ui/user-text';
import type { SsoResult } from './sso-result';

interface Advice {
  readonly title: string;
  readonly nextStep: string;
}

function adviceOn(code: string, provider: string): Advice {
  if (code === 'provider-away')
    return {
      title: `${provider} is not responding`,
      nextStep: 'Try again in a few minutes. In the meantime, administrators can sign in with their password.',
    };
  return {
    title: 'Sign-in failed',
    nextStep: `Try signing in with ${provider} again. If that does not help, send the reason to your Config Guardian administrator.`,
  };
}

interface SsoErrorProps {
  readonly failure: Extract<SsoResult, { status: 'refused' }>;
  readonly provider: string;
}

/**
 * Shows why an SSO sign-in failed. The reason comes from the URL, which anyone can craft, so it is shown as a
 * quotation and never as advice.
 */
export function SsoError({ failure: { code, reason }, provider }: SsoErrorProps) {
  const { title, nextStep } = adviceOn(code, provider);
  return (
    <Alert color="orange" title={title} role="alert">
      <Stack gap="xs">
        <p>{nextStep}</p>
        {reason !== '' && (
          <p>
            Reason:{' '}
            <q>
              <UserText>{reason}</UserText>
            </q>
          </p>
        )}
      </Stack>
    </Alert>
  );
}
