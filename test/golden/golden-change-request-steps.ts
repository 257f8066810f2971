import { acknowledgeEmergency } from '../../apps/server/src/changes/change-requests/commands/acknowledge-emergency.command';
import { approveChangeRequest } from '../../apps/server/src/changes/change-requests/commands/approve-change-request.command';
import {
  editChangeRequestV2,
  editChangeRequest,
} from '../../apps/server/src/changes/change-requests/commands/edit-change-request.command';
import {
  openChangeRequestV2,
  openChangeRequest,
} from '../../apps/server/src/changes/change-requests/commands/open-change-request.command';
import { rejectChangeRequest } from '../../apps/server/src/changes/change-requests/commands/reject-change-request.command';
import { removeProtection } from '../../apps/server/src/changes/change-requests/commands/remove-protection.command';
import { setProtection } from '../../apps/server/src/changes/change-requests/commands/set-protection.command';
import { stopChangeRequest } from '../../apps/server/src/changes/change-requests/commands/stop-change-request.command';
import { withdrawChangeRequest } from '../../apps/server/src/changes/change-requests/commands/withdraw-change-request.command';
import type { ChangeRequestInput } from '../../apps/server/src/changes/change-requests/rules/write-change-request.rules';
import type { ApplyChangeset } from '../../apps/server/src/changes/changesets/changeset-payload';
import {
  applyChangeset,
  expireChanges,
  applyChangesetV2,
  expireChangesV3,
} from '../../apps/server/src/changes/changesets/commands/apply-changeset.command';
import { hashChangeRequest } from '../../apps/server/src/changes/changesets/publication.rules';
import { createConfig } from '../../apps/server/src/content/configs/commands/create-config.command';
import { deleteConfig } from '../../apps/server/src/content/configs/commands/delete-config.command';
import { rollbackConfig } from '../../apps/server/src/content/configs/commands/rollback-config.command';
import { updateConfig } from '../../apps/server/src/content/configs/commands/update-config.command';
import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { deleteProject } from '../../apps/server/src/access/projects/commands/delete-project.command';
import { grantRole } from '../../apps/server/src/access/roles/commands/grant-role.command';
import { createUser } from '../../apps/server/src/access/users/commands/create-user.command';
import { type GoldenStep, step } from './golden-step';

const people = (['cat', 'ann', 'ben'] as const).flatMap((userId): readonly GoldenStep[] => {
  const user = { userId, email: `${userId}@example.com`, name: null, passwordHash: '-', isAdmin: false };
  const role = { projectId: 'bank', userId, role: userId === 'cat' ? 'admin' : 'editor' } as const;
  return [step(userId, createUser, user, 'root'), step(`${userId}-role`, grantRole, role, 'root')];
});

const target = (key: string) => ({ projectId: 'bank', key });
const port = { schemaId: 'port', closure: [{ schemaId: 'port', version: 2 }] };
const precondition = (expectedVersion: number) => ({ expectedVersion, ifMatch: null });
const update = (key: string, content: string, expectedVersion: number) => ({
  ...target(key),
  ...port,
  content,
  ...precondition(expectedVersion),
  namesSchema: false,
});

/** Builds a change request that updates one config. */
const changeRequest = (
  requestId: string,
  item: ReturnType<typeof update>,
  overrides: Partial<ChangeRequestInput> = {},
) => ({
  requestId,
  title: `The "${requestId}"`,
  note: 'Because.',
  publishAt: null,
  until: null,
  timeZone: null,
  authors: [],
  source: null,
  items: [{ operation: 'update' as const, ...item }],
  ...overrides,
});
const review = (request: ChangeRequestInput) => ({
  requestId: request.requestId,
  hash: hashChangeRequest(request),
  note: null,
});
const changeset = (changesetId: string, items: readonly object[], overrides: Partial<ApplyChangeset> = {}) => ({
  changesetId,
  title: `The "${changesetId}"`,
  note: 'Because.',
  reverts: null,
  items: items as ApplyChangeset['items'],
  ...overrides,
});
const publication = ({ requestId, items }: ChangeRequestInput, request: 'now' | 'due' = 'now') =>
  changeset(
    requestId,
    items.map((item) => ({ ...item, closure: port.closure })),
    { request },
  );

const key = { apiKeyHash: 'key of bank', apiKeyHint: 'Hint' };
const protection = { projectId: 'bank', approvals: 1, undoHours: 24, emergency: 'admin' } as const;
const setupSteps: readonly GoldenStep[] = [
  step('bank', createProject, { projectId: 'bank', name: 'bank', description: null, ...key }, 'root'),
  ...people,
  step('rate', createConfig, { ...target('rate'), ...port, content: '1' }, 'cat'),
  step('fee', createConfig, { ...target('fee'), ...port, content: '1' }, 'cat'),
  step('protect', setProtection, protection, 'cat'),
  step('protect-less', setProtection, { ...protection, undoHours: 48 }, 'cat'),
  step('protected-update', updateConfig, update('rate', '2', 1), 'ann'),
  step('protected-delete', deleteProject, { projectId: 'bank', ifMatch: null }, 'root'),
];

const first = changeRequest('raise', update('rate', '2', 1), { source: 'main', authors: ['bob'] });
const edited = changeRequest('raise', update('rate', '3', 1), { source: 'main' });
const other = changeRequest('raise-more', update('rate', '4', 1), { source: 'main' });
const revert = changeset('raise-back', [{ operation: 'update', ...update('rate', '1', 2) }], { reverts: 'raise-more' });
const approvalSteps: readonly GoldenStep[] = [
  step('request', openChangeRequest, first, 'ann'),
  step('request-by-stranger', openChangeRequest, changeRequest('strange', update('rate', '2', 1)), 'bob'),
  step('request-stale', openChangeRequest, changeRequest('stale', update('rate', '2', 7)), 'ann'),
  step('request-edit', editChangeRequest, edited, 'ann'),
  step('request-edit-by-other', editChangeRequest, edited, 'ben'),
  step('approve-what-was-before', approveChangeRequest, review(first), 'ben'),
  step('approve-own', approveChangeRequest, review(edited), 'ann'),
  step('publish-without-approval', applyChangesetV2, publication(edited), 'ann'),
  step('request-from-same-source', openChangeRequest, other, 'ann'),
  step('approve', approveChangeRequest, review(other), 'ben'),
  step('publish-another-content', applyChangesetV2, publication({ ...edited, requestId: 'raise-more' }), 'ann'),
  step('publish', applyChangesetV2, publication(other), 'ann'),
  step('undo', applyChangesetV2, revert, 'ann'),
  step(
    'undo-undone',
    applyChangesetV2,
    changeset('again', [{ operation: 'update', ...update('rate', '4', 3) }]),
    'ann',
  ),
];

const toReject = changeRequest('refused', update('rate', '5', 3));
const stopped = changeRequest('stopped', update('rate', '5', 3), {
  publishAt: '2027-02-05T12:00:00.000Z',
  timeZone: 'UTC',
});
const revoked = changeRequest('revoked', update('fee', '5', 1));
const closingSteps: readonly GoldenStep[] = [
  step('request-to-refuse', openChangeRequest, toReject, 'ann'),
  step('reject-stale', rejectChangeRequest, { ...review(first), requestId: 'refused' }, 'ben'),
  step('reject', rejectChangeRequest, { ...review(toReject), note: 'Too much.' }, 'ben'),
  step('withdraw-by-other', withdrawChangeRequest, { requestId: 'refused', note: null }, 'ben'),
  step('withdraw', withdrawChangeRequest, { requestId: 'refused', note: 'Fine.' }, 'ann'),
  step('request-to-stop', openChangeRequest, stopped, 'ann'),
  step('stop-stale', stopChangeRequest, {
    ...review(toReject),
    requestId: 'stopped',
    as: 'failed',
    problem: 'No approval.',
  }),
  step('stop', stopChangeRequest, { ...review(stopped), as: 'failed', problem: 'No approval.' }),
  step('request-to-revoke', openChangeRequest, revoked, 'ann'),
  step('stop-revoked', stopChangeRequest, { ...review(revoked), as: 'withdrawn', problem: 'The token is gone.' }),
];

const emergency = (id: string) => ({ emergency: { id, reason: 'Checkout is "down".' } });
const emergencySteps: readonly GoldenStep[] = [
  step('emergency-by-editor', updateConfig, { ...update('rate', '6', 3), ...emergency('no') }, 'ann'),
  step('emergency', updateConfig, { ...update('rate', '6', 3), ...emergency('urgent-update') }, 'cat'),
  step(
    'emergency-create',
    createConfig,
    { ...target('new'), ...port, content: '1', ...emergency('urgent-create') },
    'cat',
  ),
  step(
    'emergency-rollback',
    rollbackConfig,
    { ...target('rate'), ...port, content: '4', ...precondition(4), targetVersion: 2, ...emergency('urgent-rollback') },
    'cat',
  ),
  step(
    'emergency-delete',
    deleteConfig,
    { ...target('new'), ...precondition(1), ...emergency('urgent-delete') },
    'cat',
  ),
  step(
    'emergency-changeset',
    applyChangesetV2,
    changeset('urgent-changeset', [{ operation: 'update', ...update('rate', '7', 5) }], { emergency: 'Still down.' }),
    'cat',
  ),
  step('confirm-own', acknowledgeEmergency, { requestId: 'urgent-update', note: null }, 'cat'),
  step('confirm', acknowledgeEmergency, { requestId: 'urgent-update', note: 'I looked.' }, 'ann'),
];

const until = '2027-02-06T00:00:00.000Z';
const publishAt = '2027-02-07T00:00:00.000Z';
const sale = changeRequest('sale', update('fee', '0', 1), { until, timeZone: 'Europe/Berlin' });
const monday = changeRequest('monday', update('fee', '9', 3), { publishAt });
const expiry = (changesetId: string) => ({
  ...changeset(changesetId, [{ operation: 'update', ...update('fee', '1', 2) }], { reverts: 'sale' }),
  ends: 'sale',
  kept: ['rate'],
});
const scheduleSteps: readonly GoldenStep[] = [
  step('request-until', openChangeRequest, sale, 'ann'),
  step('approve-until', approveChangeRequest, review(sale), 'ben'),
  step('publish-until', applyChangesetV2, publication(sale), 'ann'),
  step('end-early', expireChangesV3, expiry('too-early')),
  step('end', expireChangesV3, expiry('sale-end'), { at: Date.parse(until) }),
  step('request-at', openChangeRequest, monday, 'ann'),
  step('approve-at', approveChangeRequest, review(monday), 'ben'),
  step('publish-early', applyChangesetV2, publication(monday, 'due'), 'ann'),
  step('publish-due', applyChangesetV2, publication(monday, 'due'), { actor: 'ann', at: Date.parse(publishAt) }),
  step('lift-by-project-admin', removeProtection, { projectId: 'bank' }, 'cat'),
  step('lift', removeProtection, { projectId: 'bank' }, 'root'),
  step('unprotected-update', updateConfig, update('fee', '2', 4), 'ann'),
];

/** `ann` opens change requests, `ben` approves them, and `cat` is the project admin. */
export const changeRequestSteps: readonly GoldenStep[] = [
  ...setupSteps,
  ...approvalSteps,
  ...closingSteps,
  ...emergencySteps,
  ...scheduleSteps,
];

const patchOf = (key: string, content: string, expectedVersion: number) => ({
  ...update(key, content, expectedVersion),
  isPatch: true as const,
});
const offerUntil = '2029-01-01T00:00:00.000Z';
const offerPatch = { patch: '[{"op":"replace","path":"/a","value":2}]', guards: '["scalar"]' };
const offerItem = { ...patchOf('offer', '{"a":2,"list":["x","y"]}', 1), ...offerPatch };
const offer = changeRequest('offer', offerItem, { until: offerUntil });
const ownedAgain = [{ requestId: 'offer', inverse: '{"fields":{"a":{"value":1}}}', schemaId: null, baseVersion: null }];
const edit = (id: string, item: object, overrides?: Partial<ApplyChangeset>) =>
  changeset(id, [{ operation: 'update', ...item }], overrides);
const valueExpiry = (id: string, items: readonly object[], failure: string | null) => ({
  ...changeset(id, items),
  ends: 'offer',
  kept: [],
  failure,
  released: [],
});

/** Patches and the ownership of values, which need cluster version 4. */
export const valueChangeSteps: readonly GoldenStep[] = [
  step('offer-create', createConfig, { ...target('offer'), ...port, content: '{"a":1,"list":["x"]}' }, 'root'),
  step('offer-open-late', openChangeRequestV2, { ...offer, until }, 'root'),
  step('offer-open', openChangeRequestV2, { ...offer, publishOnApproval: true }, 'root'),
  step('offer-edit-by-other', editChangeRequestV2, offer, 'ann'),
  step('offer-edit', editChangeRequestV2, offer, 'root'),
  step('offer-publish', applyChangeset, publication(offer), 'root'),
  step('offer-stale-update', applyChangeset, edit('offer-stale', update('offer', '1', 1)), 'root'),
  step('offer-add-entry', updateConfig, update('offer', '{"a":2,"list":["x","y","z"]}', 2), 'root'),
  step(
    'offer-take-over',
    applyChangeset,
    edit('offer-keep', { ...patchOf('offer', '{"a":2,"list":["x","y","z"]}', 3), writtenPaths: ['/a', '/list'] }),
    'root',
  ),
  step(
    'offer-undo-takeover',
    applyChangeset,
    edit(
      'offer-undo',
      { ...update('offer', '{"a":2,"list":["x","y","z"]}', 4), restores: ownedAgain },
      { undo: { index: 1, changesetId: 'offer-keep', isComplete: false } },
    ),
    'root',
  ),
  step('offer-expire-early', expireChanges, valueExpiry('offer-early', [], null)),
  step('offer-expiry-fails', expireChanges, valueExpiry('offer-failed', [], 'Could not restore offer.'), {
    at: Date.parse(offerUntil),
  }),
  step(
    'offer-expire',
    expireChanges,
    valueExpiry(
      'offer-end',
      [{ operation: 'update', ...update('offer', '{"a":1,"list":["x","y","z"]}', 5), releases: 'offer' }],
      null,
    ),
  ),
];
