import type { ApplyChangeset } from '../../apps/server/src/changesets/changeset-payload';
import { applyChangeset, endChanges } from '../../apps/server/src/changesets/commands/apply-changeset.command';
import { hashOfRequest } from '../../apps/server/src/changesets/publication.rules';
import { createConfig } from '../../apps/server/src/configs/commands/create-config.command';
import { deleteConfig } from '../../apps/server/src/configs/commands/delete-config.command';
import { rollbackConfig } from '../../apps/server/src/configs/commands/rollback-config.command';
import { updateConfig } from '../../apps/server/src/configs/commands/update-config.command';
import { createProject } from '../../apps/server/src/projects/commands/create-project.command';
import { deleteProject } from '../../apps/server/src/projects/commands/delete-project.command';
import { approveRequest } from '../../apps/server/src/requests/commands/approve-request.command';
import { confirmEmergency } from '../../apps/server/src/requests/commands/confirm-emergency.command';
import { editRequest } from '../../apps/server/src/requests/commands/edit-request.command';
import { liftProtection } from '../../apps/server/src/requests/commands/lift-protection.command';
import { openRequest } from '../../apps/server/src/requests/commands/open-request.command';
import { rejectRequest } from '../../apps/server/src/requests/commands/reject-request.command';
import { setProtection } from '../../apps/server/src/requests/commands/set-protection.command';
import { stopRequest } from '../../apps/server/src/requests/commands/stop-request.command';
import { withdrawRequest } from '../../apps/server/src/requests/commands/withdraw-request.command';
import type { WantedRequest } from '../../apps/server/src/requests/request.rules';
import { grantRole } from '../../apps/server/src/roles/commands/grant-role.command';
import { createUser } from '../../apps/server/src/users/commands/create-user.command';
import type { GoldenStep } from './golden-step';
import { step } from './golden-step';

const people = (['cat', 'ann', 'ben'] as const).flatMap((userId): readonly GoldenStep[] => {
  const user = { userId, email: `${userId}@example.com`, name: null, passwordHash: '-', isAdmin: false };
  const role = { projectId: 'bank', userId, role: userId === 'cat' ? 'admin' : 'editor' } as const;
  return [step(userId, createUser, user, 'root'), step(`${userId}-role`, grantRole, role, 'root')];
});

const place = (key: string) => ({ projectId: 'bank', key });
const port = { schemaId: 'port', closure: [{ schemaId: 'port', version: 2 }] };
const expecting = (expectedVersion: number) => ({ expectedVersion, ifMatch: null });
const raised = (key: string, content: string, expectedVersion: number) => ({
  ...{ ...place(key), ...port, content, ...expecting(expectedVersion) },
  namesSchema: false,
});

/** Builds a change request that updates one config. */
const wanted = (requestId: string, item: ReturnType<typeof raised>, more: Partial<WantedRequest> = {}) => ({
  ...{ requestId, title: `The "${requestId}"`, note: 'Because.', publishAt: null, until: null, timeZone: null },
  ...{ authors: [], source: null, items: [{ operation: 'update' as const, ...item }] },
  ...more,
});
const decided = (request: WantedRequest) => ({
  ...{ requestId: request.requestId, hash: hashOfRequest(request), note: null },
});
const changeset = (changesetId: string, items: readonly object[], more: Partial<ApplyChangeset> = {}) => ({
  ...{ changesetId, title: `The "${changesetId}"`, note: 'Because.', reverts: null },
  ...{ items: items as ApplyChangeset['items'], ...more },
});
const published = ({ requestId, items }: WantedRequest, request: 'now' | 'due' = 'now') =>
  changeset(
    requestId,
    items.map((item) => ({ ...item, closure: port.closure })),
    { request },
  );

const key = { apiKeyHash: 'key of bank', apiKeyHint: 'Hint' };
const protection = { projectId: 'bank', approvals: 1, undoHours: 24, emergency: 'admin' } as const;
const beginnings: readonly GoldenStep[] = [
  step('bank', createProject, { projectId: 'bank', name: 'bank', description: null, ...key }, 'root'),
  ...people,
  step('rate', createConfig, { ...place('rate'), ...port, content: '1' }, 'cat'),
  step('fee', createConfig, { ...place('fee'), ...port, content: '1' }, 'cat'),
  step('protect', setProtection, protection, 'cat'),
  step('protect-less', setProtection, { ...protection, undoHours: 48 }, 'cat'),
  step('protected-update', updateConfig, raised('rate', '2', 1), 'ann'),
  step('protected-delete', deleteProject, { projectId: 'bank', ifMatch: null }, 'root'),
];

const first = wanted('raise', raised('rate', '2', 1), { source: 'main', authors: ['bob'] });
const more = wanted('raise', raised('rate', '3', 1), { source: 'main' });
const other = wanted('raise-more', raised('rate', '4', 1), { source: 'main' });
const back = changeset('raise-back', [{ operation: 'update', ...raised('rate', '1', 2) }], { reverts: 'raise-more' });
const approvals: readonly GoldenStep[] = [
  step('request', openRequest, first, 'ann'),
  step('request-by-stranger', openRequest, wanted('strange', raised('rate', '2', 1)), 'bob'),
  step('request-stale', openRequest, wanted('stale', raised('rate', '2', 7)), 'ann'),
  step('request-edit', editRequest, more, 'ann'),
  step('request-edit-by-other', editRequest, more, 'ben'),
  step('approve-what-was-before', approveRequest, decided(first), 'ben'),
  step('approve-own', approveRequest, decided(more), 'ann'),
  step('publish-without-approval', applyChangeset, published(more), 'ann'),
  step('request-from-same-source', openRequest, other, 'ann'),
  step('approve', approveRequest, decided(other), 'ben'),
  step('publish-another-content', applyChangeset, published({ ...more, requestId: 'raise-more' }), 'ann'),
  step('publish', applyChangeset, published(other), 'ann'),
  step('undo', applyChangeset, back, 'ann'),
  step('undo-undone', applyChangeset, changeset('again', [{ operation: 'update', ...raised('rate', '4', 3) }]), 'ann'),
];

const refused = wanted('refused', raised('rate', '5', 3));
const stopped = wanted('stopped', raised('rate', '5', 3), { publishAt: '2027-02-05T12:00:00.000Z', timeZone: 'UTC' });
const revoked = wanted('revoked', raised('fee', '5', 1));
const closings: readonly GoldenStep[] = [
  step('request-to-refuse', openRequest, refused, 'ann'),
  step('reject-stale', rejectRequest, { ...decided(first), requestId: 'refused' }, 'ben'),
  step('reject', rejectRequest, { ...decided(refused), note: 'Too much.' }, 'ben'),
  step('withdraw-by-other', withdrawRequest, { requestId: 'refused', note: null }, 'ben'),
  step('withdraw', withdrawRequest, { requestId: 'refused', note: 'Fine.' }, 'ann'),
  step('request-to-stop', openRequest, stopped, 'ann'),
  step('stop-stale', stopRequest, { ...decided(refused), requestId: 'stopped', as: 'failed', problem: 'No approval.' }),
  step('stop', stopRequest, { ...decided(stopped), as: 'failed', problem: 'No approval.' }),
  step('request-to-revoke', openRequest, revoked, 'ann'),
  step('stop-revoked', stopRequest, { ...decided(revoked), as: 'withdrawn', problem: 'The token is gone.' }),
];

const urgent = (id: string) => ({ emergency: { id, reason: 'Checkout is "down".' } });
const emergencies: readonly GoldenStep[] = [
  step('emergency-by-editor', updateConfig, { ...raised('rate', '6', 3), ...urgent('no') }, 'ann'),
  step('emergency', updateConfig, { ...raised('rate', '6', 3), ...urgent('urgent-update') }, 'cat'),
  step('emergency-create', createConfig, { ...place('new'), ...port, content: '1', ...urgent('urgent-create') }, 'cat'),
  step(
    'emergency-rollback',
    rollbackConfig,
    { ...place('rate'), ...port, content: '4', ...expecting(4), targetVersion: 2, ...urgent('urgent-rollback') },
    'cat',
  ),
  step('emergency-delete', deleteConfig, { ...place('new'), ...expecting(1), ...urgent('urgent-delete') }, 'cat'),
  step(
    'emergency-changeset',
    applyChangeset,
    changeset('urgent-changeset', [{ operation: 'update', ...raised('rate', '7', 5) }], { emergency: 'Still down.' }),
    'cat',
  ),
  step('confirm-own', confirmEmergency, { requestId: 'urgent-update', note: null }, 'cat'),
  step('confirm', confirmEmergency, { requestId: 'urgent-update', note: 'I looked.' }, 'ann'),
];

const until = '2027-02-06T00:00:00.000Z';
const publishAt = '2027-02-07T00:00:00.000Z';
const sale = wanted('sale', raised('fee', '0', 1), { until, timeZone: 'Europe/Berlin' });
const monday = wanted('monday', raised('fee', '9', 3), { publishAt });
const ended = (changesetId: string) => ({
  ...changeset(changesetId, [{ operation: 'update', ...raised('fee', '1', 2) }], { reverts: 'sale' }),
  ...{ ends: 'sale', kept: ['rate'] },
});
const times: readonly GoldenStep[] = [
  step('request-until', openRequest, sale, 'ann'),
  step('approve-until', approveRequest, decided(sale), 'ben'),
  step('publish-until', applyChangeset, published(sale), 'ann'),
  step('end-early', endChanges, ended('too-early')),
  step('end', endChanges, ended('sale-end'), { at: Date.parse(until) }),
  step('request-at', openRequest, monday, 'ann'),
  step('approve-at', approveRequest, decided(monday), 'ben'),
  step('publish-early', applyChangeset, published(monday, 'due'), 'ann'),
  step('publish-due', applyChangeset, published(monday, 'due'), { actor: 'ann', at: Date.parse(publishAt) }),
  step('lift-by-project-admin', liftProtection, { projectId: 'bank' }, 'cat'),
  step('lift', liftProtection, { projectId: 'bank' }, 'root'),
  step('unprotected-update', updateConfig, raised('fee', '2', 4), 'ann'),
];

/** `ann` opens change requests, `ben` approves them, and `cat` is the project admin. */
export const requestSteps: readonly GoldenStep[] = [
  ...[...beginnings, ...approvals, ...closings, ...emergencies, ...times],
];
