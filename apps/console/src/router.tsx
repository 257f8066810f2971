import { Skeleton } from '@mantine/core';
import {
  createRootRoute,
  createRoute,
  createRouter,
  lazyRouteComponent,
  redirect,
  type AnyRoute,
} from '@tanstack/react-router';
import { consoleUrl } from './api/urls';
import { ErrorScreen } from './shell/error-screen';
import { NotFound } from './shell/not-found';
import { Page } from './shell/page';
import { ProjectFrame } from './shell/project-frame';
import { stringSearchOptions, stringParams } from './shell/search-params';
import { readActivitySearch } from './screens/activity/activity-search';
import { readAuditSearch } from './screens/audit/audit-search';
import { type ConfigSearch, readConfigSearch } from './screens/config/config-search';
import { HealthAlerts } from './screens/change-health/health-alerts';
import { readCliLoginSearch } from './screens/cli-login/cli-login-search';
import { readRequestSearch, readRequestsSearch } from './screens/change-requests/requests-search';
import { readNewSchemaSearch, readSchemaSearch } from './editing/schema-table/schema-search';
import { RiskPrompt } from './editing/publishing/risk-prompt';
import { Notices } from './ui/notices';

const root = createRootRoute({ component: () => <Page alerts={<HealthAlerts />} />, notFoundComponent: NotFound });

const projects = createRoute({
  getParentRoute: () => root,
  path: '/',
  validateSearch: (search) => stringParams(search, 'q', 'setup'),
  component: lazyRouteComponent(() => import('./screens/home/home-screen'), 'HomeScreen'),
});

const project = createRoute({ getParentRoute: () => root, path: 'projects/$projectId', component: ProjectFrame });

const projectIndex = createRoute({
  getParentRoute: () => project,
  path: '/',
  beforeLoad: ({ params }) => {
    throw redirect({ to: '/projects/$projectId/configs', params, replace: true });
  },
});

const configs = createRoute({
  getParentRoute: () => project,
  path: 'configs',
  validateSearch: (search) => stringParams(search, 'q', 'prefix', 'differing', 'environments'),
  component: lazyRouteComponent(() => import('./screens/value-table/configs-screen'), 'ConfigsScreen'),
});

const config = createRoute({
  getParentRoute: () => project,
  path: 'configs/$key',
  validateSearch: (search): ConfigSearch => readConfigSearch(search),
  component: lazyRouteComponent(() => import('./screens/config/config-screen'), 'ConfigScreen'),
});

const newConfig = createRoute({
  getParentRoute: () => project,
  path: 'new-config',
  component: lazyRouteComponent(() => import('./screens/new-config/new-config-screen'), 'NewConfigScreen'),
});

/** The screens that exist both within a project and across all projects. */
const sharedRoutes = <Parent extends AnyRoute>(parent: Parent) => ({
  activity: createRoute({
    getParentRoute: () => parent,
    path: 'activity',
    validateSearch: readActivitySearch,
    component: lazyRouteComponent(() => import('./screens/activity/activity-screen'), 'ActivityScreen'),
  }),
  requests: createRoute({
    getParentRoute: () => parent,
    path: 'requests',
    validateSearch: readRequestsSearch,
    component: lazyRouteComponent(() => import('./screens/change-requests/requests-screen'), 'RequestsScreen'),
  }),
  request: createRoute({
    getParentRoute: () => parent,
    path: 'requests/$requestId',
    validateSearch: readRequestSearch,
    component: lazyRouteComponent(() => import('./screens/change-requests/request-screen'), 'RequestScreen'),
  }),
  rollouts: createRoute({
    getParentRoute: () => parent,
    path: 'requests/rollouts',
    component: lazyRouteComponent(() => import('./screens/rollouts/rollouts-screen'), 'RolloutsScreen'),
  }),
  rollout: createRoute({
    getParentRoute: () => parent,
    path: 'requests/$requestId/rollout',
    component: lazyRouteComponent(() => import('./screens/rollouts/rollout-screen'), 'RolloutScreen'),
  }),
  audit: createRoute({
    getParentRoute: () => parent,
    path: 'audit',
    validateSearch: readAuditSearch,
    component: lazyRouteComponent(() => import('./screens/audit/audit-screen'), 'AuditScreen'),
  }),
});

const projectRoutes = {
  ...sharedRoutes(project),
  changes: createRoute({
    getParentRoute: () => project,
    path: 'changes',
    component: lazyRouteComponent(() => import('./screens/drafts/drafts-screen'), 'DraftsScreen'),
  }),
  sharedConfigs: createRoute({
    getParentRoute: () => project,
    path: 'shared-configs',
    component: lazyRouteComponent(() => import('./screens/sharing/links-screen'), 'LinksScreen'),
  }),
  protection: createRoute({
    getParentRoute: () => project,
    path: 'protection',
    component: lazyRouteComponent(() => import('./screens/protection/protection-screen'), 'ProtectionScreen'),
  }),
  delegation: createRoute({
    getParentRoute: () => project,
    path: 'delegation',
    component: lazyRouteComponent(() => import('./screens/delegation/delegation-screen'), 'DelegationScreen'),
  }),
  retention: createRoute({
    getParentRoute: () => project,
    path: 'retention',
    component: lazyRouteComponent(() => import('./screens/retention/retention-screen'), 'RetentionScreen'),
  }),
  compare: createRoute({
    getParentRoute: () => project,
    path: 'compare',
    validateSearch: (search) => stringParams(search, 'left', 'right', 'at'),
    component: lazyRouteComponent(() => import('./screens/compare/compare-screen'), 'CompareScreen'),
  }),
  secrets: createRoute({
    getParentRoute: () => project,
    path: 'secrets',
    component: lazyRouteComponent(() => import('./screens/secrets/secrets-screen'), 'SecretsScreen'),
  }),
  settings: createRoute({
    getParentRoute: () => project,
    path: 'settings',
    component: lazyRouteComponent(() => import('./screens/settings/general-screen'), 'GeneralScreen'),
  }),
  environmentSettings: createRoute({
    getParentRoute: () => project,
    path: 'settings/environments',
    component: lazyRouteComponent(() => import('./screens/settings/environments-screen'), 'EnvironmentsScreen'),
  }),
  deleteProject: createRoute({
    getParentRoute: () => project,
    path: 'settings/delete',
    component: lazyRouteComponent(() => import('./screens/settings/delete-project-screen'), 'DeleteProjectScreen'),
  }),
  access: createRoute({
    getParentRoute: () => project,
    path: 'members',
    component: lazyRouteComponent(() => import('./screens/access/access-screen'), 'AccessScreen'),
  }),
  apiKey: createRoute({
    getParentRoute: () => project,
    path: 'api-key',
    component: lazyRouteComponent(() => import('./screens/api-key/api-key-screen'), 'ApiKeyScreen'),
  }),
  webhooks: createRoute({
    getParentRoute: () => project,
    path: 'webhooks',
    component: lazyRouteComponent(() => import('./screens/webhooks/webhooks-screen'), 'WebhooksScreen'),
  }),
  webhook: createRoute({
    getParentRoute: () => project,
    path: 'webhooks/$webhookId',
    component: lazyRouteComponent(() => import('./screens/webhooks/webhook-screen'), 'WebhookScreen'),
  }),
};

const globalRoutes = {
  ...sharedRoutes(root),
  drafts: createRoute({
    getParentRoute: () => root,
    path: 'drafts',
    component: lazyRouteComponent(() => import('./screens/drafts/drafts-screen'), 'AllDraftsScreen'),
  }),
  schemas: createRoute({
    getParentRoute: () => root,
    path: 'schemas',
    validateSearch: (search) => stringParams(search, 'q', 'project'),
    component: lazyRouteComponent(() => import('./screens/schemas/schemas-screen'), 'SchemasScreen'),
  }),
  schema: createRoute({
    getParentRoute: () => root,
    path: 'schemas/$schemaId',
    validateSearch: readSchemaSearch,
    component: lazyRouteComponent(() => import('./screens/schemas/schema-screen'), 'SchemaScreen'),
  }),
  newSchema: createRoute({
    getParentRoute: () => root,
    path: 'new-schema',
    validateSearch: readNewSchemaSearch,
    component: lazyRouteComponent(() => import('./screens/schemas/new-schema-screen'), 'NewSchemaScreen'),
  }),
  search: createRoute({
    getParentRoute: () => root,
    path: 'search',
    validateSearch: (search) => stringParams(search, 'q'),
    component: lazyRouteComponent(() => import('./screens/search/search-screen'), 'SearchScreen'),
  }),
  users: createRoute({
    getParentRoute: () => root,
    path: 'users',
    validateSearch: (search) => stringParams(search, 'q'),
    component: lazyRouteComponent(() => import('./screens/users/users-screen'), 'UsersScreen'),
  }),
  user: createRoute({
    getParentRoute: () => root,
    path: 'users/$userId',
    component: lazyRouteComponent(() => import('./screens/users/user-screen'), 'UserScreen'),
  }),
  teams: createRoute({
    getParentRoute: () => root,
    path: 'teams',
    validateSearch: (search) => stringParams(search, 'q'),
    component: lazyRouteComponent(() => import('./screens/teams/teams-screen'), 'TeamsScreen'),
  }),
  team: createRoute({
    getParentRoute: () => root,
    path: 'teams/$teamId',
    component: lazyRouteComponent(() => import('./screens/teams/team-screen'), 'TeamScreen'),
  }),
  accessReview: createRoute({
    getParentRoute: () => root,
    path: 'access-review',
    component: lazyRouteComponent(() => import('./screens/audit/access-review-screen'), 'AccessReviewScreen'),
  }),
  cluster: createRoute({
    getParentRoute: () => root,
    path: 'cluster',
    component: lazyRouteComponent(() => import('./screens/cluster/cluster-screen'), 'ClusterScreen'),
  }),
  account: createRoute({
    getParentRoute: () => root,
    path: 'account',
    component: lazyRouteComponent(() => import('./screens/account/account-screen'), 'AccountScreen'),
  }),
  signedIn: createRoute({
    getParentRoute: () => root,
    path: 'signed-in',
    component: lazyRouteComponent(() => import('./shell/sign-in/signed-in-screen'), 'SignedInScreen'),
  }),
  cliLogin: createRoute({
    getParentRoute: () => root,
    path: 'cg',
    validateSearch: readCliLoginSearch,
    component: lazyRouteComponent(() => import('./screens/cli-login/cli-login-screen'), 'CliLoginScreen'),
  }),
};

export const router = createRouter({
  routeTree: root.addChildren([
    projects,
    project.addChildren([projectIndex, configs, config, newConfig, ...Object.values(projectRoutes)]),
    ...Object.values(globalRoutes),
  ]),
  basepath: consoleUrl.pathname,
  ...stringSearchOptions,
  defaultPreload: 'intent',
  scrollRestoration: true,
  defaultErrorComponent: ErrorScreen,
  // Loading a screen's code can take a while on a slow network.
  defaultPendingComponent: () => <Skeleton h={320} role="status" aria-label="Loading" />,
  defaultPendingMs: 400,
  defaultPendingMinMs: 0,
  // Inside the router, because warnings and notifications contain links.
  InnerWrap: ({ children }) => (
    <>
      {children}
      <RiskPrompt />
      <Notices />
    </>
  ),
});

declare module '@tanstack/react-router' {
  interface Register {
    router: typeof router;
  }
}
