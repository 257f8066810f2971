import { addConfig, addSchema, aConfigMachine, root } from '../../../../../test/support/content/config-machine';
import { aConsensus, aContext } from '../../../../../test/support/storage/consensus';
import type { MachineWithLog } from '../../../../../test/support/storage/state-machine';
import { hashApiKey } from '../../access/projects/api-key';
import { createApiKey } from '../../access/projects/commands/create-api-key.command';
import { delegationOf } from '../../access/projects/delegation.rules';
import { apiKeys, namedApiKeys, projects } from '../../access/projects/projects.table';
import { protectionOf } from '../../access/projects/protection.rules';
import { changeRole } from '../../access/roles/commands/change-role.command';
import { setGroupRole } from '../../access/roles/commands/set-group-role.command';
import { roleIn } from '../../access/roles/role.rules';
import { groupRoles, roles } from '../../access/roles/roles.table';
import { teamRoles } from '../../access/roles/teams.table';
import { revokeRole } from '../../access/roles/commands/revoke-role.command';
import { createTeam } from '../../access/teams/commands/create-team.command';
import { setTeamRole } from '../../access/teams/commands/set-team-role.command';
import { teamsFeature } from '../../access/teams/teams.feature';
import { createManageToken } from '../../access/tokens/commands/create-manage-token.command';
import { createToken } from '../../access/tokens/commands/create-token.command';
import { tokensFeature } from '../../access/tokens/tokens.feature';
import { changeRequestsFeature } from '../../changes/change-requests/change-requests.feature';
import { setProtectionV2 } from '../../changes/change-requests/commands/set-protection.command';
import { createEnvironment } from '../../changes/environments/commands/create-environment.command';
import { createProjectLike, maxCopiedRoles } from '../../changes/environments/commands/create-project-like.command';
import { retentionFeature } from '../../changes/retention/retention.feature';
import { newestClusterVersion } from '../../common/release';
import { configs } from '../../content/configs/tables/configs.table';
import { setDelegation } from '../../content/delegation/commands/set-delegation.command';
import { delegationFeature } from '../../content/delegation/delegation.feature';
import { safeguardsOf } from '../../content/write-gate/safeguards.rules';
import { setSafeguardsV2 } from '../../safety/rollouts/commands/set-safeguards.command';
import { rolloutsFeature } from '../../safety/rollouts/rollouts.feature';
import { webhooksFeature } from '../../webhooks/webhooks.feature';
import { EnvironmentsService } from '../../changes/environments/environments.service';
import { parseSettings } from '../../common/settings/settings';
import { ProjectCopiesService } from './project-copies.service';

const protection = { approvals: 2, undoHours: 1, emergency: 'nobody', secrets: true } as const;
const stages = JSON.stringify([{ percent: 100, seconds: 600 }]);
const checks = JSON.stringify([{ name: 'errors', query: 'errors{app="p1"}', max: 1, min: null }]);
const checkout = { name: 'checkout' };
const as = (actorId: string) => aContext({ actorId });

/** The project p1 has staging and a protected production, in which its admin is only an editor. */
function aTemplate() {
  const machine = aConfigMachine(
    changeRequestsFeature,
    tokensFeature,
    teamsFeature,
    delegationFeature,
    rolloutsFeature,
    retentionFeature,
    webhooksFeature,
  );
  machine.state.clusterVersion = newestClusterVersion;
  for (const name of ['staging', 'production']) addEnvironment(machine, name);
  const production = { projectId: 'production' };
  machine.run(createTeam, { teamId: 'sre', name: 'sre' }, root);
  machine.run(setTeamRole, { ...production, teamId: 'sre', role: 'admin', mode: 'grant' }, root);
  machine.run(setGroupRole, { ...production, group: 'auditors', role: 'viewer', when: 'new' }, root);
  machine.run(changeRole, { ...production, userId: 'admin', role: 'editor', ifMatch: null }, root);
  machine.run(setProtectionV2, { ...production, ...protection, approvers: ['team:sre'] }, root);
  machine.run(setSafeguardsV2, { ...production, stages, checks, sizeGuard: true, requireWork: true }, root);
  machine.run(setDelegation, { ...production, editorsCreateConfigs: true }, root);
  machine.run(setDelegation, { projectId: 'p1', adminsCopyProject: true }, root);
  return { machine, copies: new ProjectCopiesService(aConsensus(machine).consensus) };
}

function addEnvironment(machine: MachineWithLog, name: string): void {
  const key = { apiKeyHash: name, apiKeyHint: 'hint' };
  machine.run(createEnvironment, { projectId: 'p1', environmentId: name, name, description: null, ...key }, root);
}

function expectLikeProduction({ state }: MachineWithLog, projectId: string): void {
  expect(protectionOf(state, projectId)).toMatchObject({ ...protection, approvers: '["team:sre"]' });
  expect(safeguardsOf(state, projectId)).toMatchObject({ stages, checks: null, sizeGuard: true, requireWork: true });
  expect(delegationOf(state, projectId)).toEqual({ adminsCopyProject: false, editorsCreateConfigs: true });
  expect(roleIn(state, projectId, 'admin')).toBe('editor');
  expect(state.of(teamRoles).get(projectId, 'sre')?.role).toBe('admin');
  expect(state.of(groupRoles).get(projectId, 'auditors')?.role).toBe('viewer');
}

/** Returns the payload that the service would propose for a copy of p1 with these environments. */
function aPayload(name: string, sourceIds = ['staging', 'production']) {
  const identity = (id: string) => ({ id, apiKeyHash: `key of ${id}`, apiKeyHint: 'hint' });
  const environments = sourceIds.map((sourceId) => ({ sourceId, ...identity(`${name}-${sourceId}`) }));
  return { projectId: 'p1', name, description: null, copy: identity(name), environments };
}

describe('a project that is created like another', () => {
  it('gets its environments, roles and settings in one log entry', async () => {
    const { machine, copies } = aTemplate();
    const indexBefore = machine.index;
    const { id, environments = [] } = await copies.copyProject('p1', checkout, as('root'));
    expect(machine.index).toBe(indexBefore + 1);
    expect(environments).toMatchObject([
      { name: 'production', isProtected: true },
      { name: 'staging', isProtected: false },
    ]);
    expectLikeProduction(machine, environments[0]!.id);
    expect([id, environments[1]!.id].map((each) => roleIn(machine.state, each, 'admin'))).toEqual(['admin', 'admin']);
  });

  it('gets no configs, keys or checks, and the response names what the source has of those', async () => {
    const { machine, copies } = aTemplate();
    addSchema(machine, 's1');
    addConfig(machine, 'p1', 'a', 's1');
    machine.run(createApiKey, { projectId: 'staging', name: 'orders', configs: null, hash: 'h', hint: 'h' }, root);
    const { leftOut } = await copies.copyProject('p1', checkout, as('root'));
    expect(leftOut).toEqual(['configs', 'api-keys', 'checks']);
    expect([machine.state.of(configs).size, machine.state.of(namedApiKeys).size]).toEqual([1, 1]);
  });

  it('comes with an API key only where the caller is admin', async () => {
    const { machine, copies } = aTemplate();
    const projectOfKey = ({ apiKey }: { readonly apiKey?: string }): string | undefined =>
      apiKey && machine.state.of(apiKeys).get(hashApiKey(apiKey))?.projectId;
    const byAdmin = await copies.copyProject('p1', checkout, as('admin'));
    const [production, staging] = byAdmin.environments ?? [];
    expect([byAdmin, staging!].map(projectOfKey)).toEqual([byAdmin.id, staging!.id]);
    expect(production).not.toHaveProperty('apiKey');
    const { environments = [] } = await copies.copyProject('p1', { name: 'search' }, as('root'));
    expect(environments.map(projectOfKey)).toEqual(environments.map(({ id }) => id));
  });

  it('gets the environments in which the caller has no role', async () => {
    const { machine, copies } = aTemplate();
    machine.run(revokeRole, { projectId: 'production', userId: 'admin', ifMatch: null }, root);
    const { environments: [production] = [] } = await copies.copyProject('p1', checkout, as('admin'));
    expect(production).toEqual({ id: expect.any(String), name: 'production', isProtected: true });
    expect(roleIn(machine.state, production!.id, 'admin')).toBeNull();
  });

  it('has the same IDs on a retry, but no keys', async () => {
    const { copies } = aTemplate();
    const context = () => aContext({ actorId: 'root', commandId: 'once', fingerprint: 'once' });
    const first = await copies.copyProject('p1', checkout, context());
    const withoutKeys: unknown = JSON.parse(JSON.stringify(first), (name, value: unknown) =>
      name === 'apiKey' ? undefined : value,
    );
    expect(await copies.copyProject('p1', checkout, context())).toEqual(withoutKeys);
  });

  it('is not created, even in part, if its name is taken or the source has got a new environment', () => {
    const { machine } = aTemplate();
    const countBefore = machine.state.of(projects).size;
    const taken = { ...aPayload('checkout'), name: 'p2' };
    expect(machine.expectRejection(createProjectLike, taken, root)).toBe('name-taken');
    expect(machine.expectRejection(createProjectLike, aPayload('checkout', ['production']), root)).toBe(
      'version-conflict',
    );
    expect(machine.state.of(projects).size).toBe(countBefore);
  });

  it('cannot be like an environment', async () => {
    await expect(aTemplate().copies.copyProject('staging', checkout, as('root'))).rejects.toMatchObject({
      detail: { errors: [{ pointer: '/like' }] },
    });
  });

  it("is created by the source's admins only if it is delegated, which the copy is not", async () => {
    const { copies } = aTemplate();
    await expect(copies.copyProject('p1', checkout, as('editor'))).rejects.toMatchObject({ code: 'forbidden' });
    await expect(copies.copyProject('p2', checkout, as('admin'))).rejects.toMatchObject({ code: 'project-not-found' });
    const { id } = await copies.copyProject('p1', checkout, as('admin'));
    await expect(copies.copyProject(id, { name: 'search' }, as('admin'))).rejects.toThrow('adminsCopyProject');
  });

  it('is created with a manage token, but not with another token', () => {
    const { machine } = aTemplate();
    const token = (id: string) => ({ userId: 'admin', tokenId: id, tokenHash: id, name: id, ttlMs: 3_600_000 });
    machine.run(createToken, { ...token('plain'), projectId: null, role: null }, { actor: 'admin' });
    machine.run(createManageToken, { ...token('manage'), projectId: null }, { actor: 'admin' });
    const payload = aPayload('checkout');
    expect(machine.expectRejection(createProjectLike, payload, { actor: 'admin', token: 'plain' })).toBe('forbidden');
    machine.run(createProjectLike, payload, { actor: 'admin', token: 'manage' });
    expectLikeProduction(machine, 'checkout-production');
  });

  it('is not proposed if the source has too many roles', async () => {
    const { machine, copies } = aTemplate();
    const role = machine.state.of(roles).get('p1', 'admin')!;
    for (let n = 0; n < maxCopiedRoles; n++) machine.state.load(roles.name, { ...role, userId: `user-${n}` });
    await expect(copies.copyProject('p1', checkout, as('root'))).rejects.toThrow('Give the roles to teams');
  });
});

describe('an environment that is created like another', () => {
  const europe = { name: 'production-eu' };

  it("gets the sibling's roles and settings instead of the base project's, and a key only for its admins", async () => {
    const { machine, copies } = aTemplate();
    const copy = await copies.copyEnvironment('p1', 'production', europe, as('admin'));
    expect(copy).toMatchObject({ parentId: 'p1', myRole: 'editor', leftOut: ['checks'] });
    expect(copy).not.toHaveProperty('apiKey');
    expectLikeProduction(machine, copy.id);
    expect(await copies.copyEnvironment('p1', 'staging', { name: 'test' }, as('admin'))).toHaveProperty('apiKey');
  });

  it('can be like a sibling only', async () => {
    const { copies } = aTemplate();
    const { environments: [cousin] = [] } = await copies.copyProject('p1', checkout, as('root'));
    for (const sourceId of ['p1', 'p2', cousin!.id, 'nothing'])
      await expect(copies.copyEnvironment('p1', sourceId, europe, as('root'))).rejects.toMatchObject({
        detail: { errors: [{ pointer: '/like' }] },
      });
  });

  it('needs an admin of the base project who has a role in the sibling', async () => {
    const { machine, copies } = aTemplate();
    const copyAs = (actorId: string) => copies.copyEnvironment('p1', 'production', europe, as(actorId));
    await expect(copyAs('editor')).rejects.toMatchObject({ code: 'forbidden' });
    machine.run(revokeRole, { projectId: 'production', userId: 'admin', ifMatch: null }, root);
    await expect(copyAs('admin')).rejects.toMatchObject({ code: 'project-not-found' });
  });
});

describe('a new environment', () => {
  const baseProtection = { projectId: 'p1', approvals: 1, undoHours: 24, emergency: 'admin' } as const;

  function aProtectedBase() {
    const { machine, copies } = aTemplate();
    machine.run(setProtectionV2, baseProtection, root);
    machine.run(setSafeguardsV2, { projectId: 'p1', stages: null, checks: null, sizeGuard: true }, root);
    const environments = new EnvironmentsService(aConsensus(machine).consensus, parseSettings({}));
    const settingsOf = ({ id }: { readonly id: string }) => ({
      ...protectionOf(machine.state, id),
      ...safeguardsOf(machine.state, id),
    });
    return {
      machine,
      create: (name: string) => environments.create('p1', { name }, as('admin')).then(settingsOf),
      createLike: (sourceId: string, name: string) =>
        copies.copyEnvironment('p1', sourceId, { name }, as('admin')).then(settingsOf),
    };
  }
  const ofBase = { approvals: 1, stages: null, sizeGuard: true };
  const ofProduction = { ...protection, approvers: '["team:sre"]', stages, checks: null, requireWork: true };

  it('starts with the protection and safeguards of its base, in one log entry', async () => {
    const { machine, create } = aProtectedBase();
    const { index } = machine;
    expect(await create('qa')).toMatchObject({ ...ofBase, modIndex: index + 1 });
    expect(machine.index).toBe(index + 1);
  });

  it('takes those of the existing production if it is a production', async () => {
    expect(await aProtectedBase().create('production-eu')).toMatchObject(ofProduction);
  });

  it('inherits what the environment lacks that it is created like', async () => {
    const { createLike } = aProtectedBase();
    expect(await createLike('staging', 'qa')).toMatchObject(ofBase);
    expect(await createLike('staging', 'production-eu')).toMatchObject(ofProduction);
    expect(await createLike('production', 'canary')).toMatchObject(ofProduction);
  });
});
