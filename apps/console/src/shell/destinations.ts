import { useQuery } from '@tanstack/react-query';
import { useMatches } from '@tanstack/react-router';
import { currentUserQuery, projectPermissionsQuery } from '../api/queries';
import type { IconName } from '../ui/icons';

interface Options {
  /** Marks a section of Settings, and says what it applies to. */
  readonly scope?: 'project' | 'environment' | 'deletion' | 'system' | 'account';
  /** The permission without which the screen is not offered. */
  readonly requires?: 'system-admin' | 'project.update' | 'audit.read';
  /** Other words that find the screen in the command palette. */
  readonly keywords?: string;
}

const destination = <To extends string>(icon: IconName, label: string, to: To, options: Options = {}) => ({
  icon,
  label,
  to,
  ...options,
});

const projectScreens = [
  destination('configs', 'Configs', '/projects/$projectId/configs', { keywords: 'promote flags' }),
  destination('compare', 'Compare', '/projects/$projectId/compare'),
  destination('changes', 'Drafts', '/projects/$projectId/changes'),
  destination('requests', 'Change requests', '/projects/$projectId/requests'),
  destination('rollouts', 'Rollouts', '/projects/$projectId/requests/rollouts'),
  destination('activity', 'Activity', '/projects/$projectId/activity'),
  destination('secret', 'Secrets', '/projects/$projectId/secrets'),
  destination('settings', 'General', '/projects/$projectId/settings', {
    scope: 'project',
    keywords: 'settings rename',
  }),
  destination('environments', 'Environments', '/projects/$projectId/settings/environments', { scope: 'project' }),
  destination('members', 'Access', '/projects/$projectId/members', {
    scope: 'project',
    keywords: 'members roles groups teams',
  }),
  destination('protection', 'Protection', '/projects/$projectId/protection', {
    scope: 'environment',
    keywords: 'approvals safeguards',
  }),
  destination('branch', 'Delegation', '/projects/$projectId/delegation', {
    scope: 'environment',
    keywords: 'self-service editors copy',
  }),
  destination('key', 'API keys', '/projects/$projectId/api-key', { scope: 'environment' }),
  destination('link', 'Shared configs', '/projects/$projectId/shared-configs', {
    scope: 'environment',
    keywords: 'links shares',
  }),
  destination('webhooks', 'Webhooks', '/projects/$projectId/webhooks', {
    scope: 'environment',
    requires: 'project.update',
  }),
  destination('clock', 'Retention', '/projects/$projectId/retention', {
    scope: 'environment',
    requires: 'system-admin',
  }),
  destination('audit', 'Audit log', '/projects/$projectId/audit', { scope: 'environment', requires: 'audit.read' }),
  destination('trash', 'Delete project', '/projects/$projectId/settings/delete', {
    scope: 'deletion',
    requires: 'system-admin',
  }),
];

const globalScreens = [
  destination('home', 'Home', '/', { keywords: 'projects' }),
  destination('requests', 'All change requests', '/requests'),
  destination('rollouts', 'All rollouts', '/requests/rollouts'),
  destination('activity', 'All activity', '/activity'),
  destination('search', 'Find and replace', '/search'),
  destination('schemas', 'Schemas', '/schemas'),
  destination('members', 'Users', '/users', { scope: 'system', requires: 'system-admin', keywords: 'settings' }),
  destination('teams', 'Teams', '/teams', { scope: 'system' }),
  destination('audit', 'System audit log', '/audit', { scope: 'system', requires: 'system-admin' }),
  destination('key', 'Access review', '/access-review', { scope: 'system', requires: 'system-admin' }),
  destination('cluster', 'Cluster', '/cluster', { scope: 'system' }),
  destination('account', 'Sessions and tokens', '/account', { scope: 'account', keywords: 'account settings' }),
];

export type Destination = (typeof projectScreens | typeof globalScreens)[number];

/** The screens that the user can open, in order. */
export function useDestinations(projectId: string | undefined) {
  const { data: currentUser } = useQuery(currentUserQuery());
  const { data: access } = useQuery({ ...projectPermissionsQuery(projectId ?? ''), enabled: projectId !== undefined });
  const canOpen = ({ requires }: Options) =>
    !requires || (requires === 'system-admin' ? currentUser?.isAdmin : access?.permissions.includes(requires));
  return {
    projectScreens: projectId === undefined ? [] : projectScreens.filter(canOpen),
    globalScreens: globalScreens.filter(canOpen),
  };
}

/** The current screen or, on a detail page, the list that it belongs to. */
export function useCurrentDestination(): Destination | undefined {
  const path = useMatches({ select: (matches) => matches.at(-1)?.fullPath });
  return [...projectScreens, ...globalScreens].findLast(({ to }) => `${path}/`.startsWith(`${to}/`));
}
