import { Center, Loader, Alert } from '@mantine/core';
import { useDisclosure, useHotkeys, useFocusReturn, useDidUpdate } from '@mantine/hooks';
import { notifyManager, useQuery } from '@tanstack/react-query';
import { Outlet, useLocation, useRouter, useRouterState } from '@tanstack/react-router';
import { type ReactNode, useEffect, useState, useSyncExternalStore, lazy, Suspense } from 'react';
import { formatCount } from '@config-guardian/values';
import { followServer, showsStaleData } from '../api/follow-server';
import { login, type User } from '../api/login';
import { watchHealth, health } from '../api/node-health';
import { currentUserQuery, queryClient } from '../api/queries';
import { useSubject } from '../api/subject';
import { ssoResult, ssoUrl } from './sign-in/sso-result';
import { SignInScreen } from './sign-in/sign-in-screen';
import { ErrorAlert } from '../ui/error-alert';
import { isAnyDialogLocked } from '../ui/open-dialogs';
import { Header } from './header';
import { Navigation } from './navigation';
import { Palette } from './palette';
import { SettingsFrame } from './settings-frame';
import { nameConflict } from './restore-deleted';
import { Icon } from '../ui/icons';
import { reloadPage } from '../editing/document/drafts';

/** The root layout. Without a session, it shows the sign-in screen at the same URL. */
export function Page({ alerts }: { alerts: ReactNode }) {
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
  return <Shell alerts={alerts} expiredUser={state.status === 'signedOut' ? state.lastUser : undefined} />;
}

function Shell({ alerts, expiredUser }: { alerts: ReactNode; expiredUser: User | undefined }) {
  const [isMenuOpen, menu] = useDisclosure();
  const pathname = useLocation({ select: (location) => location.pathname });
  useHotkeys([['/', () => document.querySelector<HTMLInputElement>('main [data-filter]')?.focus()]]);
  // oxlint-disable-next-line react/exhaustive-deps -- Close the menu on navigation; `menu.close` reads no props or state.
  useEffect(menu.close, [pathname]);
  const router = useRouter();
  // A refetch could unmount a dialog that shows a credential, or report the deletion that the user is navigating from.
  useEffect(() => followServer(() => isAnyDialogLocked() || router.state.isLoading), [router]);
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
        <GroupsWarning />
        {alerts}
        <SettingsFrame>
          <Outlet />
        </SettingsFrame>
      </main>
      <Palette />
      <ShellDialogs expiredUser={expiredUser} />
    </div>
  );
}

const KeyboardShortcuts = lazy(async () => ({ default: (await import('./keyboard-shortcuts')).KeyboardShortcuts }));
const RestoreConflictDialog = lazy(async () => ({
  default: (await import('./restore-conflict-dialog')).RestoreConflictDialog,
}));
const SessionExpiredDialog = lazy(async () => ({
  default: (await import('./session-expired-dialog')).SessionExpiredDialog,
}));

/** The dialogs that can open on any screen. Each is downloaded when it is first needed. */
function ShellDialogs({ expiredUser }: { expiredUser: User | undefined }) {
  const conflict = useSubject(nameConflict);
  const [showsShortcuts, shortcuts] = useDisclosure();
  useHotkeys([
    ['shift+?', shortcuts.open],
    ['?', shortcuts.open],
  ]);
  // A dialog that is unmounted while open does not return the focus by itself.
  useFocusReturn({ opened: Boolean(expiredUser ?? conflict ?? showsShortcuts) });
  return (
    <Suspense>
      {expiredUser && <SessionExpiredDialog user={expiredUser} />}
      {conflict && <RestoreConflictDialog key={conflict.id} deleted={conflict} />}
      {showsShortcuts && <KeyboardShortcuts onClose={shortcuts.close} />}
    </Suspense>
  );
}

const subscribeToCache = (onChange: () => void): (() => void) =>
  queryClient.getQueryCache().subscribe(notifyManager.batchCalls(onChange));

/** Reports a problem with the node and what still works, or that the screen could not be refreshed. */
export function NodeBanner() {
  const state = useSubject(health);
  const isStale = useSyncExternalStore(subscribeToCache, showsStaleData);
  if (state.status === 'healthy' && !isStale) return null;
  const message = {
    healthy: 'This page could not be refreshed, so it may be out of date. It will try again automatically.',
    unreachable:
      'This node is not responding, so this page may be out of date. Your edits are not lost, and the page will ' +
      'reconnect automatically.',
    noQuorum:
      'This node cannot reach a quorum of the cluster, or the shared PostgreSQL database. You are seeing its ' +
      'local state, and publishing is disabled until it reconnects.',
    unready: `This node is not ready: ${state.status === 'unready' ? state.reason : ''}`,
  }[state.status];
  return (
    <Alert color="orange" icon={<Icon name="alert" />} role="status" mb="md">
      {message}
    </Alert>
  );
}

/** Explains why the projects and roles of the user's SSO groups are missing. */
function GroupsWarning() {
  const { data: currentUser } = useQuery(currentUserQuery());
  if (!currentUser?.groupsWarning) return null;
  return (
    <Alert color="orange" icon={<Icon name="alert" />} role="status" mb="md">
      {currentUser.groupsWarning}
    </Alert>
  );
}

/**
 * Without a refresh token, an SSO session lasts only 15 minutes. This component renews such a session by redirecting
 * to the identity provider when the user moves to another screen, where a page load interrupts nothing. It also warns
 * admins that the provider issues no refresh tokens.
 */
function ShortSessions() {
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
