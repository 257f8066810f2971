import { addMember } from '../../apps/server/src/node/cluster/commands/add-member.command';
import { announceMember } from '../../apps/server/src/node/cluster/commands/announce-member.command';
import { demoteMember } from '../../apps/server/src/node/cluster/commands/demote-member.command';
import { promoteMember } from '../../apps/server/src/node/cluster/commands/promote-member.command';
import { raiseVersion } from '../../apps/server/src/node/cluster/commands/raise-version.command';
import { removeMember } from '../../apps/server/src/node/cluster/commands/remove-member.command';
import { transferLeadership } from '../../apps/server/src/node/cluster/commands/transfer-leadership.command';
import { newestClusterVersion } from '../../apps/server/src/common/release';
import { recordRejection } from '../../apps/server/src/storage/consensus/record-rejection.command';
import { succeedCluster } from '../../apps/server/src/storage/consensus/succession/succeed-cluster.command';
import { succeedClusterV2 } from '../../apps/server/src/safety/rollouts/commands/succeed-cluster.command';
import { generatorFor, type ProposalGenerator } from './proposal-generator';
import type { GeneratorContext } from './generator-context';
import { text } from './random-strings';

const node = (context: GeneratorContext) => ({
  nodeId: context.nodeId(),
  incarnation: context.pick.of(['first', 'first', 'second']),
  raftAddress: text(context.pick, 'address'),
  apiAddress: text(context.pick, 'url'),
  version: '1.0.0',
  clusterVersion: context.pick.chance(0.05) ? 1 : newestClusterVersion,
});

export const clusterGenerators: readonly ProposalGenerator[] = [
  generatorFor(announceMember, node),
  generatorFor(addMember, node),
  generatorFor(promoteMember, (context) => ({ nodeId: context.nodeId() })),
  generatorFor(demoteMember, (context) => ({ nodeId: context.nodeId() })),
  generatorFor(removeMember, (context) => ({ nodeId: context.nodeId() })),
  // While any node supports only a lower version, the command is recorded but changes nothing.
  generatorFor(raiseVersion, (context) => ({
    clusterVersion: context.pick.of([1, 2, newestClusterVersion, newestClusterVersion]),
  })),
  ...[succeedCluster, succeedClusterV2].map((command) =>
    generatorFor(command, (context) => ({
      clusterId: context.pick.of(['first', 'second']),
      succession: context.pick.of(['restored', 'recovered'] as const),
      lastIndex: context.pick.below(1_000),
    })),
  ),
  generatorFor(recordRejection, ({ pick }) => ({
    code: 'config-not-found' as const,
    detail: { detail: text(pick, 'detail') },
  })),
  generatorFor(transferLeadership, (context) => ({ to: context.orNull(() => context.nodeId()) })),
];
