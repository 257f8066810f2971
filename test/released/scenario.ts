import { newestClusterVersion } from '../../apps/server/src/common/release';
import type { ApiClient } from '../support/api-client';
import { SsoSetup } from '../support/sso-setup';
import { eventually } from '../support/eventually';
import type { PendingChange } from './scenario/change-requests';
import { seedChangeRequests, seedEarlierChangeRequests } from './scenario/change-requests';
import { seedChangesets } from './scenario/changesets';
import { seedEnvironments } from './scenario/environments';
import type { ScenarioApiKey, SeededSchema } from './scenario/basics';
import { seedBasics } from './scenario/basics';
import { seedImports } from './scenario/imports';
import type { RepeatableRequest } from './scenario/idempotent-requests';
import { seedIdempotentRequests } from './scenario/idempotent-requests';
import { seedRestores } from './scenario/restores';
import { seedSecrets } from './scenario/secrets';
import type { SsoCredentials } from './scenario/sso';
import { seedLeaver, seedSso } from './scenario/sso';
import { Seeder } from './scenario/seeder';
import { seedOneDayToken, seedTokens } from './scenario/tokens';
import type { SeededWebhook } from './scenario/webhooks';
import { Receivers, seedChatWebhook, seedFailingWebhook, seedWebhooks } from './scenario/webhooks';

/**
 * The resources that the recorded requests refer to. Deleted ones are included, because they still have a history or
 * return 404.
 */
export interface Scenario {
  readonly users: readonly string[];
  readonly projects: readonly ScenarioProject[];
  readonly schemas: readonly SeededSchema[];
  readonly apiKeys: readonly ScenarioApiKey[];
  readonly changesets: readonly string[];
  /** API tokens: valid, revoked and expired ones. */
  readonly tokens: readonly string[];
  readonly webhooks: readonly SeededWebhook[];
  /** Requests with an Idempotency-Key, which later builds must replay. */
  readonly repeats: readonly RepeatableRequest[];
  readonly changeRequests: readonly string[];
  /** The log indexes of the latest config changes. */
  readonly activity: readonly number[];
  readonly pendingChanges: readonly PendingChange[];
  readonly sso: SsoCredentials;
}

type StartNode = (daysAgo: number, variables: Readonly<Record<string, string>>) => Promise<string>;

export interface ScenarioProject {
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
export async function runScenario(nodeAt: StartNode): Promise<Scenario> {
  const receivers = await Receivers.start();
  const sso = await SsoSetup.start();
  const seederAt = async (daysAgo: number): Promise<Seeder> => {
    const url = await nodeAt(daysAgo, { ...sso.variables, OIDC_ADMIN_GROUP: 'operators' });
    sso.serve({ url });
    return Seeder.on(url);
  };
  try {
    const earlySeeder = await seederAt(2);
    await restoreOwnBackup(earlySeeder.admin);
    await earlySeeder.admin.logIn();
    await untilNewestVersion(earlySeeder.admin);
    const expired = await seedOneDayToken(earlySeeder);
    const failingWebhook = await seedFailingWebhook(earlySeeder, receivers);
    const earlierRequests = await seedEarlierChangeRequests(earlySeeder, Date.now() - 2 * 24 * 3_600_000);
    const leaver = await seedLeaver(sso);

    const seeder = await seederAt(0);
    const basics = await seedBasics(seeder);
    const changesets = await seedChangesets(seeder, basics);
    const tea = await seedEnvironments(seeder, basics);
    const garden = await seedImports(seeder);
    const repeats = await seedIdempotentRequests(seeder, basics);
    const tokens = await seedTokens(seeder, basics, tea.project);
    const secrets = await seedSecrets(seeder, basics);
    const requests = await seedChangeRequests(seeder, basics, earlierRequests);
    const signedIn = await seedSso(seeder, sso, leaver);
    const restored = await seedRestores(seeder, basics);
    const webhooks = [
      ...(await seedWebhooks(seeder, basics, receivers, failingWebhook)),
      await seedChatWebhook(seeder, tea.project, receivers),
    ];

    const activity = await seeder.admin.call<{ items: readonly { index: number }[] }>('GET', '/v1/activity?limit=12');
    const projects = new Set([
      ...basics.projects,
      ...changesets.projects,
      tea.project,
      ...tea.environments,
      garden.project,
      ...secrets.projects,
      ...requests.projects,
      ...[signedIn, restored, ...webhooks].map(({ projectId }) => projectId),
    ]);
    return {
      users: [...basics.users, ...signedIn.users, restored.userId],
      projects: [...projects].map((id) => ({ id, configs: seeder.versionsIn(id) })),
      schemas: [
        ...basics.schemas,
        ...[tea.schema, ...garden.schemas, restored.schemaId].map((id) => ({ id, versions: 1 })),
      ],
      apiKeys: [
        ...basics.apiKeys,
        ...tea.apiKeys.map((apiKey) => ({ apiKey, configs: ['checkout', 'banner'] })),
        ...secrets.apiKeys,
      ],
      changesets: [...changesets.changesets, ...tea.changesets, ...garden.changesets],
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

/**
 * Until the cluster version is raised, the node behaves as during an upgrade and rejects features that the first
 * release lacks.
 */
const untilNewestVersion = (admin: ApiClient): Promise<true> =>
  eventually('the cluster runs at the newest version', async () => {
    const { clusterVersion } = await admin.call<{ clusterVersion: number }>('GET', '/v1/cluster');
    return clusterVersion === newestClusterVersion;
  });

/** Restores the empty node's own backup into it, so that its state includes a former cluster. */
export async function restoreOwnBackup(admin: ApiClient): Promise<void> {
  const headers = { authorization: admin.authorization };
  const backup = await fetch(`${admin.url}/v1/cluster/backup`, { headers });
  const restored = await fetch(`${admin.url}/v1/cluster/restore`, {
    method: 'POST',
    headers: { ...headers, 'content-type': 'application/gzip' },
    body: await backup.arrayBuffer(),
  });
  if (!restored.ok) throw new Error(`the restore returned ${restored.status}: ${await restored.text()}`);
}
