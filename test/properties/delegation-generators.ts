import { setDelegation } from '../../apps/server/src/content/delegation/commands/set-delegation.command';
import { generatorFor, type ProposalGenerator } from './proposal-generator';

export const delegationGenerators: readonly ProposalGenerator[] = [
  generatorFor(setDelegation, (context) => ({
    projectId: context.projectId(),
    ...context.maybe('adminsCopyProject', () => context.pick.chance(0.7)),
    ...(context.pick.chance(0.8) && { editorsCreateConfigs: context.pick.chance(0.7) }),
  })),
];
