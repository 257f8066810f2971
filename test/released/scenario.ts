import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { newestClusterVersion } from '../../apps/server/src/common/release';
import type { ApiClient } from '../support/http/api-client';
import { SsoSetup } from '../support/access/sso-setup';
import { eventually } from '../support/common/eventually';
import { seedAcknowledgements } from './scenario/acknowledgements';
import { seedChangeHealth } from './scenario/change-health';
import {
  type PendingChange,
  requestsInEveryState,
  seedChangeRequests,
  seedEarlierChangeRequests,
} from './scenario/change-requests';
import { seedChangesets } from './scenario/changesets';
import { seedEnvironments } from './scenario/environments';
import { type ScenarioApiKey, seedBasics, type SeededSchema } from './scenario/basics';
import { seedImports } from './scenario/imports';
import { type RepeatableRequest, seedIdempotentRequests } from './scenario/idempotent-requests';
import { seedNamedKeys } from './scenario/named-keys';
import { seedPartialPromotions } from './scenario/partial-promotions';
import { seedRestartTurns } from './scenario/restart-turns';
import { seedRestores } from './scenario/restores';
import { seedRetention } from './scenario/retention';
import { seedRolloutEvidence, untilRecoveriesEnd } from './scenario/rollout-evidence';
import { seedRollouts } from './scenario/rollouts';
import { type PendingRotation, seedRotations } from './scenario/rotations';
import { seedSecrets } from './scenario/secrets';
import { seedSharedConfigs } from './scenario/shared-configs';
import { seedLeaver, seedSso, type SsoCredentials } from './scenario/sso';
import { Seeder } from './scenario/seeder';
import { seedTeams } from './scenario/teams';
import { seedOneDayToken, seedTokens } from './scenario/tokens';
import { seedValueChanges } from './scenario/value-changes';
import {
  Receivers,
  seedChatWebhook,
  type SeededWebhook,
  seedFailingWebhook,
  seedThrottledWebhook,
  seedWebhooks,
} from './scenario/webhooks';

/**
 * The resources that the recorded requests refer to. Deleted ones are included, because they still have a history or
 * return 404.
 */
export interface Scenario {
  readonly users: readonly string[];
  readonly teams: readonly string[];
  readonly projects: readonly ScenarioProject[];
  readonly schemas: readonly SeededSchema[];
  readonly apiKeys: readonly ScenarioApiKey[];
  readonly changesets: readonly string[];
  /** API tokens: valid, revoked and expired ones. */
  readonly tokens: readonly string[];
  /** The projects in which the tokens have different roles. */
  readonly tokenProjects: readonly string[];
  readonly webhooks: readonly SeededWebhook[];
  /** Requests with an Idempotency-Key, which later builds must replay. */
  readonly repeats: readonly RepeatableRequest[];
  readonly changeRequests: readonly string[];
  readonly rollouts: readonly string[];
  /** The API key of a project with a text config `nginx.conf` and a config `application`. */
  readonly springApiKey: string;
  /** The log indexes of the latest config changes. */
  readonly activity: readonly number[];
  /** The log indexes of changes with a verdict on their health. */
  readonly watchedChanges: readonly number[];
  readonly pendingChanges: readonly PendingChange[];
  readonly pendingRotation: PendingRotation;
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
  const prometheus = createServer((_request, response) => {
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify({ status: 'success', data: { resultType: 'scalar', result: [0, '0'] } }));
  });
  await once(prometheus.listen(0, '127.0.0.1'), 'listening');
  const PROMETHEUS_URL = `http://127.0.0.1:${(prometheus.address() as AddressInfo).port}`;
  const seederAt = async (daysAgo: number): Promise<Seeder> => {
    const url = await nodeAt(daysAgo, { ...sso.variables, OIDC_ADMIN_GROUP: 'operators', PROMETHEUS_URL });
    sso.serve({ url });
    return Seeder.on(url);
  };
  try {
    const earlySeeder = await seederAt(2);
    await restoreOwnBackup(earlySeeder.admin);
    await earlySeeder.admin.logIn();
    await untilNewestVersion(earlySeeder.admin);
    const turns = await seedRestartTurns(earlySeeder, receivers);
    const health = await seedChangeHealth(earlySeeder, receivers);
    const expired = await seedOneDayToken(earlySeeder);
    const failingWebhook = await seedFailingWebhook(earlySeeder, receivers);
    const earlyMs = Date.now() - 2 * 24 * 3_600_000;
    const earlierRequests = await seedEarlierChangeRequests(earlySeeder, earlyMs);
    const retention = await seedRetention(earlySeeder, earlyMs);
    const leaver = await seedLeaver(sso);

    const seeder = await seederAt(0);
    const basics = await seedBasics(seeder);
    for (const { projectId } of [turns, health]) await seeder.grant(projectId, basics.olga, 'viewer');
    const changesets = await seedChangesets(seeder, basics);
    const tea = await seedEnvironments(seeder, basics);
    const garden = await seedImports(seeder);
    const repeats = await seedIdempotentRequests(seeder, basics);
    const tokens = await seedTokens(seeder, basics, tea.project);
    const secrets = await seedSecrets(seeder, basics);
    const dueAt = new Date(Date.now() + 12 * 3_600_000).toISOString();
    const requests = await seedChangeRequests(seeder, basics, earlierRequests, dueAt);
    const acknowledgements = await seedAcknowledgements(seeder, basics);
    const rollouts = await seedRollouts(seeder, basics);
    const rotations = await seedRotations(seeder, basics);
    const teams = await seedTeams(seeder, basics);
    const shared = await seedSharedConfigs(seeder, basics);
    const evidence = await seedRolloutEvidence(seeder, basics);
    const lastHaltAtMs = Date.now();
    const values = await seedValueChanges(seeder, basics, dueAt);
    const namedKeys = await seedNamedKeys(seeder, basics);
    const promotions = await seedPartialPromotions(seeder, basics, dueAt);
    const signedIn = await seedSso(seeder, sso, leaver);
    const restored = await seedRestores(seeder, basics);
    await untilRecoveriesEnd(lastHaltAtMs);
    await evidence.disconnect();
    const webhooks = [
      ...(await seedWebhooks(seeder, basics, receivers, failingWebhook)),
      await seedChatWebhook(seeder, tea.project, receivers, 'slack'),
      await seedChatWebhook(seeder, rotations.projectId, receivers, 'teams'),
      await seedThrottledWebhook(seeder, garden.project, receivers),
      health.webhook,
      turns.webhook,
    ];

    const activity = await seeder.admin.call<{ items: readonly { index: number }[] }>('GET', '/v1/activity?limit=30');
    const projects = new Set([
      ...basics.projects,
      ...changesets.projects,
      tea.project,
      ...tea.environments,
      garden.project,
      ...secrets.projects,
      ...requests.projects,
      ...acknowledgements.projects,
      ...values.projects,
      ...promotions.projects,
      ...teams.projects,
      ...shared.projects,
      ...[signedIn, restored, retention, rollouts, rotations, evidence, namedKeys, ...webhooks].map(
        ({ projectId }) => projectId,
      ),
    ]);
    for (const id of projects) await seeder.recordCurrentVersions(id);
    return {
      users: [...basics.users, ...signedIn.users, restored.userId, ...retention.users],
      teams: teams.teams,
      projects: [...projects].map((id) => ({ id, configs: seeder.versionsIn(id) })),
      schemas: [
        ...basics.schemas,
        ...[tea.schema, ...garden.schemas, restored.schemaId, values.schema].map((id) => ({ id, versions: 1 })),
      ],
      apiKeys: [
        ...basics.apiKeys,
        ...tea.apiKeys.map((apiKey) => ({ apiKey, configs: ['checkout', 'banner'] })),
        ...secrets.apiKeys,
        ...values.apiKeys,
        rollouts.apiKey,
        rotations.apiKey,
        ...namedKeys.apiKeys,
        ...shared.apiKeys,
      ],
      changesets: [...changesets.changesets, ...promotions.changesets, ...tea.changesets, ...garden.changesets],
      tokens: [
        ...tokens,
        expired,
        signedIn.credentials.apiTokens.developer,
        signedIn.credentials.apiTokens.operator,
        teams.manageToken,
      ],
      tokenProjects: [tea.project, ...tea.environments.slice(1, 2), signedIn.projectId, teams.tokenProject],
      webhooks,
      repeats,
      changeRequests: await requestsInEveryState(seeder.admin),
      rollouts: [...rollouts.rollouts, ...rotations.rollouts, ...shared.rollouts, ...evidence.rollouts],
      springApiKey: values.apiKeys[0]?.apiKey ?? '',
      activity: activity.items.map(({ index }) => index),
      watchedChanges: health.changes,
      pendingChanges: [...requests.pending, ...values.pending, promotions.pending],
      pendingRotation: rotations.pending,
      sso: signedIn.credentials,
    };
  } finally {
    prometheus.close();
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
