import { defineEvent } from '../../storage/consensus/domain-event';
import type { ClusterMemberEntity } from './cluster-member.entity';

/** A node joined, or its addresses or role changed. */
export const memberChanged = defineEvent('member.changed')<{ readonly member: ClusterMemberEntity }>();
export const leadershipTransferRequested = defineEvent('leadership.transfer-asked')<{ readonly to: string | null }>();
