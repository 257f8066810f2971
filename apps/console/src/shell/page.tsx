import { Center, Loader } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { Outlet, useLocation } from '@tanstack/react-router';
import { useEffect, useState } from 'react';
import { login } from '../api/login';
import { watchHealth } from '../api/node-health';
import { queries } from '../api/queries';
import { useSubject } from '../api/subject';
import { arrival } from '../screens/sign-in/arrival';
import { SignInScreen } from '../screens/sign-in/sign-in-screen';
import { Trouble } from '../ui/trouble';
import { RenamedReturn } from './bring-back';
import { EndedLogin } from './ended-login';
import { Header } from './header';
import { Keys } from './keys';
import { Navigation } from './navigation';
import { NodeBanner } from './node-banner';
import { Palette } from './palette';
import { ShortSessions } from './short-sessions';

/** The root layout. Without a session, it shows the sign-in screen at the same URL. */
export function Page() {
  const state = useSubject(login.state);
  const [failure, setFailure] = useState<unknown>();
  useEffect(() => {
    login.start().catch(setFailure);
  }, []);
  useEffect(watchHealth, []);
  useEffect(() => void (state.is === 'signedIn' && arrival.set(undefined)), [state.is]);
  // Re-render on navigation, because the SSO link embeds the current URL.
  useLocation();
  const retry = (): void => {
    setFailure(undefined);
    login.start().catch(setFailure);
  };
  if (state.is === 'refused') return <SignInScreen refusal={state.reason} />;
  if (state.is === 'signedOutElsewhere') return <SignInScreen hasLeft />;
  if (state.is === 'signedOut' && !state.lastUser) return <SignInScreen />;
  if (state.is === 'starting')
    return (
      <Center component="main" mih="100dvh" p="md">
        {failure ? <Trouble error={failure} onRetry={retry} /> : <Loader aria-label="Loading" />}
      </Center>
    );
  return <Shell endedFor={state.is === 'signedOut' ? state.lastUser : undefined} />;
}

function Shell({ endedFor }: { endedFor: Parameters<typeof EndedLogin>[0]['user'] }) {
  const [isMenuOpen, menu] = useDisclosure();
  const { pathname } = useLocation();
  useEffect(menu.close, [pathname]);
  // Refetch stale data, because requests may have failed while the user was signed out.
  useEffect(() => void (endedFor === undefined && queries.refetchQueries({ type: 'active', stale: true })), [endedFor]);
  return (
    <div className="shell" data-menu={isMenuOpen || undefined}>
      <a href="#content" className="skip">
        Skip to content
      </a>
      <Header isMenuOpen={isMenuOpen} onMenu={menu.toggle} />
      <Navigation />
      {isMenuOpen && <div className="backdrop" onClick={menu.close} />}
      <main id="content" tabIndex={-1}>
        <NodeBanner />
        <ShortSessions />
        <Outlet />
      </main>
      <EndedLogin user={endedFor} />
      <Palette />
      <RenamedReturn />
      <Keys />
    </div>
  );
}
