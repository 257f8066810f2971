import { root } from '../../../../test/support/config-machine';
import { RequestMachine, toldBy } from '../../../../test/support/request-machine';
import { changeRequests, closedRequests, endingChanges } from '../approvals/approvals.table';
import { rejectRequest } from '../requests/commands/reject-request.command';
import type { WantedRequest } from '../requests/request.rules';
import { grantRole } from '../roles/commands/grant-role.command';
import { revokeRole } from '../roles/commands/revoke-role.command';
import { createToken } from '../tokens/commands/create-token.command';
import { revokeToken } from '../tokens/commands/revoke-token.command';
import { endChanges } from './commands/apply-changeset.command';
import { hashOfRequest } from './publication.rules';

const minuteMs = 60_000;
const noon = Date.UTC(2026, 0, 2, 12);
const at = (ms: number): string => new Date(ms).toISOString();

/** Opens and approves a change request that sets config a to 2. */
function approved(requests: RequestMachine, more: Partial<WantedRequest> = {}, by = 'editor'): WantedRequest {
  const request = requests.wanted('r', [requests.change('a', '2')], more);
  expect(toldBy(requests.open(request, by))).toBe('applied');
  expect(toldBy(requests.approve(request))).toBe('applied');
  return request;
}

describe('hashChangeRequest', () => {
  it('changes on any edit, but not on a new schema version', () => {
    const requests = new RequestMachine();
    const item = requests.change('a', '2');
    const request = requests.wanted('r', [item]);
    const edited = (more: object) => requests.wanted('r', [{ ...item, ...more } as typeof item]);
    const others = [
      ...[{ key: 'b' }, { projectId: 'p2' }, { content: '3' }, { schemaId: 's2' }, { expectedVersion: 2 }],
      ...[{ operation: 'rollback', targetVersion: 1 }, { baseVersion: null }, { baseVersion: 1 }],
    ].map(edited);
    const times = { publishAt: at(noon), until: at(noon) };
    others.push({ ...request, title: 'x' }, { ...request, note: 'x' });
    others.push({ ...request, publishAt: times.publishAt }, { ...request, until: times.until });
    others.push({ ...request, items: [item, item] });
    const hashes = [request, ...others].map(hashOfRequest);
    expect(new Set(hashes).size).toBe(hashes.length);
    expect(hashOfRequest(edited({ closure: [] }))).toBe(hashes[0]);
  });
});

describe('publishing a change request', () => {
  it('requires the number of approvals of its strictest project', () => {
    const requests = new RequestMachine({ approvals: 1 });
    requests.protect({ approvals: 2 }, 'p2');
    for (const userId of ['editor', 'other', 'third'])
      requests.machine.run(grantRole, { projectId: 'p2', userId, role: 'editor' }, root);
    const request = requests.wanted('r', [requests.change('a', '2'), requests.change('c', '2', 'p2')]);
    requests.open(request);
    requests.approve(request);
    requests.approve(request);
    expect(toldBy(requests.publish(request))).toBe('approval-required: It has 1 of 2 approvals.');
    requests.approve(request, 'third');
    expect(toldBy(requests.publish(request))).toBe('applied');
    expect([requests.contentOf('a'), requests.contentOf('c', 'p2')]).toEqual(['2', '2']);
  });

  it('requires that the author and approvers still have their roles', () => {
    const leaves = (userId: string): string => {
      const requests = new RequestMachine({ approvals: 1 });
      const request = approved(requests);
      requests.machine.run(revokeRole, { projectId: 'p1', userId, ifMatch: null }, root);
      return toldBy(requests.publish(request, { actor: 'admin' }));
    };
    expect(leaves('editor')).toBe('request-not-ready: Its author may not change this any more.');
    expect(leaves('other')).toBe('approval-required: It has 0 of 1 approvals.');
    expect(leaves('viewer')).toBe('applied');
  });

  it('fails after a rejection, or if the API token that opened it was revoked', () => {
    const requests = new RequestMachine({ approvals: 1 });
    const request = approved(requests);
    const decision = { requestId: 'r', hash: hashOfRequest(request), note: 'No.' };
    requests.machine.run(rejectRequest, decision, { actor: 'third' });
    expect(toldBy(requests.publish(request))).toContain('It was rejected');
    const token = { tokenId: 't', tokenHash: 't', name: 'CI', projectId: null, role: null, ttlMs: minuteMs };
    requests.machine.run(createToken, { userId: 'editor', ...token }, { actor: 'editor' });
    const left = requests.wanted('left', [requests.change('b', '2')]);
    requests.open(left, 'editor', { token: 't' });
    requests.approve(left);
    requests.machine.run(revokeToken, { userId: 'editor', tokenId: 't' }, { actor: 'editor' });
    expect(toldBy(requests.publish(left))).toContain('The token that left it was revoked');
  });

  it('is allowed from the scheduled time on, and for the scheduler at most 15 minutes late', () => {
    const tried = (lateMs: number, isDue: boolean): string => {
      const requests = new RequestMachine({ approvals: 1 });
      const request = approved(requests, { publishAt: at(noon) });
      return toldBy(requests.publish(request, { isDue, at: noon + lateMs }));
    };
    expect(tried(-1, true)).toContain('It waits until');
    expect(tried(-1, false)).toContain('It waits until');
    expect(tried(15 * minuteMs, true)).toBe('applied');
    expect(tried(15 * minuteMs + 1, true)).toContain('nothing could be done then');
    expect(tried(15 * minuteMs + 1, false)).toBe('applied');
  });
});

describe('a temporary change', () => {
  const sale = { until: at(noon) };
  const end = (requests: RequestMachine, more: object, when = noon) => {
    const about = { changesetId: 'end', title: 'End', note: null, reverts: 'r', items: [], ends: 'r', kept: [] };
    return toldBy(requests.machine.attempt(endChanges, { ...about, ...more }, { at: when }));
  };

  it('is reverted at its expiry time, even if the author has left', () => {
    const requests = new RequestMachine({ approvals: 1 });
    requests.publish(approved(requests, sale));
    requests.machine.run(revokeRole, { projectId: 'p1', userId: 'editor', ifMatch: null }, root);
    const items = [requests.change('a', '1')];
    expect(end(requests, { items }, noon - 1)).toContain('do not end now');
    expect(end(requests, { items })).toBe('applied');
    expect(requests.contentOf('a')).toBe('1');
    expect(end(requests, { items })).toContain('request-not-found');
    expect([...requests.machine.state.of(endingChanges).all()]).toEqual([]);
  });

  it('cannot be published after its expiry time or on top of another temporary change', () => {
    const requests = new RequestMachine({ approvals: 1 });
    expect(toldBy(requests.publish(approved(requests, sale), { at: noon }))).toContain('has passed');
    const next = new RequestMachine({ approvals: 1 });
    next.publish(approved(next, sale));
    const again = next.wanted('again', [next.change('a', '3')], { until: at(noon + minuteMs) });
    next.open(again);
    next.approve(again);
    expect(toldBy(next.publish(again))).toContain('a has a value that ends already, by request r');
  });

  it('keeps and reports values that were modified before it expired', () => {
    const requests = new RequestMachine();
    requests.publish(approved(requests, sale));
    const stale = requests.change('a', '1');
    const own = requests.wanted('own', [requests.change('a', '9')]);
    requests.open(own);
    requests.publish(own);
    expect(end(requests, { items: [stale] })).toContain('version-conflict');
    expect(requests.machine.state.of(changeRequests).get('r')?.state).toBe('published');
    const about = { changesetId: 'end', title: 'End', note: null, reverts: 'r', items: [], ends: 'r', kept: ['a'] };
    const { changes } = requests.machine.append(endChanges, about, { at: noon });
    expect(requests.contentOf('a')).toBe('9');
    const closed = changes.find(({ table }) => table === (closedRequests as object));
    expect(closed?.after).toMatchObject({ state: 'ended', problem: expect.stringContaining('left as it is: a') });
  });
});
