import { ChangeRequestMachine, formatOutcome } from '../../../../../../test/support/changes/change-request-machine';
import { addComment } from './commands/add-comment.command';
import { deleteComment } from './commands/delete-comment.command';
import { changeRequests } from '../../../content/pending-changes/change-request.table';

const scope = { requestId: 'r', projectIds: ['p1'] };

it('leaves the change request untouched, so approvals from before and after a comment count', () => {
  const world = new ChangeRequestMachine({ approvals: 2 });
  const request = world.buildRequest('r', [world.change('a', '2')]);
  world.open(request);
  world.approve(request, 'other');
  const stored = world.machine.state.of(changeRequests).get('r');
  world.machine.run(addComment, { ...scope, text: 'Why?' }, { actor: 'viewer' });
  expect(world.machine.state.of(changeRequests).get('r')).toEqual(stored);
  world.approve(request, 'third');
  expect(formatOutcome(world.publish(request))).toBe('applied');
});

it('rejects the comment of a user who has no role when it is applied', () => {
  const payload = { ...scope, projectIds: ['p2'], text: 'Why?' };
  expect(new ChangeRequestMachine().machine.attempt(addComment, payload, { actor: 'other' })).toMatchObject({
    code: 'request-not-found',
  });
});

it.each([
  ['viewer', {}, 'applied'],
  ['admin', {}, 'applied'],
  ['editor', {}, 'forbidden'],
  ['admin', { projectIds: ['p1', 'p2'] }, 'forbidden'],
  ['admin', { erase: true }, 'forbidden'],
  ['root', { erase: true }, 'applied'],
])("treats the deletion of a viewer's comment by %s with %j as %s", (actor, fields, expected) => {
  const payload = { ...scope, commentIndex: 1, authorId: 'viewer', erase: false, ...fields };
  expect(formatOutcome(new ChangeRequestMachine().machine.attempt(deleteComment, payload, { actor }))).toMatch(
    expected,
  );
});
