import { newestClusterVersion } from '../../apps/server/src/common/release';
import type { ApiClient } from '../support/api-client';
import { CompanyAccounts } from '../support/company-accounts';
import { eventually } from '../support/eventually';
import type { PendingChange } from './story/change-requests';
import { tellChangeRequests, tellEarlierChangeRequests } from './story/change-requests';
import { tellChangesets } from './story/changesets';
import { tellEnvironments } from './story/environments';
import type { StoryApiKey, ToldSchema } from './story/first-routes';
import { tellFirstRoutes } from './story/first-routes';
import { tellImports } from './story/imports';
import type { RepeatableRequest } from './story/repeats';
import { tellRepeats } from './story/repeats';
import { tellRestores } from './story/restores';
import { tellSecrets } from './story/secrets';
import type { SsoCredentials } from './story/sso';
import { tellLeaver, tellSso } from './story/sso';
import { Storyteller } from './story/storyteller';
import { tellTokenOfOneDay, tellTokens } from './story/tokens';
import type { ToldWebhook } from './story/webhooks';
import { Receivers, tellChatWebhook, tellUnheardWebhook, tellWebhooks } from './story/webhooks';

/**
 * The resources that the recorded requests refer to. Deleted ones are included, because they still have a history or
 * return 404.
 */
export interface Story {
  readonly users: readonly string[];
  readonly projects: readonly StoryProject[];
  readonly schemas: readonly ToldSchema[];
  readonly apiKeys: readonly StoryApiKey[];
  readonly changesets: readonly string[];
  /** API tokens: valid, revoked and expired ones. */
  readonly tokens: readonly string[];
  readonly webhooks: readonly ToldWebhook[];
  readonly repeats: readonly RepeatableRequest[];
  readonly changeRequests: readonly string[];
  /** The log indexes of the latest config changes. */
  readonly activity: readonly number[];
  readonly pendingChanges: readonly PendingChange[];
  readonly sso: SsoCredentials;
}

type StartNode = (daysAgo: number, variables: Readonly<Record<string, string>>) => Promise<string>;

export interface StoryProject {
  readonly id: string;
  /** The latest version of every key that ever existed. */
  readonly configs: Readonly<Record<string, number>>;
}

/**
 * Populates an empty node through the public API, so that every later build can run the same scenario. Afterwards every
 * table has rows, and one resource of each kind has been deleted. `nodeAt` starts or restarts the node with its clock
 * set back by the given number of days, and returns its URL. This is needed because some things expire only after a
 * day.
 */
export async function tellStory(nodeAt: StartNode): Promise<Story> {
  const receivers = await Receivers.start();
  const sso = await CompanyAccounts.start();
  const tellerAt = async (daysAgo: number): Promise<Storyteller> => {
    const url = await nodeAt(daysAgo, { ...sso.variables, OIDC_ADMIN_GROUP: 'operators' });
    sso.serve({ url });
    return Storyteller.on(url);
  };
  try {
    const before = await tellerAt(2);
    await succeedItself(before.admin);
    await before.admin.logIn();
    await untilNewestVersion(before.admin);
    const expired = await tellTokenOfOneDay(before);
    const unheard = await tellUnheardWebhook(before, receivers);
    const earlierRequests = await tellEarlierChangeRequests(before, Date.now() - 2 * 24 * 3_600_000);
    const leaver = await tellLeaver(sso);

    const teller = await tellerAt(0);
    const first = await tellFirstRoutes(teller);
    const together = await tellChangesets(teller, first);
    const tea = await tellEnvironments(teller, first);
    const garden = await tellImports(teller);
    const repeats = await tellRepeats(teller, first);
    const tokens = await tellTokens(teller, first, tea.project);
    const secrets = await tellSecrets(teller, first);
    const requests = await tellChangeRequests(teller, first, earlierRequests);
    const signedIn = await tellSso(teller, sso, leaver);
    const restored = await tellRestores(teller, first);
    const webhooks = [
      ...(await tellWebhooks(teller, first, receivers, unheard)),
      await tellChatWebhook(teller, tea.project, receivers),
    ];

    const activity = await teller.admin.ask<{ items: readonly { index: number }[] }>('GET', '/v1/activity?limit=12');
    const projects = new Set([
      ...[...first.projects, ...together.projects, tea.project, ...tea.environments, garden.project],
      ...secrets.projects,
      ...requests.projects,
      ...[signedIn, restored, ...webhooks].map(({ projectId }) => projectId),
    ]);
    return {
      users: [...first.users, ...signedIn.users, restored.userId],
      projects: [...projects].map((id) => ({ id, configs: teller.versionsIn(id) })),
      schemas: [
        ...first.schemas,
        ...[tea.schema, ...garden.schemas, restored.schemaId].map((id) => ({ id, versions: 1 })),
      ],
      apiKeys: [
        ...first.apiKeys,
        ...tea.apiKeys.map((apiKey) => ({ apiKey, configs: ['checkout', 'banner'] })),
        ...secrets.apiKeys,
      ],
      changesets: [...together.changesets, ...tea.changesets, ...garden.changesets],
      tokens: [...tokens, expired, signedIn.credentials.apiTokens.developer, signedIn.credentials.apiTokens.operator],
      webhooks,
      repeats,
      changeRequests: requests.requests,
      activity: activity.items.map(({ index }) => index),
      pendingChanges: requests.pending,
      sso: signedIn.credentials,
    };
  } finally {
    await receivers.stop();
    await sso.close();
  }
}

/** Until then the node behaves as during an upgrade, and rejects features that the first release lacks. */
const untilNewestVersion = (admin: ApiClient): Promise<true> =>
  eventually('the cluster runs at the newest version', async () => {
    const { clusterVersion } = await admin.ask<{ clusterVersion: number }>('GET', '/v1/cluster');
    return clusterVersion === newestClusterVersion;
  });

/** Restores the empty node's own backup into it, so that its state includes a former cluster. */
export async function succeedItself(admin: ApiClient): Promise<void> {
  const headers = { authorization: admin.authorization };
  const backup = await fetch(`${admin.url}/v1/cluster/backup`, { headers });
  const restored = await fetch(`${admin.url}/v1/cluster/restore`, {
    method: 'POST',
    headers: { ...headers, 'content-type': 'application/gzip' },
    body: await backup.arrayBuffer(),
  });
  if (!restored.ok) throw new Error(`the restore returned ${restored.status}: ${await restored.text()}`);
}
