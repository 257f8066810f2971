import { Alert } from '@mantine/core';
import { useDidUpdate } from '@mantine/hooks';
import { useRouterState } from '@tanstack/react-router';
import { formatCount } from '@config-guardian/values';
import { login } from '../api/login';
import { useSubject } from '../api/subject';
import { reloadPage } from '../editing/document/drafts';
import { ssoUrl } from './sign-in/sso-result';
import { Icon } from '../ui/icons';

/**
 * Without a refresh token, an SSO session lasts only 15 minutes. This component renews such a session by redirecting
 * to the identity provider when the user moves to another screen, where a page load interrupts nothing. It also warns
 * admins that the provider issues no refresh tokens.
 */
export function ShortSessions() {
  const state = useSubject(login.state);
  const provider = useSubject(login.provider);
  const pathname = useRouterState({
    select: ({ resolvedLocation, location }) => (resolvedLocation ?? location).pathname,
  });
  const { renewAt = Infinity, shortSessions = 0 } = state.status === 'signedIn' ? state : {};
  // Skip the first render: a failed renewal returns to this page, and would start a redirect loop.
  useDidUpdate(() => {
    if (Date.now() >= renewAt) reloadPage(ssoUrl());
  }, [pathname]);
  if (shortSessions === 0) return null;
  return (
    <Alert color="orange" icon={<Icon name="alert" />} role="status" mb="md">
      There is no refresh token from {provider?.name} for {formatCount(shortSessions, 'user')}, so their sessions and
      API tokens work only for 15 minutes after each sign-in. If signing in again does not help, allow the refresh_token
      grant and the offline_access scope at the identity provider.
    </Alert>
  );
}
