import { defineCommand } from '../../../storage/consensus/command';
import { systemAdmin } from '../../../access/users/users.permissions';
import { type JoiningNode, type MemberView, upsertMember } from '../member.rules';

/**
 * Adds a node that is waiting to join. It starts as a learner and, if it asked to vote, is promoted once it has caught
 * up.
 */
export const addMember = defineCommand<JoiningNode, MemberView>({
  type: 'member.add',
  version: 1,
  requires: systemAdmin,
  apply: (state, newcomer, context) => upsertMember(state, newcomer, context),
  audit: ({ nodeId, raftAddress }) => ({
    subject: { type: 'member', id: nodeId },
    summary: `add the node ${nodeId} at ${raftAddress}`,
  }),
});
