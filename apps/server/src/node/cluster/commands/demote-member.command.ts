import { defineCommand } from '../../../storage/consensus/command';
import { systemAdmin } from '../../../access/users/users.permissions';
import { type MemberView, setDesiredRole } from '../member.rules';

/** Demotes a voter to a learner. */
export const demoteMember = defineCommand<{ readonly nodeId: string }, MemberView>({
  type: 'member.demote',
  version: 1,
  requires: systemAdmin,
  apply: (state, { nodeId }, context) => setDesiredRole(state, nodeId, 'learner', context),
  audit: ({ nodeId }) => ({ subject: { type: 'member', id: nodeId }, summary: `take the vote of the node ${nodeId}` }),
});
