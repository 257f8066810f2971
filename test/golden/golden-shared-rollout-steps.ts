import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { deleteProjectV3 } from '../../apps/server/src/changes/change-requests/commands/delete-project.command';
import { openChangeRequestV2 } from '../../apps/server/src/changes/change-requests/commands/open-change-request.command';
import { openRotation } from '../../apps/server/src/changes/change-requests/commands/open-rotation.command';
import { createConfig } from '../../apps/server/src/content/configs/commands/create-config.command';
import { putSecret } from '../../apps/server/src/content/secrets/commands/put-secret.command';
import { linkConfig } from '../../apps/server/src/content/shares/commands/link-config.command';
import { shareConfig } from '../../apps/server/src/content/shares/commands/share-config.command';
import { unshareConfig } from '../../apps/server/src/content/shares/commands/unshare-config.command';
import { finishRollout, updateRollout } from '../../apps/server/src/safety/rollouts/commands/conduct-rollout.command';
import {
  finishRotation,
  startRotation,
} from '../../apps/server/src/safety/rollouts/commands/roll-out-rotation.command';
import { startRollout } from '../../apps/server/src/safety/rollouts/commands/start-rollout.command';
import { type GoldenStep, step } from './golden-step';

const owner = 'linked-owner';
const [staying, unshared, deleted, late] = [
  'linked-staying',
  'linked-unshared',
  'linked-deleted',
  'linked-late',
] as const;
const source = { projectId: owner, key: 'kafka' };
const secret = { projectId: owner, name: 'token' };
const validated = { schemaId: 'any-login', closure: [{ schemaId: 'any-login', version: 1 }] };
/** Beyond the end of the log, so a comparison or a validation is never stale. */
const checkedIndex = 1_000_000;
const stages = JSON.stringify([10, 100].map((percent) => ({ percent, seconds: 600 })));

const appsIn = (...consumers: readonly string[]) =>
  consumers.map((name) => ({
    app: `${name}:web`,
    cut: 1_000,
    reportCut: null,
    picked: [{ instance: 'web-1', pickedAt: 1 }],
  }));
const put = (version: number) => ({
  ...secret,
  version,
  sealed: `a~token ${version}`,
  expectedVersion: null,
  checkedIndex,
});
const share = (consumerId: string): GoldenStep =>
  step(`${consumerId}-share`, shareConfig, { ...source, consumerId }, 'root');
const link = (name: string, projectId: string): GoldenStep =>
  step(name, linkConfig, { ...source, projectId, sourceProjectId: owner, isSameValue: false, checkedIndex }, 'root');

const withSecret = { content: '{"$secret":"token"}', secrets: '{"token":1}' };
const precondition = { expectedVersion: 1, ifMatch: null, namesSchema: false };
const items = [{ operation: 'update', ...source, ...validated, ...withSecret, ...precondition }] as const;
const [requestId, rotationId] = ['linked-change', 'linked-rotation'] as const;
const details = { title: 'Use a secret', note: null, items };
const request = { ...details, requestId, publishAt: null, until: null, timeZone: null, authors: [], source: null };
const changeset = { ...details, changesetId: requestId, reverts: null };
const rotation = { ...secret, requestId: rotationId, sealed: 'a~next token', note: null, keepPrevious: false };
const apps = appsIn(staying, unshared, deleted);

/** The commands of the leader name the log index of an earlier step. */
const firstIndex = 677;
const steps: GoldenStep[] = [];
const indexOf = (name: string): number => firstIndex + steps.findIndex((earlier) => earlier.name === name);

steps.push(
  ...[owner, staying, unshared, deleted, late].map((projectId) => {
    const apiKey = { apiKeyHash: `key of ${projectId}`, apiKeyHint: 'Hint' };
    return step(projectId, createProject, { projectId, name: projectId, description: null, ...apiKey }, 'root');
  }),
  step('linked-secret', putSecret, put(1), 'root'),
  step('linked-source', createConfig, { ...source, ...validated, content: '1' }, 'root'),
  ...[staying, unshared, deleted, late].map(share),
  ...[staying, unshared, deleted].map((projectId) => link(`${projectId}-link`, projectId)),
  step('linked-open', openChangeRequestV2, { ...request, stages }, 'root'),
  step('linked-start', startRollout, { ...changeset, request: 'now', apps }, 'root'),
  link('linked-link-during-rollout', late),
  step('linked-unshare', unshareConfig, { ...source, consumerId: unshared }, 'root'),
  step('linked-delete-consumer', deleteProjectV3, { projectId: deleted, ifMatch: null }, 'root'),
);

// The next update drops the apps of the two consumers that have left.
steps.push(
  step('linked-advance', updateRollout, { requestId, modIndex: indexOf('linked-start'), apps, step: 'advance' }),
);
steps.push(
  step('linked-finish', finishRollout, { ...changeset, judged: { requestId, modIndex: indexOf('linked-advance') } }),
  link('linked-link-after-rollout', late),
  step('linked-rotation-open', openRotation, { ...rotation, stages }, 'root'),
  step(
    'linked-rotation-start',
    startRotation,
    { requestId: rotationId, isDue: false, checkedIndex, apps: appsIn(staying, late) },
    'root',
  ),
);
steps.push(
  step('linked-rotation-finish', finishRotation, {
    ...put(2),
    requestId: rotationId,
    modIndex: indexOf('linked-rotation-start'),
  }),
);

export const sharedRolloutSteps: readonly GoldenStep[] = steps;
