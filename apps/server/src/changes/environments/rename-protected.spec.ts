import { aConfigMachine, root } from '../../../../../test/support/content/config-machine';
import { updateProjectV2 } from '../../access/projects/commands/update-project.command';
import { createToken } from '../../access/tokens/commands/create-token.command';
import { tokensFeature } from '../../access/tokens/tokens.feature';
import { newestClusterVersion } from '../../common/release';
import { changeRequestsFeature } from '../change-requests/change-requests.feature';
import { setProtectionV2 } from '../change-requests/commands/set-protection.command';
import { createEnvironment } from './commands/create-environment.command';

const withToken = { actor: 'admin', token: 'pipeline' };
const rename = (projectId: string, name: string) => ({ projectId, name, ifMatch: null });

/** The project p1 has the environments `staging` and `production`, of which only the latter is protected. */
function aMachine() {
  const machine = aConfigMachine(changeRequestsFeature, tokensFeature);
  machine.state.clusterVersion = newestClusterVersion;
  for (const name of ['staging', 'production']) {
    const apiKey = { apiKeyHash: `hash of ${name}`, apiKeyHint: 'hint' };
    machine.run(createEnvironment, { projectId: 'p1', environmentId: name, name, description: null, ...apiKey }, root);
  }
  machine.run(setProtectionV2, { projectId: 'production', approvals: 1, undoHours: 0, emergency: 'admin' }, root);
  const token = { userId: 'admin', tokenId: 'pipeline', name: 'pipeline', tokenHash: 'hash', ttlMs: 3_600_000 };
  machine.run(createToken, { ...token, projectId: null, role: null }, { actor: 'admin' });
  return machine;
}

it('renaming a protected environment needs a login', () => {
  const machine = aMachine();
  expect(machine.expectRejection(updateProjectV2, rename('production', 'old'), withToken)).toBe('forbidden');
  machine.run(updateProjectV2, rename('production', 'old'), { actor: 'admin' });
});

it('an API token can rename an unprotected sibling, and repeat the name of a protected environment', () => {
  const machine = aMachine();
  expect(machine.run(updateProjectV2, rename('staging', 'test'), withToken).formerName).toBe('staging');
  const repeated = { ...rename('production', 'production'), description: 'Live' };
  expect(machine.run(updateProjectV2, repeated, withToken)).toMatchObject({ description: 'Live' });
});

it('the audit record of a renaming has both names', () => {
  const payload = rename('production', 'old');
  const { summary } = updateProjectV2.audit(payload, aMachine().run(updateProjectV2, payload, root));
  expect(summary).toBe('rename project "production" to "old"');
});
