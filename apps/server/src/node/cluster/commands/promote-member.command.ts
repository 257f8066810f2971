import { defineCommand } from '../../../storage/consensus/command';
import { systemAdmin } from '../../../access/users/users.permissions';
import { type MemberView, setDesiredRole } from '../member.rules';

/** Marks a learner for promotion. The leader makes it a voter as soon as it has caught up. */
export const promoteMember = defineCommand<{ readonly nodeId: string }, MemberView>({
  type: 'member.promote',
  version: 1,
  requires: systemAdmin,
  apply: (state, { nodeId }, context) => setDesiredRole(state, nodeId, 'voter', context),
  audit: ({ nodeId }) => ({ subject: { type: 'member', id: nodeId }, summary: `let the node ${nodeId} vote` }),
});
