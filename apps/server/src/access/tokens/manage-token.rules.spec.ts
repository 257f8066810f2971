import {
  aDelegationMachine,
  aManageToken,
  protectProduction,
} from '../../../../../test/support/access/delegation-machine';
import { formatOutcome } from '../../../../../test/support/changes/change-request-machine';
import { root } from '../../../../../test/support/content/config-machine';
import type { MachineWithLog } from '../../../../../test/support/storage/state-machine';
import { removeProtection } from '../../changes/change-requests/commands/remove-protection.command';
import { setProtection } from '../../changes/change-requests/commands/set-protection.command';
import { setDelegation } from '../../content/delegation/commands/set-delegation.command';
import type { CommandDefinition } from '../../storage/consensus/command';
import { createApiKey } from '../projects/commands/create-api-key.command';
import { regenerateApiKey } from '../projects/commands/regenerate-api-key.command';
import { revokeApiKey } from '../projects/commands/revoke-api-key.command';
import { revokeGroupRole } from '../projects/commands/revoke-group-role.command';
import { abilitiesOf } from '../projects/project-abilities';
import { changeRole } from '../roles/commands/change-role.command';
import { grantRole } from '../roles/commands/grant-role.command';
import { revokeRole } from '../roles/commands/revoke-role.command';
import { setGroupRole } from '../roles/commands/set-group-role.command';
import { roles } from '../roles/roles.table';
import { addTeamMember } from '../teams/commands/add-team-member.command';
import { createTeam } from '../teams/commands/create-team.command';
import { revokeTeamRole } from '../teams/commands/revoke-team-role.command';
import { setTeamRole } from '../teams/commands/set-team-role.command';
import { createManageToken } from './commands/create-manage-token.command';
import { createToken } from './commands/create-token.command';
import { tokenDirectory } from './token.rules';

const projectId = 'production';
const namedKey = (name: string) => ({ projectId, name, configs: null, hash: name, hint: 'hint' });
const groupRole = { projectId, group: 'sre', role: 'viewer', when: 'new' } as const;
const teamRole = { projectId: 'p1', teamId: 'sre', role: 'viewer', mode: 'everywhere' } as const;
const viewer = { projectId, userId: 'viewer', ifMatch: null };
const protection = { projectId, approvals: 1, undoHours: 24, emergency: 'admin' } as const;
const newToken = { userId: 'root', tokenId: 'new', name: 'new', tokenHash: 'new', projectId: null, ttlMs: 3_600_000 };

function aMachine(): MachineWithLog {
  const machine = aDelegationMachine();
  machine.run(createApiKey, namedKey('old'), root);
  for (const id of ['p1', projectId]) machine.run(setGroupRole, { ...groupRole, projectId: id }, root);
  machine.run(createTeam, { teamId: 'sre', name: 'sre' }, root);
  machine.run(setTeamRole, teamRole, root);
  return machine;
}

describe.each<[string, object, object, string]>([
  ['granting a role', grantRole, { projectId, userId: 'root', role: 'editor' }, 'roles'],
  ['changing a role', changeRole, { ...viewer, role: 'editor' }, 'roles'],
  ['revoking a role', revokeRole, viewer, 'roles'],
  ['revoking a role in the base project', revokeRole, { ...viewer, projectId: 'p1' }, 'roles'],
  ['granting a group role', setGroupRole, { ...groupRole, group: 'new' }, 'roles'],
  ['revoking a group role in the base project', revokeGroupRole, { projectId: 'p1', group: 'sre' }, 'roles'],
  ['changing a team role in all environments', setTeamRole, { ...teamRole, role: 'editor' }, 'roles'],
  ['revoking a team role in the base project', revokeTeamRole, teamRole, 'roles'],
  ['creating an API key', createApiKey, namedKey('new'), 'API keys'],
  ['revoking an API key', revokeApiKey, { projectId, name: 'old' }, 'API keys'],
  [
    'rotating the default key',
    regenerateApiKey,
    { projectId, apiKeyHash: 'new', apiKeyHint: 'hint', graceMs: 1_000, ifMatch: null },
    'API keys',
  ],
  ['delegating', setDelegation, { projectId, editorsCreateConfigs: true }, 'delegation'],
])('%s', (_name, command, payload, subject) => {
  const attempt = (machine: MachineWithLog, caller: { readonly actor: string; readonly token?: string }): string =>
    formatOutcome(machine.attempt(command as CommandDefinition, payload, caller));

  it('works with a manage token, but not with an ordinary token', () => {
    const machine = aMachine();
    machine.run(createToken, { ...newToken, role: null }, root);
    expect(attempt(machine, { ...root, token: 'new' })).toMatch(/^forbidden/);
    expect(attempt(machine, aManageToken(machine, 'admin'))).toBe('applied');
  });

  it("needs a login once the environment is protected, even with a system administrator's token", () => {
    const machine = aMachine();
    protectProduction(machine);
    expect(attempt(machine, aManageToken(machine, 'root'))).toContain(
      `forbidden: A manage token cannot change the ${subject} of production, which is protected.`,
    );
    expect(attempt(machine, { actor: 'admin' })).toBe('applied');
  });
});

describe('a manage token', () => {
  let machine: MachineWithLog;
  beforeEach(() => {
    machine = aMachine();
    protectProduction(machine);
  });

  it('can send the current values of a protected project again', () => {
    const token = aManageToken(machine, 'admin');
    machine.run(setDelegation, { projectId, editorsCreateConfigs: true }, root);
    machine.run(changeRole, { ...viewer, role: 'viewer' }, token);
    machine.run(setTeamRole, teamRole, token);
    machine.run(setGroupRole, { ...groupRole, when: 'held' }, token);
    machine.run(setDelegation, { projectId, editorsCreateConfigs: true, adminsCopyProject: false }, token);
  });

  it('leaves the base project unchanged if the cascade is rejected', () => {
    machine.expectRejection(revokeRole, { ...viewer, projectId: 'p1' }, aManageToken(machine, 'admin'));
    expect(machine.state.of(roles).get('p1', 'viewer')).toBeDefined();
  });

  it('of a system administrator tightens a protection, but never weakens it, changes teams or creates tokens', () => {
    const token = aManageToken(machine, 'root');
    machine.run(setProtection, { ...protection, approvals: 2 }, token);
    expect(machine.expectRejection(setProtection, protection, token)).toBe('forbidden');
    expect(machine.expectRejection(removeProtection, { projectId }, token)).toBe('forbidden');
    expect(machine.expectRejection(addTeamMember, { teamId: 'sre', userId: 'viewer' }, token)).toBe('forbidden');
    expect(machine.expectRejection(createManageToken, newToken, token)).toBe('forbidden');
  });

  it('has no more access than its user and its project', () => {
    const grant = { projectId: 'p1', userId: 'root', role: 'admin' } as const;
    expect(machine.expectRejection(grantRole, grant, aManageToken(machine, 'editor'))).toBe('forbidden');
    expect(machine.expectRejection(grantRole, grant, aManageToken(machine, 'root', 'p2'))).toBe('project-not-found');
  });

  it('reports the abilities to change access only in an unprotected project', () => {
    const caller = tokenDirectory.callerOf(machine.state, aManageToken(machine, 'admin').token, 0);
    const accessAbilitiesIn = (id: string): readonly string[] =>
      abilitiesOf(machine.state, caller, id).filter((ability) => !/^(config|project)\./.test(ability));
    expect(accessAbilitiesIn('p1')).toEqual([
      'role.read',
      'role.grant',
      'role.change',
      'role.revoke',
      'api-key.regenerate',
      'audit.read',
    ]);
    expect(accessAbilitiesIn(projectId)).toEqual(['role.read', 'audit.read']);
  });
});
