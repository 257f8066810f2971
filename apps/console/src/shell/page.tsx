import { Center, Loader } from '@mantine/core';
import { useDisclosure, useHotkeys } from '@mantine/hooks';
import { Outlet, useLocation } from '@tanstack/react-router';
import { useEffect, useState } from 'react';
import type { User } from '../api/login';
import { login } from '../api/login';
import { watchHealth } from '../api/node-health';
import { queryClient } from '../api/queries';
import { useSubject } from '../api/subject';
import { ssoResult } from './sign-in/sso-result';
import { SignInScreen } from './sign-in/sign-in-screen';
import { ErrorAlert } from '../ui/error-alert';
import { Header } from './header';
import { Navigation } from './navigation';
import { NodeBanner } from './node-banner';
import { Palette } from './palette';
import { SettingsFrame } from './settings-frame';
import { ShellDialogs } from './shell-dialogs';
import { ShortSessions } from './short-sessions';

/** The root layout. Without a session, it shows the sign-in screen at the same URL. */
export function Page() {
  const state = useSubject(login.state);
  const [failure, setFailure] = useState<unknown>();
  useEffect(() => {
    login.start().catch(setFailure);
  }, []);
  useEffect(watchHealth, []);
  useEffect(() => void (state.status === 'signedIn' && ssoResult.set(undefined)), [state.status]);
  // The SSO link of the sign-in screen embeds the current URL.
  useLocation({ select: ({ href }) => state.status !== 'signedIn' && href });
  const retry = (): void => {
    setFailure(undefined);
    login.start().catch(setFailure);
  };
  if (state.status === 'refused') return <SignInScreen blockedReason={state.reason} />;
  if (state.status === 'signedOutElsewhere') return <SignInScreen signedOutElsewhere />;
  if (state.status === 'signedOut' && !state.lastUser) return <SignInScreen />;
  if (state.status === 'starting')
    return (
      <Center component="main" mih="100dvh" p="md">
        {failure ? <ErrorAlert error={failure} onRetry={retry} /> : <Loader aria-label="Loading" />}
      </Center>
    );
  return <Shell expiredUser={state.status === 'signedOut' ? state.lastUser : undefined} />;
}

function Shell({ expiredUser }: { expiredUser: User | undefined }) {
  const [isMenuOpen, menu] = useDisclosure();
  const pathname = useLocation({ select: (location) => location.pathname });
  useHotkeys([['/', () => document.querySelector<HTMLInputElement>('main [data-filter]')?.focus()]]);
  // oxlint-disable-next-line react/exhaustive-deps -- Close the menu on navigation; `menu.close` reads no props or state.
  useEffect(menu.close, [pathname]);
  // Refetch stale data, because requests may have failed while the user was signed out.
  useEffect(
    () => void (expiredUser === undefined && queryClient.refetchQueries({ type: 'active', stale: true })),
    [expiredUser],
  );
  return (
    <div className="shell" data-menu={isMenuOpen || undefined}>
      <a href="#content" className="skip">
        Skip to content
      </a>
      <Header isMenuOpen={isMenuOpen} onToggleMenu={menu.toggle} />
      <Navigation />
      {isMenuOpen && <div className="backdrop" onClick={menu.close} />}
      <main id="content" tabIndex={-1}>
        <NodeBanner />
        <ShortSessions />
        <SettingsFrame>
          <Outlet />
        </SettingsFrame>
      </main>
      <Palette />
      <ShellDialogs expiredUser={expiredUser} />
    </div>
  );
}
