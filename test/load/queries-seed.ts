import { beginSession } from '../../apps/server/src/auth/commands/begin-session.command';
import { ConsensusService } from '../../apps/server/src/consensus/consensus.service';
import { ConsensusNode } from '../../apps/server/src/consensus/consensus-node';
import { createApp } from '../../apps/server/src/create-app';
import { parseSettings } from '../../apps/server/src/common/settings/settings';
import { Deadline } from '../../apps/server/src/common/deadline';
import type { RequestContext } from '../../apps/server/src/common/http/request-context';
import { applyChangeset } from '../../apps/server/src/changesets/commands/apply-changeset.command';
import { createConfig } from '../../apps/server/src/configs/commands/create-config.command';
import { deleteConfig } from '../../apps/server/src/configs/commands/delete-config.command';
import { updateConfig } from '../../apps/server/src/configs/commands/update-config.command';
import { createProject } from '../../apps/server/src/projects/commands/create-project.command';
import { hashApiKey } from '../../apps/server/src/projects/api-key';
import {
  openChangeRequest,
  openChangeRequestV2,
} from '../../apps/server/src/change-requests/commands/open-change-request.command';
import { controlRollout } from '../../apps/server/src/rollouts/commands/control-rollout.command';
import { startRollout } from '../../apps/server/src/rollouts/commands/start-rollout.command';
import { defaultStages } from '../../apps/server/src/rollouts/core/stages.rules';
import { createSchema } from '../../apps/server/src/schemas/commands/create-schema.command';
import { createUser } from '../../apps/server/src/users/commands/create-user.command';
import { users } from '../../apps/server/src/users/users.table';
import { newestClusterVersion } from '../../apps/server/src/common/release';
import { createEnvironment } from '../../apps/server/src/environments/commands/create-environment.command';
import { createWebhook } from '../../apps/server/src/webhooks/commands/create-webhook.command';
import { recordWebhookProgress } from '../../apps/server/src/webhooks/commands/record-webhook-progress.command';
import { messageIdOf } from '../../apps/server/src/webhooks/webhook-message';
import { eventually } from '../support/eventually';

export interface SeedCounts {
  readonly configs: number;
  readonly revisions: number;
  /** Configs are spread evenly across the schemas. */
  readonly schemas?: number;
  /** Sessions, assigned to users round-robin. */
  readonly logins?: number;
}

/** Describes the seeded data. The first project has half of all configs, and the others share the rest. */
export interface SeededData {
  readonly projects: readonly string[];
  readonly users: readonly string[];
  readonly configsOf: (project: number) => number;
  /**
   * The latest version of the most frequently changed config, which gets a tenth of all revisions if there are enough
   * updates.
   */
  readonly deepVersion: number;
  readonly firstAt: string;
  readonly lastAt: string;
  readonly lastIndex: number;
  /** A webhook of the first project. It subscribes to no event that occurs here. */
  readonly webhookId: string;
  readonly deliveryId: string;
  /** An environment of the first project, with the config `own`. */
  readonly environmentId: string;
  /** A changeset that creates configs. */
  readonly changesetId: string;
  /** An open change request. */
  readonly requestId: string;
  /** A halted rollout. */
  readonly rolloutId: string;
}

const smallProjects = 49;
const userCount = 2_000;
/** Commands in flight. The log accepts a few thousand before it rejects more. */
const maxInFlight = 2_048;
/** Persistence is the bottleneck, and a node rejects writes when its database lags too far behind. */
const maxFlushLag = 4_096;

export const keyOf = (n: number): string => `service-${n % 97}.area-${n % 13}.config-${String(n).padStart(6, '0')}`;

/** Returns the API key of the project at this index. */
export const apiKeyOf = (project: number): string => `cfg_${String(project).padStart(43, '0')}`;

/** Returns about 400 bytes of JSON. One config in a thousand contains the word "needle". */
export function contentOf(n: number, version: number): string {
  const word = (seed: number): string => ((n * 2_654_435_761 + version * 40_503 + seed * 97) >>> 0).toString(36);
  const endpoints = Array.from({ length: 4 }, (_, at) => ({
    host: `${word(at)}.example.com`,
    port: 8000 + at,
    token: word(at + 9),
  }));
  const note = n % 1_000 === 7 ? 'Needle in the haystack' : `version ${version} of ${word(50)}`;
  return JSON.stringify({ name: keyOf(n), endpoints, flags: { beta: n % 2 === 0, region: 'eu-west-1' }, note });
}

/** Returns the payload that the API would propose for the nth config, without the project ID. */
export function configPayload(n: number, version: number, schemaCount = 500) {
  const schemaId = `schema-${n % schemaCount}`;
  return { key: keyOf(n), schemaId, content: contentOf(n, version), closure: [{ schemaId, version: 1 }] };
}

/** Seeds the data through the log, state machine and persister. Bypassing HTTP takes minutes instead of an hour. */
export async function seedDatabase(
  variables: Readonly<Record<string, string>>,
  { configs, revisions, schemas: schemaCount = 500, logins = 0 }: SeedCounts,
): Promise<SeededData> {
  const app = await createApp({
    settings: parseSettings({ ...variables }),
    onFatal: (error) => {
      throw error;
    },
  });
  await app.init();
  await app.get(ConsensusNode).started;
  const consensus = app.get(ConsensusService);
  const firstAt = new Date().toISOString();
  const { value: admin } = consensus.state.of(users).all()[Symbol.iterator]().next();
  if (!admin) throw new Error('the node has no administrator');
  const userIds = Array.from({ length: userCount }, (_, n) => `user-${n}`);
  const projectIds = Array.from({ length: smallProjects + 1 }, (_, n) => `project-${n}`);
  const largeProjectSize = Math.ceil(configs / 2);
  const projectOf = (n: number): string => projectIds[n < largeProjectSize ? 0 : 1 + (n % smallProjects)] ?? '';
  const asUser = (actorId: string): RequestContext => contextOf(actorId);

  await runBatched(consensus, userCount, (n) =>
    consensus.execute(
      createUser,
      {
        userId: `user-${n}`,
        email: `user-${n}@team-${n % 40}.example.com`,
        name: `User ${n}`,
        passwordHash: '-',
        isAdmin: true,
      },
      asUser(admin.id),
    ),
  );
  await runBatched(consensus, projectIds.length, (n) =>
    consensus.execute(
      createProject,
      {
        projectId: `project-${n}`,
        name: `Project ${n}`,
        description: null,
        apiKeyHash: hashApiKey(apiKeyOf(n)),
        apiKeyHint: 'hint',
      },
      asUser(admin.id),
    ),
  );
  await runBatched(consensus, schemaCount, (n) =>
    consensus.execute(
      createSchema,
      {
        schemaId: `schema-${n}`,
        name: `Schema ${n}`,
        description: null,
        content: '{"type":["object","string"]}',
        draft: '2020-12',
        schemaUri: null,
        references: [],
        closure: [],
      },
      asUser(admin.id),
    ),
  );
  await runBatched(consensus, logins, (n) =>
    consensus.execute(
      beginSession,
      {
        familyId: `login-${n}`,
        userId: userIds[n % userCount] ?? '',
        tokenHash: `hash of ${n}`,
        checkedPasswordHash: '-',
        ttlMs: 86_400_000,
      },
      asUser(admin.id),
    ),
  );
  const payloadFor = (n: number, version: number) => ({
    projectId: projectOf(n),
    ...configPayload(n, version, schemaCount),
  });
  // One user makes almost no changes, so that one filter is highly selective.
  const actorOf = (n: number): string => userIds[n % 100_000 === 99 ? 1 : 2 + (n % 50)] ?? '';
  await runBatched(consensus, configs, (n) => consensus.execute(createConfig, payloadFor(n, 1), asUser(actorOf(n))));
  const versions = new Uint32Array(configs).fill(1);
  const deepRevisions = Math.max(10, Math.floor(revisions / 10));
  await runBatched(consensus, revisions - configs, (i) => {
    const n = i < deepRevisions ? 0 : (i * 7_919) % configs;
    const version = (versions[n] = (versions[n] ?? 1) + 1);
    const payload = { ...payloadFor(n, version), namesSchema: false, expectedVersion: null, ifMatch: null };
    return consensus.execute(updateConfig, payload, asUser(actorOf(i)));
  });
  await runBatched(consensus, 20, (n) =>
    consensus.execute(
      deleteConfig,
      { projectId: projectOf(configs - 1 - n), key: keyOf(configs - 1 - n), expectedVersion: null, ifMatch: null },
      asUser(admin.id),
    ),
  );
  const [webhookId, changesetId] = ['webhook-0', 'changeset-0'];
  const [projectId = ''] = projectIds;
  const { key, ...fields } = configPayload(configs, 1, schemaCount);
  await eventually('the cluster version is raised', () => consensus.state.clusterVersion >= newestClusterVersion);
  const webhook = { projectId, webhookId, url: 'https://receiver.invalid/', description: null, secret: 'whsec_' };
  await consensus.execute(createWebhook, { ...webhook, events: ['project.api-key-regenerated'] }, asUser(admin.id));
  const environmentId = 'environment-0';
  const environment = { projectId, environmentId, name: 'staging', description: null };
  const noApiKey = { apiKeyHash: 'hash of no key', apiKeyHint: 'none' };
  await consensus.execute(createEnvironment, { ...environment, ...noApiKey }, asUser(admin.id));
  const created = { operation: 'create' as const, expectedVersion: null, ...fields };
  const items = [
    { ...created, projectId, key },
    { ...created, projectId, key: 'logback.xml', content: '"<root level=\'${level:INFO}\'/>"' },
    { ...created, projectId: environmentId, key: 'own' },
  ];
  const changeset = { changesetId, title: 'Together', note: null, reverts: null, items };
  const { index } = (await consensus.execute(applyChangeset, changeset, asUser(admin.id))).result;
  const operation = 'delete' as const;
  const removal = { operation, projectId: environmentId, key: 'own', expectedVersion: 1, ifMatch: null };
  const requestId = 'request-0';
  const request = { requestId, title: 'Remove it', note: null, publishAt: null, until: null, timeZone: null };
  await consensus.execute(
    openChangeRequest,
    { ...request, authors: [], source: null, items: [removal] },
    asUser(admin.id),
  );
  const rolloutId = 'request-1';
  const update = { ...fields, ...removal, operation: 'update', namesSchema: false } as const;
  const staged = { title: 'In stages', note: null, items: [update] };
  const options = { authors: [], source: null, stages: JSON.stringify(defaultStages) };
  await consensus.execute(
    openChangeRequestV2,
    { ...request, ...staged, ...options, requestId: rolloutId },
    asUser(admin.id),
  );
  const apps = [{ app: 'shop', cut: 0, reportCut: null, picked: [] }];
  await consensus.execute(
    startRollout,
    { ...staged, changesetId: rolloutId, reverts: null, request: 'now', apps },
    asUser(admin.id),
  );
  await consensus.execute(controlRollout, { requestId: rolloutId, action: 'halt', note: null }, asUser(admin.id));
  const sent = { index, type: 'config.changed', attempts: 1, lastResult: '204', nextAttemptAt: null };
  const deliveries = [{ ...sent, lastAttemptAt: new Date().toISOString() }];
  const progress = { webhookId, position: index, failingSince: null, deliveries };
  await consensus.executeAsSystem(recordWebhookProgress, { webhooks: [progress] });
  const deliveryId = messageIdOf(consensus.status().clusterId ?? '', webhookId, index);
  await consensus.waitForFlush(Deadline.after(600_000));
  await app.close();
  const configsOf = (project: number): number =>
    project === 0 ? largeProjectSize : Math.floor((configs - largeProjectSize) / smallProjects);
  return {
    projects: projectIds,
    users: userIds,
    configsOf,
    deepVersion: versions[0] ?? 1,
    firstAt,
    lastAt: new Date().toISOString(),
    lastIndex: consensus.appliedIndex,
    webhookId,
    deliveryId,
    environmentId,
    changesetId,
    requestId,
    rolloutId,
  };
}

let requestCount = 0;

export function contextOf(actorId: string): RequestContext {
  const id = `fill-${++requestCount}`;
  return {
    requestId: id,
    trace: null,
    deadline: Deadline.after(600_000),
    idempotencyKey: null,
    ifMatch: null,
    ifNoneMatch: null,
    address: '127.0.0.1',
    fingerprint: id,
    actorId,
    commandId: id,
    apiKeyProjectId: null,
  };
}

/** Runs the commands in concurrent batches. Order is preserved, because proposing is synchronous up to the log. */
async function runBatched(
  consensus: ConsensusService,
  count: number,
  work: (n: number) => Promise<unknown>,
): Promise<void> {
  for (let from = 0; from < count; from += maxInFlight) {
    await consensus.waitForFlush(Deadline.after(60_000), Math.max(0, consensus.appliedIndex - maxFlushLag));
    await Promise.all(Array.from({ length: Math.min(maxInFlight, count - from) }, (_, n) => work(from + n)));
  }
}
