import type { Feature } from '../../storage/consensus/command.registry';
import { finishRollout, haltOnEvidence, updateRollout } from './commands/conduct-rollout.command';
import { controlRollout } from './commands/control-rollout.command';
import { startRotation, finishRepeatedRotation, finishRotation } from './commands/roll-out-rotation.command';
import { setSafeguards, setSafeguardsV2 } from './commands/set-safeguards.command';
import { startRollout } from './commands/start-rollout.command';
import { storeEvidence } from './commands/store-evidence.command';
import { succeedClusterV2 } from './commands/succeed-cluster.command';

export const rolloutsFeature: Feature = {
  commands: [
    startRollout,
    controlRollout,
    updateRollout,
    haltOnEvidence,
    finishRollout,
    storeEvidence,
    startRotation,
    finishRotation,
    finishRepeatedRotation,
    setSafeguards,
    setSafeguardsV2,
    succeedClusterV2,
  ],
  tags: { Rollouts: 'Staged rollouts that halt themselves, and the safeguards of a project.' },
  module: async () => (await import('./rollouts.module.js')).RolloutsModule,
};
