import { RequestMachine, toldBy } from '../../../../test/support/request-machine';
import { changeRequests } from '../approvals/approvals.table';
import { mostRequests } from '../approvals/change-request.rules';
import { hashOfRequest } from '../changesets/publication.rules';
import { editRequest } from './commands/edit-request.command';
import { rejectRequest } from './commands/reject-request.command';
import { stopRequest } from './commands/stop-request.command';

describe('a change request', () => {
  it('keeps its authors across edits, so that none of them can approve it', () => {
    const requests = new RequestMachine({ approvals: 1 });
    const shared = requests.wanted('r', [requests.change('a', '2')], { authors: ['other'] });
    requests.open(shared);
    const own = { ...shared, items: [requests.change('a', '3')], authors: [] };
    requests.machine.run(editRequest, own, { actor: 'other' });
    expect(toldBy(requests.approve(own, 'other'))).toContain('Nobody approves their own request');
    expect(toldBy(requests.approve(own, 'editor'))).toContain('Nobody approves their own request');
    expect(toldBy(requests.approve(own, 'third'))).toBe('applied');
  });

  it("replaces only its author's open change requests from the same source", () => {
    const requests = new RequestMachine({ approvals: 1 });
    const from = (id: string, source: string | null) => requests.wanted(id, [requests.change('a', id)], { source });
    requests.open(from('1', 'main'));
    requests.open(from('2', 'main'), 'other');
    requests.open(from('3', 'release'));
    requests.open(from('4', null));
    requests.open(from('5', 'main'));
    const held = Array.from(requests.machine.state.of(changeRequests).all(), ({ id }) => id);
    expect(held.sort()).toEqual(['2', '3', '4', '5']);
  });

  it('stays rejected if the scheduler concurrently fails to publish it', () => {
    const requests = new RequestMachine({ approvals: 1 });
    const request = requests.wanted('r', [requests.change('a', '2')]);
    requests.open(request);
    const seen = { requestId: 'r', hash: hashOfRequest(request) };
    requests.machine.run(rejectRequest, { ...seen, note: 'No.' }, { actor: 'other' });
    const stop = { ...seen, as: 'failed', problem: 'No approval.' } as const;
    expect(toldBy(requests.machine.attempt(stopRequest, stop))).toContain('It was rejected');
    expect(toldBy(requests.approve(request, 'third'))).toContain('It was rejected');
  });

  it('is rejected once the project has reached its limit of change requests', () => {
    const requests = new RequestMachine();
    const open = (id: number, key: string) => requests.open(requests.wanted(`r${id}`, [requests.change(key, '2')]));
    for (let id = 1; id <= mostRequests; id++) expect(open(id, 'a').status).toBe('applied');
    expect(toldBy(open(0, 'b'))).toBe(`too-many-requests: At most ${mostRequests} requests wait in a project.`);
  });
});
