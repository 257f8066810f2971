import { ChangeRequestMachine, formatOutcome } from '../../../../../test/support/changes/change-request-machine';
import { root } from '../../../../../test/support/content/config-machine';
import { rejectChangeRequest } from '../change-requests/commands/reject-change-request.command';
import {
  changeRequests,
  closedChangeRequests,
  temporaryChanges,
} from '../../content/pending-changes/change-request.table';
import type { ChangeRequestInput } from '../change-requests/rules/write-change-request.rules';
import { grantRole } from '../../access/roles/commands/grant-role.command';
import { revokeRole } from '../../access/roles/commands/revoke-role.command';
import { createToken } from '../../access/tokens/commands/create-token.command';
import { revokeToken } from '../../access/tokens/commands/revoke-token.command';
import type { ApplyChangeset } from './changeset-payload';
import { applyChangesetV2, expireChangesV3 } from './commands/apply-changeset.command';
import { hashChangeRequest } from './publication.rules';

const minuteMs = 60_000;
const noon = Date.UTC(2026, 0, 2, 12);
const toIsoString = (ms: number): string => new Date(ms).toISOString();

/** Opens and approves a change request that sets config a to 2. */
function openApproved(
  requests: ChangeRequestMachine,
  overrides: Partial<ChangeRequestInput> = {},
  author = 'editor',
): ChangeRequestInput {
  const request = requests.buildRequest('r', [requests.change('a', '2')], overrides);
  expect(formatOutcome(requests.open(request, author))).toBe('applied');
  expect(formatOutcome(requests.approve(request))).toBe('applied');
  return request;
}

describe('hashChangeRequest', () => {
  it('changes on any edit, but not on a new schema version', () => {
    const requests = new ChangeRequestMachine();
    const item = requests.change('a', '2');
    const request = requests.buildRequest('r', [item]);
    const edited = (overrides: object) => requests.buildRequest('r', [{ ...item, ...overrides } as typeof item]);
    const variants = [
      { key: 'b' },
      { projectId: 'p2' },
      { content: '3' },
      { schemaId: 's2' },
      { expectedVersion: 2 },
      { operation: 'rollback', targetVersion: 1 },
      { baseVersion: null },
      { baseVersion: 1 },
    ].map(edited);
    const times = { publishAt: toIsoString(noon), until: toIsoString(noon) };
    variants.push({ ...request, title: 'x' }, { ...request, note: 'x' });
    variants.push({ ...request, publishAt: times.publishAt }, { ...request, until: times.until });
    variants.push({ ...request, items: [item, item] });
    variants.push(
      ...[{ reverts: 7 }, { reverts: 8 }, { publishOnApproval: true }].map((option) => ({ ...request, ...option })),
    );
    const patched = { patch: '[{"op":"remove","path":"/a"}]', guards: '["scalar"]' };
    variants.push(...[{}, { patch: '[]' }, { guards: '["missing"]' }].map((field) => edited({ ...patched, ...field })));
    const hashes = [request, ...variants].map(hashChangeRequest);
    expect(new Set(hashes).size).toBe(hashes.length);
    expect(hashChangeRequest(edited({ closure: [] }))).toBe(hashes[0]);
  });
});

describe('publishing a change request', () => {
  it('requires the number of approvals of its strictest project', () => {
    const requests = new ChangeRequestMachine({ approvals: 1 });
    requests.protect({ approvals: 2 }, 'p2');
    for (const userId of ['editor', 'other', 'third'])
      requests.machine.run(grantRole, { projectId: 'p2', userId, role: 'editor' }, root);
    const request = requests.buildRequest('r', [requests.change('a', '2'), requests.change('c', '2', 'p2')]);
    requests.open(request);
    requests.approve(request);
    requests.approve(request);
    expect(formatOutcome(requests.publish(request))).toBe('approval-required: It has 1 of 2 approvals.');
    requests.approve(request, 'third');
    expect(formatOutcome(requests.publish(request))).toBe('applied');
    expect([requests.contentOf('a'), requests.contentOf('c', 'p2')]).toEqual(['2', '2']);
  });

  it('requires that the author and approvers still have their roles', () => {
    const publishAfterRemoving = (userId: string): string => {
      const requests = new ChangeRequestMachine({ approvals: 1 });
      const request = openApproved(requests);
      requests.machine.run(revokeRole, { projectId: 'p1', userId, ifMatch: null }, root);
      return formatOutcome(requests.publish(request, { actor: 'admin' }));
    };
    expect(publishAfterRemoving('editor')).toBe('request-not-ready: Its author may not change this any more.');
    expect(publishAfterRemoving('other')).toBe('approval-required: It has 0 of 1 approvals.');
    expect(publishAfterRemoving('viewer')).toBe('applied');
  });

  it('fails after a rejection, or if the API token that opened it was revoked', () => {
    const requests = new ChangeRequestMachine({ approvals: 1 });
    const request = openApproved(requests);
    const decision = { requestId: 'r', hash: hashChangeRequest(request), note: 'No.' };
    requests.machine.run(rejectChangeRequest, decision, { actor: 'third' });
    expect(formatOutcome(requests.publish(request))).toContain('It was rejected');
    const token = { tokenId: 't', tokenHash: 't', name: 'CI', projectId: null, role: null, ttlMs: minuteMs };
    requests.machine.run(createToken, { userId: 'editor', ...token }, { actor: 'editor' });
    const viaToken = requests.buildRequest('left', [requests.change('b', '2')]);
    requests.open(viaToken, 'editor', { token: 't' });
    requests.approve(viaToken);
    requests.machine.run(revokeToken, { userId: 'editor', tokenId: 't' }, { actor: 'editor' });
    expect(formatOutcome(requests.publish(viaToken))).toContain('The token that left it was revoked');
  });

  it('is allowed from the scheduled time on, and for the scheduler at most 15 minutes late', () => {
    const publishLate = (lateMs: number, isDue: boolean): string => {
      const requests = new ChangeRequestMachine({ approvals: 1 });
      const request = openApproved(requests, { publishAt: toIsoString(noon) });
      return formatOutcome(requests.publish(request, { isDue, at: noon + lateMs }));
    };
    expect(publishLate(-1, true)).toContain('It waits until');
    expect(publishLate(-1, false)).toContain('It waits until');
    expect(publishLate(15 * minuteMs, true)).toBe('applied');
    expect(publishLate(15 * minuteMs + 1, true)).toContain('nothing could be done then');
    expect(publishLate(15 * minuteMs + 1, false)).toBe('applied');
  });
});

describe('a temporary change', () => {
  const expiresAtNoon = { until: toIsoString(noon) };
  const expire = (requests: ChangeRequestMachine, overrides: object, when = noon) => {
    const payload = { changesetId: 'end', title: 'End', note: null, reverts: 'r', items: [], ends: 'r', kept: [] };
    return formatOutcome(requests.machine.attempt(expireChangesV3, { ...payload, ...overrides }, { at: when }));
  };

  it('is reverted at its expiry time, even if the author has left', () => {
    const requests = new ChangeRequestMachine({ approvals: 1 });
    requests.publish(openApproved(requests, expiresAtNoon));
    requests.machine.run(revokeRole, { projectId: 'p1', userId: 'editor', ifMatch: null }, root);
    const items = [requests.change('a', '1')];
    expect(expire(requests, { items }, noon - 1)).toContain('do not end now');
    expect(expire(requests, { items })).toBe('applied');
    expect(requests.contentOf('a')).toBe('1');
    expect(expire(requests, { items })).toContain('request-not-found');
    expect([...requests.machine.state.of(temporaryChanges).all()]).toEqual([]);
  });

  it('cannot be published after its expiry time, or on a config that an older one holds as a whole', () => {
    const requests = new ChangeRequestMachine({ approvals: 1 });
    expect(formatOutcome(requests.publish(openApproved(requests, expiresAtNoon), { at: noon }))).toContain(
      'has passed',
    );
    const next = new ChangeRequestMachine({ approvals: 1 });
    const { requestId: changesetId, title, note, items } = openApproved(next, expiresAtNoon);
    const publication = { changesetId, title, note, reverts: null, items, request: 'now' };
    next.machine.run(applyChangesetV2, publication as ApplyChangeset, { actor: 'editor' });
    const overlapping = next.buildRequest('again', [next.change('a', '3')], { until: toIsoString(noon + minuteMs) });
    next.open(overlapping);
    next.approve(overlapping);
    expect(formatOutcome(next.publish(overlapping))).toContain('a has a value that ends already, by request r');
  });

  it('keeps and reports values that were modified before it expired', () => {
    const requests = new ChangeRequestMachine();
    requests.publish(openApproved(requests, expiresAtNoon));
    const stale = requests.change('a', '1');
    const later = requests.buildRequest('own', [requests.change('a', '9')]);
    requests.open(later);
    requests.publish(later);
    expect(expire(requests, { items: [stale] })).toContain('version-conflict');
    expect(requests.machine.state.of(changeRequests).get('r')?.state).toBe('published');
    const payload = { changesetId: 'end', title: 'End', note: null, reverts: 'r', items: [], ends: 'r', kept: ['a'] };
    const { changes } = requests.machine.append(expireChangesV3, payload, { at: noon });
    expect(requests.contentOf('a')).toBe('9');
    const closed = changes.find(({ table }) => table === (closedChangeRequests as object));
    expect(closed?.after).toMatchObject({ state: 'ended', problem: expect.stringContaining('left as it is: a') });
  });
});
