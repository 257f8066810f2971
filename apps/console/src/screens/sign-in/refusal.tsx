import { Alert, Stack } from '@mantine/core';
import { Written } from '../../ui/written-text';
import type { Arrival } from './arrival';

interface Advice {
  readonly title: string;
  readonly next: string;
}

const advice: Readonly<Record<string, (provider: string) => Advice>> = {
  'provider-away': (provider) => ({
    title: `${provider} is not responding`,
    next: 'Try again in a few minutes. In the meantime, administrators can sign in with their password.',
  }),
  'cluster-upgrading': () => ({
    title: 'The cluster is being upgraded',
    next: 'SSO will be available once all nodes run the new version.',
  }),
};

const otherwise = (provider: string): Advice => ({
  title: 'Sign-in failed',
  next: `Try signing in with ${provider} again. If that does not help, send the reason to your Config Guardian administrator.`,
});

interface RefusalProps {
  readonly refusal: Extract<Arrival, { is: 'refused' }>;
  readonly provider: string;
}

/**
 * The reason comes from the URL, which anyone can craft. It is therefore shown as a quotation, and never used as
 * advice.
 */
export function Refusal({ refusal: { code, why }, provider }: RefusalProps) {
  const { title, next } = (Object.hasOwn(advice, code) ? advice[code] : undefined)?.(provider) ?? otherwise(provider);
  return (
    <Alert color="orange" title={title} role="alert">
      <Stack gap="xs">
        <p>{next}</p>
        {why !== '' && (
          <p>
            Reason:{' '}
            <q>
              <Written>{why}</Written>
            </q>
          </p>
        )}
      </Stack>
    </Alert>
  );
}
