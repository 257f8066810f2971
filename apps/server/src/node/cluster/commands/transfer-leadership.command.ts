import { defineCommand } from '../../../storage/consensus/command';
import { reject } from '../../../common/problems/rejected';
import { systemAdmin } from '../../../access/users/users.permissions';
import { leadershipTransferRequested } from '../member.events';
import { requireMember } from '../member.rules';

/**
 * Records the request in the audit log. The leader of the entry's term starts the transfer when it applies the entry.
 */
export const transferLeadership = defineCommand<{ readonly to: string | null }, null>({
  type: 'leadership.transfer',
  version: 1,
  requires: systemAdmin,
  apply(state, { to }) {
    if (to !== null && requireMember(state, to).standing !== 'voter') reject('member-not-found');
    state.emit(leadershipTransferRequested({ to }));
    return null;
  },
  audit: ({ to }) => ({
    subject: { type: 'cluster', id: to ?? '-' },
    summary: to === null ? 'hand leadership over' : `hand leadership over to ${to}`,
  }),
});
