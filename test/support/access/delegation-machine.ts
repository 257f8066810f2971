import { createEnvironment } from '../../../apps/server/src/changes/environments/commands/create-environment.command';
import { changeRequestsFeature } from '../../../apps/server/src/changes/change-requests/change-requests.feature';
import { setProtection } from '../../../apps/server/src/changes/change-requests/commands/set-protection.command';
import { teamsFeature } from '../../../apps/server/src/access/teams/teams.feature';
import { createManageToken } from '../../../apps/server/src/access/tokens/commands/create-manage-token.command';
import { tokensFeature } from '../../../apps/server/src/access/tokens/tokens.feature';
import { newestClusterVersion } from '../../../apps/server/src/common/release';
import { delegationFeature } from '../../../apps/server/src/content/delegation/delegation.feature';
import { aConfigMachine, root } from '../content/config-machine';
import type { MachineWithLog } from '../storage/state-machine';

/** The machine of `aConfigMachine`, in which p1 also has the environment `production`. */
export function aDelegationMachine(): MachineWithLog {
  const machine = aConfigMachine(teamsFeature, tokensFeature, changeRequestsFeature, delegationFeature);
  machine.state.clusterVersion = newestClusterVersion;
  const environment = { projectId: 'p1', environmentId: 'production', name: 'production', description: null };
  machine.run(createEnvironment, { ...environment, apiKeyHash: 'hash of production', apiKeyHint: 'hint' }, root);
  return machine;
}

export function protectProduction(machine: MachineWithLog): void {
  machine.run(setProtection, { projectId: 'production', approvals: 1, undoHours: 24, emergency: 'admin' }, root);
}

/** Returns the options with which a command runs with the new token. */
export function aManageToken(machine: MachineWithLog, userId: string, projectId: string | null = null) {
  const tokenId = `token ${machine.index}`;
  const payload = { userId, tokenId, name: tokenId, tokenHash: tokenId, projectId, ttlMs: 3_600_000 };
  machine.run(createManageToken, payload, { actor: userId });
  return { actor: userId, token: tokenId };
}
