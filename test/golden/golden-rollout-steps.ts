import { approveChangeRequest } from '../../apps/server/src/changes/change-requests/commands/approve-change-request.command';
import { deleteProjectV3 } from '../../apps/server/src/changes/change-requests/commands/delete-project.command';
import {
  editChangeRequestV2,
  editChangeRequestV3,
  editChangeRequestV4,
  editChangeRequestV5,
} from '../../apps/server/src/changes/change-requests/commands/edit-change-request.command';
import {
  openChangeRequestV2,
  openChangeRequestV3,
  openChangeRequestV4,
  openChangeRequestV5,
} from '../../apps/server/src/changes/change-requests/commands/open-change-request.command';
import { removeProtection } from '../../apps/server/src/changes/change-requests/commands/remove-protection.command';
import { restoreProjectV2 } from '../../apps/server/src/changes/change-requests/commands/restore-project.command';
import { setProtection } from '../../apps/server/src/changes/change-requests/commands/set-protection.command';
import type { ChangeRequestInput } from '../../apps/server/src/changes/change-requests/rules/write-change-request.rules';
import type { ApplyChangeset } from '../../apps/server/src/changes/changesets/changeset-payload';
import {
  applyChangeset,
  restoreLastGood,
} from '../../apps/server/src/changes/changesets/commands/apply-changeset.command';
import { hashChangeRequest } from '../../apps/server/src/changes/changesets/publication.rules';
import { createConfig } from '../../apps/server/src/content/configs/commands/create-config.command';
import { updateConfig } from '../../apps/server/src/content/configs/commands/update-config.command';
import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { grantRole } from '../../apps/server/src/access/roles/commands/grant-role.command';
import { revokeRole } from '../../apps/server/src/access/roles/commands/revoke-role.command';
import {
  finishRollout,
  haltOnEvidence,
  updateRollout,
} from '../../apps/server/src/safety/rollouts/commands/conduct-rollout.command';
import {
  controlRollout,
  type RolloutAction,
} from '../../apps/server/src/safety/rollouts/commands/control-rollout.command';
import { recordTurns } from '../../apps/server/src/safety/turns/log/record-turns.command';
import { recordWindow } from '../../apps/server/src/safety/change-health/log/record-window.command';
import { storeEvidence } from '../../apps/server/src/safety/rollouts/commands/store-evidence.command';
import { setSafeguards, setSafeguardsV2 } from '../../apps/server/src/safety/rollouts/commands/set-safeguards.command';
import { startRollout } from '../../apps/server/src/safety/rollouts/commands/start-rollout.command';
import { succeedClusterV2 } from '../../apps/server/src/safety/rollouts/commands/succeed-cluster.command';
import { createSchema } from '../../apps/server/src/content/schemas/commands/create-schema.command';
import { createUser } from '../../apps/server/src/access/users/commands/create-user.command';
import { type GoldenStep, step } from './golden-step';

const projectId = 'fleet';
const schemaId = 'fleet-list';
const validated = { schemaId, closure: [{ schemaId, version: 1 }] };
const list = (length: number): string => JSON.stringify(Array.from({ length }, (_, n) => n));
const stages = JSON.stringify([10, 100].map((percent) => ({ percent, seconds: 600 })));
const checks = JSON.stringify([{ name: 'errors', query: 'errors{pod=~"$holders"}', max: 1 }]);
const safeguards = { projectId, stages, checks, sizeGuard: true };
const apps = [{ app: 'shop', cut: 1_000, reportCut: null, picked: [{ instance: 'pod-1', pickedAt: 1 }] }];
const emergency = (id: string) => ({ emergency: { id, reason: 'Checkout is down.' } });

const update = (length: number, expectedVersion: number) => ({
  projectId,
  key: 'hosts',
  ...validated,
  content: list(length),
  expectedVersion,
  ifMatch: null,
  namesSchema: false,
});

const staged = (requestId: string, length: number, expectedVersion: number, overrides = {}): ChangeRequestInput => ({
  requestId,
  title: requestId,
  note: null,
  publishAt: null,
  until: null,
  timeZone: null,
  authors: [],
  source: null,
  items: [{ operation: 'update', ...update(length, expectedVersion) }],
  stages,
  ...overrides,
});
const changesetOf = ({ requestId, title, note, items, confirm }: ChangeRequestInput): ApplyChangeset => ({
  changesetId: requestId,
  title,
  note,
  reverts: null,
  items: items as ApplyChangeset['items'],
  ...(confirm && { confirm }),
});
const start = (name: string, request: ChangeRequestInput, actor = 'eli', cuts = apps): GoldenStep =>
  step(name, startRollout, { ...changesetOf(request), request: 'now', apps: cuts }, actor);
const approve = (name: string, request: ChangeRequestInput): GoldenStep =>
  step(
    name,
    approveChangeRequest,
    { requestId: request.requestId, hash: hashChangeRequest(request), note: null },
    'root',
  );
const control = (name: string, { requestId }: ChangeRequestInput, action: RolloutAction, actor = 'eli', fields = {}) =>
  step(name, controlRollout, { requestId, action, note: null, ...fields }, actor);

const first = staged('fleet-first', 11, 1, { checks: checks.replace('"max":1', '"max":0.5') });
const early = staged('fleet-early', 2, 2, { confirm: true });
const overtaken = staged('fleet-overtaken', 3, 3);
const edited = staged('fleet-overtaken', 5, 4);
const reopened = staged('fleet-reopened', 5, 4);
const last = staged('fleet-last', 6, 5);

/** The commands of the leader name the log index of an earlier step. */
const firstIndex = 409;
const steps: GoldenStep[] = [];
const indexOf = (name: string): number => firstIndex + steps.findIndex((earlier) => earlier.name === name);
const judged = ({ requestId }: ChangeRequestInput, name: string) => ({ requestId, modIndex: indexOf(name) });
const finish = (name: string, request: ChangeRequestInput, judgedAt: string): GoldenStep =>
  step(name, finishRollout, { ...changesetOf(request), judged: judged(request, judgedAt) });

steps.push(
  step(
    'fleet',
    createProject,
    { projectId, name: projectId, description: null, apiKeyHash: 'key of fleet', apiKeyHint: 'Hint' },
    'root',
  ),
  ...(['eli', 'fay'] as const).flatMap((userId) => [
    step(
      `fleet-${userId}`,
      createUser,
      { userId, email: `${userId}@fleet.example`, name: null, passwordHash: '-', isAdmin: false },
      'root',
    ),
    step(`fleet-${userId}-role`, grantRole, { projectId, userId, role: userId === 'fay' ? 'admin' : 'editor' }, 'root'),
  ]),
  step(
    'fleet-schema',
    createSchema,
    {
      schemaId,
      name: schemaId,
      description: null,
      schemaUri: null,
      content: '{}',
      draft: '2020-12',
      references: [],
      closure: [],
    },
    'root',
  ),
  step('fleet-hosts', createConfig, { projectId, key: 'hosts', ...validated, content: list(10) }, 'root'),
  step('safeguards-set', setSafeguards, safeguards, 'fay'),
  step('safeguards-weaken', setSafeguards, { ...safeguards, sizeGuard: false }, 'fay'),
  step('safeguards-no-stages', updateConfig, update(11, 1), 'eli'),
  step('safeguards-suspicious', openChangeRequestV2, staged('fleet-suspicious', 2, 1), 'eli'),
  step('rollout-open', openChangeRequestV2, first, 'eli'),
  step('rollout-publish', applyChangeset, { ...changesetOf(first), request: 'now' }, 'eli'),
  start('rollout-start', first),
  start('rollout-start-twice', first),
  step('rollout-other-write', updateConfig, update(12, 1), 'eli'),
  control('rollout-pause', first, 'pause'),
  control('rollout-resume', first, 'resume'),
);

// A halt wins against a finish that was judged before it.
const rejection = { requestId: first.requestId, reason: 'Rejected.', rejectedBy: { app: 'shop', instance: 'pod-1' } };
steps.push(
  step('rollout-advance-stale', updateRollout, { ...judged(first, 'rollout-start'), apps, step: 'advance' }),
  step('rollout-halt', haltOnEvidence, { ...rejection, attempt: indexOf('rollout-start') }),
  finish('rollout-finish-halted', first, 'rollout-resume'),
  control('rollout-resume-halted', first, 'resume'),
  start('rollout-restart', first),
  step('rollout-halt-earlier-attempt', haltOnEvidence, { ...rejection, attempt: indexOf('rollout-start') }),
);
steps.push(step('rollout-raise', updateRollout, { ...judged(first, 'rollout-restart'), apps, step: 'raise' }));
steps.push(step('rollout-advance', updateRollout, { ...judged(first, 'rollout-raise'), apps, step: 'advance' }));
steps.push(
  finish('rollout-finish', first, 'rollout-advance'),
  finish('rollout-finish-twice', first, 'rollout-advance'),
  step('rollout-early-open', openChangeRequestV2, early, 'eli'),
  start('rollout-early-start', early),
  control('rollout-early-no-emergency', early, 'finish', 'fay'),
  control('rollout-early-emergency', early, 'finish', 'fay', emergency('fleet-emergency-1')),
);

// An emergency change and an edit each halt the rollout.
const reopens = { requestId: edited.requestId, hash: hashChangeRequest(edited) };
steps.push(
  finish('rollout-early-finish', early, 'rollout-early-emergency'),
  step('rollout-overtaken-open', openChangeRequestV2, overtaken, 'eli'),
  start('rollout-overtaken-start', overtaken),
  step('rollout-overtaken-edit', editChangeRequestV2, overtaken, 'eli'),
  start('rollout-overtaken-restart', overtaken),
  step('rollout-overtaken', updateConfig, { ...update(4, 3), ...emergency('fleet-emergency-2') }, 'fay'),
  step('rollout-overtaken-update', editChangeRequestV2, edited, 'eli'),
  step('rollout-author-leaves', revokeRole, { projectId, userId: 'eli', ifMatch: null }, 'root'),
  step('rollout-reopen', openChangeRequestV2, { ...reopened, reopens }, 'fay'),
  step('fleet-protect', setProtection, { projectId, approvals: 1, undoHours: 24, emergency: 'admin' }, 'fay'),
  start('rollout-unapproved', reopened, 'fay'),
  approve('rollout-approve', reopened),
  start('rollout-unstaged', reopened, 'fay', []),
);

// Deleting the project halts the rollout. The log ends with one that is running.
steps.push(
  finish('rollout-unstaged-finish', reopened, 'rollout-unstaged'),
  step('rollout-last-open', openChangeRequestV2, last, 'fay'),
  approve('rollout-last-approve', last),
  start('rollout-last-start', last, 'fay'),
  step('fleet-unprotect', removeProtection, { projectId }, 'root'),
  step('fleet-delete', deleteProjectV3, { projectId, ifMatch: null }, 'root'),
  step('fleet-restore', restoreProjectV2, { projectId }, 'root'),
  start('rollout-last-restart', last, 'fay'),
);

export const rolloutSteps: readonly GoldenStep[] = steps;

/** A recovery halts the running rollout, so it can be started again. */
export const rolloutRecoverySteps: readonly GoldenStep[] = [
  step('succeed-during-rollout', succeedClusterV2, { clusterId: 'lost', succession: 'recovered', lastIndex: 500 }),
  start('rollout-start-after-recovery', last, 'fay'),
];

const ignoring = staged('fleet-ignoring', 7, 5, { ignore: '["refusals"]' });
const ignoringMore = { ...ignoring, ignore: '["refusals","latency"]' };

export const ignoredSignalSteps: readonly GoldenStep[] = [
  control('ignore-halt-other', last, 'halt', 'fay'),
  step('ignore-open-without-role', openChangeRequestV3, ignoring, 'eli'),
  step('ignore-open', openChangeRequestV3, ignoring, 'fay'),
  step('ignore-edit-by-other', editChangeRequestV3, ignoringMore, 'root'),
  step('ignore-edit', editChangeRequestV3, ignoringMore, 'fay'),
  approve('ignore-approve-earlier-list', ignoring),
  start('ignore-start', ignoringMore, 'fay'),
];

const evidence = { requestId: 'fleet-ignoring', attempt: 1, summary: '{"rows":[],"recovery":null}' };

export const evidenceSteps: readonly GoldenStep[] = [step('evidence-store', storeEvidence, evidence)];

const rollOver = {
  projectId: 'shop',
  modIndex: null,
  latest: { state: 'open', summary: '{"id":2}' },
  closed: { windowId: 1, summary: '{"id":1}' },
  events: [{ type: 'worsened', summary: '{"app":"web"}' }],
} as const;

export const healthSteps: readonly GoldenStep[] = [
  step('health-record', recordWindow, rollOver),
  step('health-record-stale', recordWindow, rollOver),
  step('health-record-without-project', recordWindow, { ...rollOver, projectId: 'nothing' }),
];

const firstTurn = {
  projectId: 'shop',
  app: 'web',
  modIndex: null,
  round: '{"finishedCount":0}',
  turns: [{ holder: '["web-1","a"]', summary: '{"instance":"web-1"}' }],
  endedHolders: ['["web-2","b"]'],
  stop: '{"app":"web"}',
};

export const turnSteps: readonly GoldenStep[] = [
  step('turns-record', recordTurns, firstTurn),
  step('turns-record-stale', recordTurns, firstTurn),
  step('turns-record-without-project', recordTurns, { ...firstTurn, projectId: 'nothing' }),
];

const working = staged('fleet-working', 8, 5, { requireWork: true });
const ignoringReads = { ...working, ignore: '["reads"]' };
const inheriting = staged('fleet-inheriting', 9, 5);

export const requiredWorkSteps: readonly GoldenStep[] = [
  step('work-open-ignoring-reads', openChangeRequestV4, ignoringReads, 'fay'),
  step('work-open', openChangeRequestV4, working, 'fay'),
  step('work-edit-ignoring-reads', editChangeRequestV4, ignoringReads, 'fay'),
  step('work-edit', editChangeRequestV4, { ...working, title: 'Edited' }, 'fay'),
  step('work-require', setSafeguardsV2, { ...safeguards, requireWork: true }, 'fay'),
  step('work-weaken', setSafeguardsV2, { ...safeguards, requireWork: false }, 'fay'),
  step('work-kept-by-version-1', setSafeguards, safeguards, 'fay'),
  control('work-halt-other', ignoringMore, 'halt', 'fay'),
  step('work-inheriting-open', openChangeRequestV2, inheriting, 'fay'),
  start('work-inheriting-start', inheriting, 'fay'),
];

const rollback = staged('fleet-rollback', 7, 5, { isRollback: true });

export const rollbackRequestSteps: readonly GoldenStep[] = [
  step('rollback-request-open-stale', openChangeRequestV5, staged('fleet-stale', 7, 4, { isRollback: true }), 'fay'),
  step('rollback-request-open', openChangeRequestV5, rollback, 'fay'),
  step('rollback-request-edit-missing', editChangeRequestV5, { ...rollback, requestId: 'nothing' }, 'fay'),
  step('rollback-request-edit', editChangeRequestV5, { ...rollback, title: 'Edited' }, 'fay'),
];

const restoring = (requestId: string, lastGoodUntil: string): ChangeRequestInput => {
  const items = [{ operation: 'update', ...update(10, 5), lastGoodUntil }];
  return staged(requestId, 10, 5, { items, stages: undefined, isRollback: true });
};
const restore = restoring('fleet-restore', '2030-01-01T00:00:00.000Z');
const lateRestore = restoring('fleet-late-restore', '2029-01-01T00:00:00.000Z');

export const lastGoodSteps: readonly GoldenStep[] = [
  step('last-good-outside-window', restoreLastGood, changesetOf(lateRestore), 'fay'),
  step('last-good-open', openChangeRequestV5, restore, 'fay'),
  step('last-good-publish', restoreLastGood, { ...changesetOf(restore), request: 'now' }, 'fay'),
];
