import { ChangeRequestMachine, formatOutcome } from '../../../../../test/support/changes/change-request-machine';
import { aConfigMachine, root } from '../../../../../test/support/content/config-machine';
import { aConsensus, aContext } from '../../../../../test/support/storage/consensus';
import type { MachineWithLog } from '../../../../../test/support/storage/state-machine';
import { changeRequestsFeature } from '../../changes/change-requests/change-requests.feature';
import { setProtectionV2 } from '../../changes/change-requests/commands/set-protection.command';
import { findApprovers } from '../../changes/change-requests/protection/approvers';
import { parseApprovers } from '../../changes/change-requests/protection/parse-approvers';
import { createEnvironment } from '../../changes/environments/commands/create-environment.command';
import { newestClusterVersion } from '../../common/release';
import type { Settings } from '../../common/settings/settings';
import { cliLoginFeature } from '../cli-login/cli-login.feature';
import { deleteProject } from '../projects/commands/delete-project.command';
import { restoreProject } from '../projects/commands/restore-project.command';
import { listedApproversOf, protectionOf } from '../projects/protection.rules';
import { changeRole } from '../roles/commands/change-role.command';
import { grantRole } from '../roles/commands/grant-role.command';
import { setGroupRole } from '../roles/commands/set-group-role.command';
import type { RoleName } from '../roles/role.entity';
import { highestRole, roleIn } from '../roles/role.rules';
import { projectsWithRole } from '../roles/roles.permissions';
import { RolesService } from '../roles/roles.service';
import { teamsWithRoleIn } from '../roles/team.rules';
import { teamRoles } from '../roles/teams.table';
import { signIn } from '../sso/commands/sign-in.command';
import { ssoFeature } from '../sso/sso.feature';
import { createManageToken } from '../tokens/commands/create-manage-token.command';
import { tokensFeature } from '../tokens/tokens.feature';
import { createUser } from '../users/commands/create-user.command';
import { deleteUser } from '../users/commands/delete-user.command';
import { restoreUser } from '../users/commands/restore-user.command';
import { addTeamMember } from './commands/add-team-member.command';
import { createTeam } from './commands/create-team.command';
import { deleteTeam } from './commands/delete-team.command';
import { removeTeamMember } from './commands/remove-team-member.command';
import { revokeTeamRole } from './commands/revoke-team-role.command';
import { maxTeamRoles, setTeamRole } from './commands/set-team-role.command';
import { teamsFeature } from './teams.feature';
import { TeamsService } from './teams.service';

const settings = { maxResponseBytes: 1_000_000 } as Settings;
const admin = { actor: 'admin' };
const membership = { teamId: 't1', userId: 'tina' };
const protection = { projectId: 'p1', approvals: 1, undoHours: 0, emergency: 'admin' } as const;

/** Adds the team t1, named `payments`, whose only member is tina. */
function addTeam(machine: MachineWithLog): MachineWithLog {
  machine.state.clusterVersion = newestClusterVersion;
  const user = { userId: 'tina', email: 'tina@example.com', name: null, passwordHash: '-', isAdmin: false };
  machine.run(createUser, user, root);
  machine.run(createTeam, { teamId: 't1', name: 'payments' }, root);
  machine.run(addTeamMember, membership, root);
  return machine;
}

const aMachineWithTeam = (): MachineWithLog =>
  addTeam(aConfigMachine(changeRequestsFeature, tokensFeature, ssoFeature, cliLoginFeature, teamsFeature));

function grant(machine: MachineWithLog, projectId: string, role: RoleName, teamId = 't1'): void {
  machine.run(setTeamRole, { projectId, teamId, role, mode: 'grant' }, root);
}

function addEnvironment(machine: MachineWithLog, name: string): void {
  const key = { apiKeyHash: name, apiKeyHint: 'hint' };
  machine.run(createEnvironment, { projectId: 'p1', environmentId: name, name, description: null, ...key }, root);
}

const rolesOfTina = (machine: MachineWithLog, ...projectIds: readonly string[]) =>
  projectIds.map((projectId) => roleIn(machine.state, projectId, 'tina'));

function addManageToken(machine: MachineWithLog): { readonly actor: string; readonly token: string } {
  const token = { userId: 'root', tokenId: 'ci', tokenHash: 'ci', name: 'ci', projectId: null, ttlMs: 3_600_000 };
  machine.run(createManageToken, token, root);
  return { actor: 'root', token: 'ci' };
}

describe('a team', () => {
  it('is changed only by a logged-in system administrator', () => {
    const machine = aMachineWithTeam();
    for (const caller of [admin, addManageToken(machine)]) {
      expect(machine.expectRejection(createTeam, { teamId: 't2', name: 'other' }, caller)).toBe('forbidden');
      expect(machine.expectRejection(addTeamMember, { teamId: 't1', userId: 'admin' }, caller)).toBe('forbidden');
      expect(machine.expectRejection(removeTeamMember, membership, caller)).toBe('forbidden');
      expect(machine.expectRejection(deleteTeam, { teamId: 't1' }, caller)).toBe('forbidden');
    }
  });

  it('has a unique name, and only existing users as members', () => {
    const machine = aMachineWithTeam();
    expect(machine.expectRejection(createTeam, { teamId: 't2', name: 'payments' }, root)).toBe('name-taken');
    for (const command of [addTeamMember, removeTeamMember]) {
      expect(machine.expectRejection(command, { ...membership, userId: 'nobody' }, root)).toBe('user-not-found');
      expect(machine.expectRejection(command, { ...membership, teamId: 'none' }, root)).toBe('team-not-found');
    }
  });

  it('is not proposed with a name that differs only in case from that of another team', () => {
    const machine = aMachineWithTeam();
    machine.run(createTeam, { teamId: 't2', name: 'Straße' }, root);
    const admit = (name: string) => () => createTeam.admit?.(machine.state, { teamId: 't3', name });
    expect(admit('Payments')).toThrow('The team payments has this name in another case');
    expect(admit('STRASSE')).toThrow('The team Straße');
    expect(admit('payment')).not.toThrow();
  });

  it('gives its roles to its current members, however often they are added or removed', () => {
    const machine = aMachineWithTeam();
    grant(machine, 'p1', 'editor');
    machine.run(addTeamMember, membership, root);
    expect(rolesOfTina(machine, 'p1', 'p2')).toEqual(['editor', null]);
    machine.run(removeTeamMember, membership, root);
    machine.run(removeTeamMember, membership, root);
    expect(rolesOfTina(machine, 'p1')).toEqual([null]);
  });

  it('loses a deleted member, and gets them back when they are restored', () => {
    const machine = aMachineWithTeam();
    grant(machine, 'p1', 'editor');
    machine.run(deleteUser, { userId: 'tina', ifMatch: null }, root);
    expect(rolesOfTina(machine, 'p1')).toEqual([null]);
    machine.run(restoreUser, { userId: 'tina' }, root);
    expect(rolesOfTina(machine, 'p1')).toEqual(['editor']);
  });

  it('is unrelated to an SSO group with its name or ID, and keeps its members when they sign in', () => {
    const machine = aMachineWithTeam();
    const signInWith = (groups: readonly string[], session: string): unknown =>
      machine.run(signIn, {
        issuer: 'https://login.example.com',
        subject: 'sam',
        email: 'sam@example.com',
        name: null,
        groups,
        adminGroup: null,
        token: session,
        familyId: session,
        tokenHash: session,
        ttlMs: 60_000,
        newUserId: 'sam',
        newPasswordHash: '-',
      });
    grant(machine, 'p1', 'editor');
    machine.run(setGroupRole, { projectId: 'p2', group: 'payments', role: 'admin', when: 'new' }, root);
    signInWith(['payments', 't1', 'team:t1'], 'first');
    expect([...projectsWithRole(machine.state, 'sam')]).toEqual(['p2']);
    expect([...projectsWithRole(machine.state, 'tina')]).toEqual(['p1']);

    machine.run(addTeamMember, { teamId: 't1', userId: 'sam' }, root);
    signInWith([], 'second');
    expect([...projectsWithRole(machine.state, 'sam')]).toEqual(['p1']);
  });

  it('cannot be deleted while it has a role or is an approver, and stays on the list', () => {
    const machine = aMachineWithTeam();
    const attemptDeletion = (): string => formatOutcome(machine.attempt(deleteTeam, { teamId: 't1' }, root));
    addEnvironment(machine, 'production');
    grant(machine, 'production', 'viewer');
    expect(attemptDeletion()).toMatch(/^team-in-use: The team has a role in p1\/production\./);

    machine.run(revokeTeamRole, { projectId: 'production', teamId: 't1' }, root);
    machine.run(setProtectionV2, { ...protection, approvers: ['team:t1'] }, root);
    expect(attemptDeletion()).toMatch(/^team-in-use: The team is an approver of p1\./);
    expect(listedApproversOf(protectionOf(machine.state, 'p1'))).toEqual(['team:t1']);

    machine.run(setProtectionV2, { ...protection, approvers: ['user:admin'] }, root);
    expect(attemptDeletion()).toBe('applied');
  });

  it('inherits nothing from a deleted team of the same name, not even a role in a restored project', () => {
    const machine = aMachineWithTeam();
    grant(machine, 'p2', 'admin');
    machine.run(deleteProject, { projectId: 'p2', ifMatch: null }, root);
    machine.run(deleteTeam, { teamId: 't1' }, root);
    machine.run(createTeam, { teamId: 't2', name: 'payments' }, root);
    machine.run(restoreProject, { projectId: 'p2' }, root);
    expect(machine.state.of(teamRoles).size).toBe(0);
    grant(machine, 'p1', 'editor', 't2');
    expect(rolesOfTina(machine, 'p1', 'p2')).toEqual([null, null]);
  });
});

describe('a team role', () => {
  const role = { projectId: 'p1', teamId: 't1', role: 'editor' } as const;

  it('is granted once, changed and revoked by a project admin', () => {
    const machine = aMachineWithTeam();
    const revocation = { projectId: 'p1', teamId: 't1' };
    expect(machine.expectRejection(setTeamRole, { ...role, mode: 'grant' }, { actor: 'editor' })).toBe('forbidden');
    expect(machine.expectRejection(setTeamRole, { ...role, mode: 'change' }, admin)).toBe('role-not-found');
    expect(machine.run(setTeamRole, { ...role, mode: 'grant' }, admin)).toMatchObject({ teamName: 'payments' });
    expect(machine.expectRejection(setTeamRole, { ...role, mode: 'grant' }, admin)).toBe('role-exists');
    machine.run(setTeamRole, { ...role, role: 'viewer', mode: 'change' }, admin);
    expect(rolesOfTina(machine, 'p1')).toEqual(['viewer']);
    expect(machine.expectRejection(revokeTeamRole, revocation, { actor: 'editor' })).toBe('forbidden');
    machine.run(revokeTeamRole, revocation, admin);
    expect(machine.expectRejection(revokeTeamRole, revocation, admin)).toBe('role-not-found');
  });

  it("counts if it is the user's highest role, which the list of members reports", () => {
    const machine = aMachineWithTeam();
    const roles = new RolesService(aConsensus(machine).consensus, settings);
    const listedTina = () => roles.list('p1', { limit: 50 }).items.find(({ userId }) => userId === 'tina');
    grant(machine, 'p1', 'editor');
    machine.run(grantRole, { projectId: 'p1', userId: 'tina', role: 'viewer' }, root);
    expect(listedTina()?.higherTeam).toEqual({ teamId: 't1', teamName: 'payments', role: 'editor' });
    machine.run(changeRole, { projectId: 'p1', userId: 'tina', role: 'admin', ifMatch: null }, root);
    expect(highestRole(machine.state, 'p1', 'tina')).toEqual({ role: 'admin', group: null });
    expect(listedTina()).not.toHaveProperty('higherTeam');
    expect(teamsWithRoleIn(machine.state, 'p1', 'tina')).toEqual([{ id: 't1', name: 'payments' }]);
    expect(teamsWithRoleIn(machine.state, 'p2', 'tina')).toEqual([]);
  });

  it('lists each project once and in order, together with those of direct roles', () => {
    const machine = aMachineWithTeam();
    addEnvironment(machine, 'a');
    for (const projectId of ['p2', 'a']) grant(machine, projectId, 'viewer');
    for (const projectId of ['p1', 'p2']) machine.run(grantRole, { projectId, userId: 'tina', role: 'viewer' }, root);
    expect([...projectsWithRole(machine.state, 'tina')]).toEqual(['a', 'p1', 'p2']);
    expect([...projectsWithRole(machine.state, 'tina', 'a')]).toEqual(['p1', 'p2']);
  });

  it('is copied into new environments, and revoked in all of them, even deleted ones', () => {
    const machine = aMachineWithTeam();
    grant(machine, 'p1', 'editor');
    for (const name of ['staging', 'production']) addEnvironment(machine, name);
    expect(rolesOfTina(machine, 'staging', 'production')).toEqual(['editor', 'editor']);
    machine.run(deleteProject, { projectId: 'staging', ifMatch: null }, root);
    expect([...projectsWithRole(machine.state, 'tina')]).toEqual(['p1', 'production']);
    machine.run(revokeTeamRole, { projectId: 'p1', teamId: 't1' }, admin);
    machine.run(restoreProject, { projectId: 'staging' }, root);
    expect(rolesOfTina(machine, 'p1', 'staging', 'production')).toEqual([null, null, null]);
  });

  it('is set in all environments or in none, and only by an admin of each', () => {
    const machine = aMachineWithTeam();
    for (const name of ['staging', 'production']) addEnvironment(machine, name);
    grant(machine, 'staging', 'viewer');
    machine.run(changeRole, { projectId: 'production', userId: 'admin', role: 'editor', ifMatch: null }, root);
    const everywhere = { ...role, mode: 'everywhere' } as const;
    expect(formatOutcome(machine.attempt(setTeamRole, everywhere, admin))).toMatch(/^forbidden: .* in production\./);
    expect(rolesOfTina(machine, 'p1', 'staging', 'production')).toEqual([null, 'viewer', null]);
    machine.run(setTeamRole, everywhere, root);
    expect(rolesOfTina(machine, 'p1', 'staging', 'production')).toEqual(['editor', 'editor', 'editor']);
  });

  it('is never changed by a manage token in a protected environment, but can be sent again', () => {
    const machine = aMachineWithTeam();
    const token = addManageToken(machine);
    const everywhere = { ...role, mode: 'everywhere' } as const;
    addEnvironment(machine, 'production');
    machine.run(setTeamRole, everywhere, token);
    machine.run(setProtectionV2, { ...protection, projectId: 'production' }, root);
    machine.run(setTeamRole, everywhere, token);
    expect(machine.expectRejection(setTeamRole, { ...everywhere, role: 'admin' }, token)).toBe('forbidden');
    expect(machine.expectRejection(revokeTeamRole, { projectId: 'p1', teamId: 't1' }, token)).toBe('forbidden');
    expect(rolesOfTina(machine, 'p1', 'production')).toEqual(['editor', 'editor']);
  });

  it('is limited per project', () => {
    const machine = aMachineWithTeam();
    for (let n = 0; n < maxTeamRoles; n++) {
      machine.run(createTeam, { teamId: `team-${n}`, name: `team-${n}` }, root);
      grant(machine, 'p1', 'viewer', `team-${n}`);
    }
    expect(machine.expectRejection(setTeamRole, { ...role, mode: 'grant' }, root)).toBe('validation-failed');
    machine.run(setTeamRole, { ...role, teamId: 'team-0', mode: 'change' }, root);
  });
});

describe('a team as an approver', () => {
  it.each([
    ['through which they have the role', [], 'tina'],
    ['that the protection lists', ['team:t1'], 'other'],
  ])("lets a member's approval lapse when they leave the team %s", (_name, approvers, userId) => {
    const requests = new ChangeRequestMachine();
    const { machine } = requests;
    machine.machine.registry.register(teamsFeature);
    grant(addTeam(machine), 'p1', 'editor');
    machine.run(addTeamMember, { teamId: 't1', userId }, root);
    machine.run(setProtectionV2, { ...protection, approvers }, root);
    const [first, second] = ['a', 'b'].map((key) => requests.buildRequest(key, [requests.change(key, '2')]));
    for (const request of [first!, second!]) {
      requests.open(request);
      expect(formatOutcome(requests.approve(request, userId))).toBe('applied');
    }
    expect(formatOutcome(requests.publish(first!))).toBe('applied');
    machine.run(removeTeamMember, { teamId: 't1', userId }, root);
    expect(formatOutcome(requests.publish(second!))).toMatch(/^approval-required/);
  });

  it('is named with its members among those who can approve', async () => {
    const machine = aMachineWithTeam();
    const review = {
      requiredRoles: [{ projectId: 'p1', role: 'editor' } as const],
      authors: new Set(['editor']),
      approvals: [],
    };
    const find = async () => (await findApprovers(machine.state, { actorId: 'editor' }, review)).projects[0];
    machine.run(setProtectionV2, { ...protection, approvers: ['team:t1'] }, root);
    expect(await find()).toMatchObject({ members: [], isSufficient: false });
    expect(await find()).not.toHaveProperty('teams');
    grant(machine, 'p1', 'editor');
    expect(await find()).toMatchObject({ members: [{ id: 'tina' }], teams: [{ id: 't1', name: 'payments' }] });
  });

  it('is given by ID or name, and stored by ID', () => {
    const { state } = aMachineWithTeam();
    expect(parseApprovers(state, 'p1', ['team:payments', 'team:t1'])).toEqual(['team:t1']);
    expect(() => parseApprovers(state, 'p1', ['team:Payments'])).toThrow('validation-failed');
  });
});

describe('reading teams', () => {
  function aService() {
    const machine = aMachineWithTeam();
    machine.run(createTeam, { teamId: 't2', name: 'search' }, root);
    return { machine, teams: new TeamsService(aConsensus(machine).consensus, settings) };
  }

  it('lists own teams, all for a system administrator, and finds any by name for a project admin', () => {
    const { teams } = aService();
    const namesFor = (actorId: string, name?: string): readonly string[] =>
      teams.list({ limit: 50, name }, aContext({ actorId })).items.map((team) => team.name);
    expect(['root', 'tina', 'admin'].map((actorId) => namesFor(actorId))).toEqual([
      ['payments', 'search'],
      ['payments'],
      [],
    ]);
    expect(['root', 'admin', 'editor', 'tina'].map((actorId) => namesFor(actorId, 'search'))).toEqual([
      ['search'],
      ['search'],
      [],
      [],
    ]);
  });

  it('shows a team to the members of its projects, with only the roles in projects that they can see', () => {
    const { machine, teams } = aService();
    const getAs = (actorId: string) => teams.get('t1', aContext({ actorId }));
    grant(machine, 'p2', 'admin');
    expect(() => getAs('admin')).toThrow('team-not-found');
    grant(machine, 'p1', 'editor');
    expect(getAs('viewer')).toMatchObject({ members: [{ email: 'tina@example.com' }], roles: [{ projectId: 'p1' }] });
    expect(teams.listOfUser('tina', aContext({ actorId: 'tina' })).items).toMatchObject([
      { name: 'payments', memberCount: 1, roles: [{ role: 'editor' }, { role: 'admin' }] },
    ]);
  });
});
