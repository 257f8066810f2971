import { defineCommand } from '../../../storage/consensus/command';
import { systemAdmin } from '../../../access/users/users.permissions';
import { type MemberView, setDesiredRole } from '../member.rules';

/** Removes a member. Its node ID can never be reused. */
export const removeMember = defineCommand<{ readonly nodeId: string }, MemberView>({
  type: 'member.remove',
  version: 1,
  requires: systemAdmin,
  apply: (state, { nodeId }, context) => setDesiredRole(state, nodeId, 'removed', context),
  audit: ({ nodeId }) => ({ subject: { type: 'member', id: nodeId }, summary: `remove the node ${nodeId}` }),
});
