import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { type JoiningNode, type MemberView, upsertMember } from '../member.rules';

/** Records a node's addresses and release, on its first start and whenever they change. */
export const announceMember = defineCommand<JoiningNode, MemberView>({
  type: 'member.announce',
  version: 1,
  isAllowedBelowFloor: true,
  requires: theSystem,
  apply: (state, newcomer, context) => upsertMember(state, newcomer, context),
  audit: ({ nodeId, raftAddress, version }) => ({
    subject: { type: 'member', id: nodeId },
    summary: `${nodeId} is at ${raftAddress} and runs ${version}`,
  }),
});
