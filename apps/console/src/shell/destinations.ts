import { useQuery } from '@tanstack/react-query';
import { currentUserQuery, projectPermissionsQuery } from '../api/queries';
import type { IconName } from '../ui/icons';

interface Destination<To extends string> {
  readonly icon: IconName;
  readonly label: string;
  readonly to: To;
  /** Whether the link belongs in the Settings group. */
  readonly isSetting?: boolean;
}

const destination = <To extends string>(icon: IconName, label: string, to: To): Destination<To> => ({
  icon,
  label,
  to,
});
const setting = <To extends string>(icon: IconName, label: string, to: To): Destination<To> => ({
  ...destination(icon, label, to),
  isSetting: true,
});

/** The screens in the navigation, in order, without the screens that the user cannot access. */
export function useDestinations(projectId: string | undefined) {
  const { data: currentUser } = useQuery(currentUserQuery());
  const { data: access } = useQuery({ ...projectPermissionsQuery(projectId ?? ''), enabled: projectId !== undefined });
  const projectScreens = [
    destination('configs', 'Configs', '/projects/$projectId/configs'),
    destination('activity', 'Activity', '/projects/$projectId/activity'),
    destination('changes', 'Drafts', '/projects/$projectId/changes'),
    destination('requests', 'Change requests', '/projects/$projectId/requests'),
    destination('environments', 'Environments', '/projects/$projectId/environments'),
    destination('compare', 'Compare', '/projects/$projectId/compare'),
    setting('secret', 'Secrets', '/projects/$projectId/secrets'),
    setting('members', 'Members', '/projects/$projectId/members'),
    setting('protection', 'Protection', '/projects/$projectId/protection'),
    ...(currentUser?.isAdmin ? [setting('clock', 'Retention', '/projects/$projectId/retention')] : []),
    setting('key', 'API key', '/projects/$projectId/api-key'),
    ...(access?.permissions.includes('project.update')
      ? [setting('webhooks', 'Webhooks', '/projects/$projectId/webhooks')]
      : []),
    ...(access?.permissions.includes('audit.read')
      ? [setting('audit', 'Audit log', '/projects/$projectId/audit')]
      : []),
  ];
  const globalScreens = [
    destination('projects', 'Projects', '/'),
    destination('activity', 'All activity', '/activity'),
    destination('requests', 'All change requests', '/requests'),
    destination('schemas', 'Schemas', '/schemas'),
    ...(currentUser?.isAdmin
      ? [destination('members', 'Users', '/users'), destination('audit', 'System audit log', '/audit')]
      : []),
    destination('cluster', 'Cluster', '/cluster'),
  ];
  return { projectScreens: projectId === undefined ? [] : projectScreens, globalScreens };
}
