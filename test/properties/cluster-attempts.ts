import { addMember } from '../../apps/server/src/cluster/commands/add-member.command';
import { announceMember } from '../../apps/server/src/cluster/commands/announce-member.command';
import { demoteMember } from '../../apps/server/src/cluster/commands/demote-member.command';
import { promoteMember } from '../../apps/server/src/cluster/commands/promote-member.command';
import { raiseVersion } from '../../apps/server/src/cluster/commands/raise-version.command';
import { removeMember } from '../../apps/server/src/cluster/commands/remove-member.command';
import { transferLeadership } from '../../apps/server/src/cluster/commands/transfer-leadership.command';
import { newestClusterVersion } from '../../apps/server/src/common/release';
import { succeedCluster } from '../../apps/server/src/consensus/succession/succeed-cluster.command';
import type { ProposalGenerator } from './attempt';
import { generatorFor } from './attempt';
import type { GeneratorContext } from './generator-context';
import { text } from './texts';

const node = (a: GeneratorContext) => ({
  nodeId: a.nodeId(),
  incarnation: a.pick.of(['first', 'first', 'second']),
  raftAddress: text(a.pick, 'address'),
  apiAddress: text(a.pick, 'url'),
  version: '1.0.0',
  clusterVersion: a.pick.chance(0.05) ? 1 : newestClusterVersion,
});

export const cluster: readonly ProposalGenerator[] = [
  generatorFor(announceMember, node),
  generatorFor(addMember, node),
  generatorFor(promoteMember, (a) => ({ nodeId: a.nodeId() })),
  generatorFor(demoteMember, (a) => ({ nodeId: a.nodeId() })),
  generatorFor(removeMember, (a) => ({ nodeId: a.nodeId() })),
  // While any node supports only a lower version, the command is recorded but changes nothing.
  generatorFor(raiseVersion, (a) => ({
    clusterVersion: a.pick.of([1, 2, newestClusterVersion, newestClusterVersion]),
  })),
  generatorFor(succeedCluster, (a) => ({
    clusterId: a.pick.of(['first', 'second']),
    succession: a.pick.of(['restored', 'recovered'] as const),
    lastIndex: a.pick.below(1_000),
  })),
  generatorFor(transferLeadership, (a) => ({ to: a.orNull(() => a.nodeId()) })),
];
