import { ChangeRequestMachine, formatOutcome } from '../../../../../../test/support/changes/change-request-machine';
import { root } from '../../../../../../test/support/content/config-machine';
import { createProject } from '../../../access/projects/commands/create-project.command';
import { changeRequests } from '../../../content/pending-changes/change-request.table';
import { maxChangeRequests } from '../../../content/write-gate/change-request.rules';
import { hashChangeRequest } from '../../changesets/publication.rules';
import { deleteProjectV3 } from './delete-project.command';
import { editChangeRequest } from './edit-change-request.command';
import { rejectChangeRequest } from './reject-change-request.command';
import { stopChangeRequest } from './stop-change-request.command';

describe('a change request', () => {
  it('keeps its authors across edits, so that none of them can approve it', () => {
    const requests = new ChangeRequestMachine({ approvals: 1 });
    const shared = requests.buildRequest('r', [requests.change('a', '2')], { authors: ['other'] });
    requests.open(shared);
    const edited = { ...shared, items: [requests.change('a', '3')], authors: [] };
    requests.machine.run(editChangeRequest, edited, { actor: 'other' });
    expect(formatOutcome(requests.approve(edited, 'other'))).toContain('Nobody approves their own request');
    expect(formatOutcome(requests.approve(edited, 'editor'))).toContain('Nobody approves their own request');
    expect(formatOutcome(requests.approve(edited, 'third'))).toBe('applied');
  });

  it("replaces only its author's open change requests from the same source", () => {
    const requests = new ChangeRequestMachine({ approvals: 1 });
    const requestFrom = (id: string, source: string | null) =>
      requests.buildRequest(id, [requests.change('a', id)], { source });
    requests.open(requestFrom('1', 'main'));
    requests.open(requestFrom('2', 'main'), 'other');
    requests.open(requestFrom('3', 'release'));
    requests.open(requestFrom('4', null));
    requests.open(requestFrom('5', 'main'));
    const openIds = Array.from(requests.machine.state.of(changeRequests).all(), ({ id }) => id);
    expect(openIds.sort()).toEqual(['2', '3', '4', '5']);
  });

  it('stays rejected if the scheduler concurrently fails to publish it', () => {
    const requests = new ChangeRequestMachine({ approvals: 1 });
    const request = requests.buildRequest('r', [requests.change('a', '2')]);
    requests.open(request);
    const reviewed = { requestId: 'r', hash: hashChangeRequest(request) };
    requests.machine.run(rejectChangeRequest, { ...reviewed, note: 'No.' }, { actor: 'other' });
    const stop = { ...reviewed, as: 'failed', problem: 'No approval.' } as const;
    expect(formatOutcome(requests.machine.attempt(stopChangeRequest, stop))).toContain('It was rejected');
    expect(formatOutcome(requests.approve(request, 'third'))).toContain('It was rejected');
  });

  it('blocks the deletion of a project that would record over 10,000 events in other projects', () => {
    const requests = new ChangeRequestMachine();
    const items = Array.from({ length: 200 }, (_, n) => {
      const id = `q${n}`;
      const project = { projectId: id, name: id, description: null, apiKeyHash: id, apiKeyHint: 'hint' };
      requests.machine.run(createProject, project, root);
      return requests.change('a', '1', id);
    });
    const admit = () => deleteProjectV3.admit?.(requests.machine.state, { projectId: 'q1', ifMatch: null });
    for (let id = 0; id < 50; id++) requests.open(requests.buildRequest(`r${id}`, items), 'root');
    expect(admit).not.toThrow();
    requests.open(requests.buildRequest('last', items), 'root');
    expect(admit).toThrow(/Withdraw some/);
  });

  it('is rejected once the project has reached its limit of change requests', () => {
    const requests = new ChangeRequestMachine();
    const open = (id: number, key: string) =>
      requests.open(requests.buildRequest(`r${id}`, [requests.change(key, '2')]));
    for (let id = 1; id <= maxChangeRequests; id++) expect(open(id, 'a').status).toBe('applied');
    expect(formatOutcome(open(0, 'b'))).toBe(
      `too-many-requests: At most ${maxChangeRequests} requests wait in a project.`,
    );
  });
});
