import { aMachineWithMembers, aProject, asRoot } from '../../../../../test/support/access/members';
import type { MachineWithLog } from '../../../../../test/support/storage/state-machine';
import { pendingChangesFeature } from '../../content/pending-changes/pending-changes.feature';
import { changesetsFeature } from '../../changes/changeset-api/changesets.feature';
import { applyChangeset } from '../../changes/changesets/commands/apply-changeset.command';
import { createConfig } from '../../content/configs/commands/create-config.command';
import { updateConfig } from '../../content/configs/commands/update-config.command';
import { configsFeature } from '../../content/configs/configs.feature';
import type { CommandDefinition } from '../../storage/consensus/command';
import { createEnvironment } from '../../changes/environments/commands/create-environment.command';
import { environmentsFeature } from '../../changes/environments/environments.feature';
import { deleteProject } from '../projects/commands/delete-project.command';
import { updateProject } from '../projects/commands/update-project.command';
import { grantRole } from '../roles/commands/grant-role.command';
import { revokeRole } from '../roles/commands/revoke-role.command';
import { createSchema } from '../../content/schemas/commands/create-schema.command';
import { schemasFeature } from '../../content/schemas/schemas.feature';
import { createUser } from '../users/commands/create-user.command';
import { deleteUser } from '../users/commands/delete-user.command';
import { updateUser } from '../users/commands/update-user.command';
import { createToken, type CreateToken } from './commands/create-token.command';
import { recordTokenUse } from './commands/record-token-use.command';
import { revokeToken } from './commands/revoke-token.command';
import { countTokens, maxTokensPerUser, expiredRetentionMs, tokenDirectory } from './token.rules';
import { tokensFeature } from './tokens.feature';
import { tokens } from './tokens.table';

const noon = Date.UTC(2026, 5, 1, 12);
const hourMs = 3_600_000;
const schema = { name: 'any', description: null, content: 'true', draft: '2020-12', schemaUri: null };
const closure = [{ schemaId: 'any', version: 1 }];
const config = (projectId: string, key = 'app') => ({ projectId, key, schemaId: 'any', closure, content: '1' });
const change = (projectId: string) => ({
  ...config(projectId),
  content: '2',
  namesSchema: false,
  expectedVersion: null,
  ifMatch: null,
});

/** Adds the project `other`, which only root can access, and the config `app` in both projects. */
function aMachine(): MachineWithLog {
  const features = [
    tokensFeature,
    pendingChangesFeature,
    schemasFeature,
    configsFeature,
    changesetsFeature,
    environmentsFeature,
  ];
  const machine = aMachineWithMembers(...features);
  aProject(machine, 'other');
  machine.run(createSchema, { ...schema, schemaId: 'any', references: [], closure: [] }, asRoot);
  for (const projectId of ['shop', 'other']) machine.run(createConfig, config(projectId), asRoot);
  return machine;
}

/** Creates an API token for the user. `attempt` runs a command with it and returns the outcome. */
function withApiToken(machine: MachineWithLog, userId: string, limits: Partial<CreateToken> = {}) {
  const tokenId = `token-${machine.index}`;
  const token = { tokenId, tokenHash: `hash of ${tokenId}`, projectId: null, role: null, ttlMs: hourMs };
  machine.run(createToken, { userId, name: tokenId, ...token, ...limits }, { actor: userId, at: noon });
  const attempt = <Payload extends object>(command: CommandDefinition<Payload, never>, payload: Payload, at = noon) => {
    const outcome = machine.attempt(command, payload, { actor: userId, token: tokenId, at });
    return outcome.status === 'applied' ? 'applied' : outcome.code;
  };
  return { tokenId, attempt: attempt as (command: object, payload: object, at?: number) => string };
}

describe('a command sent with an API token', () => {
  it("has exactly its owner's current permissions", () => {
    const machine = aMachine();
    const { attempt } = withApiToken(machine, 'edith');
    expect(attempt(updateConfig, change('shop'))).toBe('applied');
    expect(attempt(createConfig, config('shop', 'new'))).toBe('forbidden');
    expect(attempt(updateConfig, change('other'))).toBe('project-not-found');
    machine.run(revokeRole, { projectId: 'shop', userId: 'edith', ifMatch: null }, asRoot);
    expect(attempt(updateConfig, change('shop'))).toBe('project-not-found');
  });

  it('is limited to one project and its environments if the token is restricted', () => {
    const machine = aMachine();
    const environment = { environmentId: 'live', name: 'live', description: null, apiKeyHash: 'x', apiKeyHint: 'x' };
    const { attempt } = withApiToken(machine, 'root', { projectId: 'shop' });
    expect(attempt(createEnvironment, { ...environment, projectId: 'shop' })).toBe('applied');
    expect(attempt(createConfig, config('live'))).toBe('applied');
    expect(attempt(updateConfig, change('other'))).toBe('project-not-found');
    expect(attempt(createEnvironment, { ...environment, projectId: 'other' })).toBe('project-not-found');
    // Schemas are shared by all projects.
    expect(attempt(createSchema, { ...schema, schemaId: 's', name: 's', references: [], closure: [] })).toBe(
      'forbidden',
    );
    const environmentToken = withApiToken(machine, 'adam', { projectId: 'live' });
    expect(environmentToken.attempt(updateConfig, change('live'))).toBe('applied');
    expect(environmentToken.attempt(updateConfig, change('shop'))).toBe('project-not-found');
  });

  it("is capped at the token's role where the owner's role is higher", () => {
    const machine = aMachine();
    machine.run(grantRole, { projectId: 'other', userId: 'adam', role: 'viewer' }, asRoot);
    for (const userId of ['root', 'adam']) {
      const { attempt } = withApiToken(machine, userId, { role: 'editor' });
      expect(attempt(updateConfig, change('shop'))).toBe('applied');
      expect(attempt(createConfig, config('shop', 'new'))).toBe('forbidden');
      expect(attempt(updateConfig, change('other'))).toBe(userId === 'root' ? 'applied' : 'forbidden');
    }
  });

  it('is authorized for every item of a changeset, and for every project it read from', () => {
    const machine = aMachine();
    const { attempt } = withApiToken(machine, 'root', { projectId: 'shop' });
    const items = (...projectIds: readonly string[]) =>
      projectIds.map((projectId) => ({ operation: 'update', ...change(projectId) }));
    const changeset = { changesetId: 'c', title: 'c', note: null, reverts: null };
    expect(attempt(applyChangeset, { ...changeset, items: items('shop', 'other') })).toBe('project-not-found');
    expect(attempt(applyChangeset, { ...changeset, items: items('shop'), reads: ['other'] })).toBe('project-not-found');
    expect(attempt(applyChangeset, { ...changeset, items: items('shop') })).toBe('applied');
  });

  it('cannot change users, roles, tokens or projects, even for a system administrator', () => {
    const machine = aMachine();
    const { tokenId, attempt } = withApiToken(machine, 'root');
    const user = { userId: 'eve', email: 'eve@example.com', name: null, passwordHash: 'x', isAdmin: true };
    const ifMatch = null;
    expect(attempt(createUser, user)).toBe('forbidden');
    expect(attempt(updateUser, { userId: 'root', name: 'Root', ifMatch })).toBe('forbidden');
    expect(attempt(grantRole, { projectId: 'shop', userId: 'stan', role: 'admin' })).toBe('forbidden');
    expect(attempt(revokeToken, { userId: 'root', tokenId })).toBe('forbidden');
    expect(attempt(updateProject, { projectId: 'shop', description: 'x', ifMatch })).toBe('forbidden');
    expect(attempt(deleteProject, { projectId: 'other', ifMatch })).toBe('forbidden');
  });

  it("is rejected once the token has expired at the entry's timestamp, or has been revoked", () => {
    const machine = aMachine();
    const { tokenId, attempt } = withApiToken(machine, 'edith');
    const payload = change('shop');
    expect(attempt(updateConfig, payload, noon + hourMs - 1)).toBe('applied');
    expect(attempt(updateConfig, payload, noon + hourMs)).toBe('token-expired');
    machine.run(revokeToken, { userId: 'edith', tokenId }, { actor: 'edith' });
    expect(attempt(updateConfig, payload)).toBe('unauthenticated');
  });

  it("records the token's name and owner in the audit log", () => {
    const machine = aMachine();
    const { tokenId } = withApiToken(machine, 'edith', { name: 'deploy "now"' });
    const recordOf = (options: object) => {
      const { changes } = machine.append(updateConfig, change('shop'), { actor: 'edith', ...options });
      return changes.find(({ table }) => table.name === 'audit_records')?.after;
    };
    const summary = 'with token "deploy \\"now\\"": update config app';
    expect(recordOf({ token: tokenId })).toMatchObject({ actorId: 'edith', outcome: 'applied', summary });
    expect(recordOf({})).toMatchObject({ actorId: 'edith', summary: 'update config app' });
    expect(recordOf({ token: 'gone' })).toMatchObject({
      code: 'unauthenticated',
      summary: expect.stringMatching(/^with token "gone": /),
    });
  });
});

describe('an API token', () => {
  const token = { userId: 'edith', name: 'ci', projectId: null, role: null, ttlMs: hourMs };
  const asEdith = { actor: 'edith', at: noon };
  const create = (
    machine: MachineWithLog,
    tokenId: string,
    overrides: Partial<CreateToken> = {},
    options: object = asEdith,
  ) => machine.attempt(createToken, { ...token, tokenId, tokenHash: `hash of ${tokenId}`, ...overrides }, options);
  const codeOf = (outcome: ReturnType<typeof create>) => (outcome.status === 'rejected' ? outcome.code : 'applied');

  it('can be created only by its owner, and its hash is not returned', () => {
    const machine = aMachine();
    expect(codeOf(create(machine, 'a', {}, { actor: 'root', at: noon }))).toBe('forbidden');
    expect(codeOf(create(machine, 'a', { projectId: 'other' }))).toBe('project-not-found');
    expect(codeOf(create(machine, 'a', { userId: 'root', projectId: 'nothing' }, { actor: 'root', at: noon }))).toBe(
      'project-not-found',
    );
    const outcome = create(machine, 'a', { projectId: 'shop', role: 'viewer' });
    const view = { id: 'a', userId: 'edith', name: 'ci', projectId: 'shop', role: 'viewer', lastUsedOn: null };
    const times = { createdAt: '2026-06-01T12:00:00.000Z', expiresAt: '2026-06-01T13:00:00.000Z' };
    expect(outcome).toEqual({ status: 'applied', result: { ...view, ...times } });
    expect(tokenDirectory.idOf(machine.state, 'hash of a')).toBe('a');
    expect(tokenDirectory.idOf(machine.state, 'hash of b')).toBeUndefined();
  });

  it('has a unique name, which can be reused after it expires', () => {
    const machine = aMachine();
    create(machine, 'a');
    expect(codeOf(create(machine, 'b'))).toBe('name-taken');
    create(machine, 'other-user-token', { userId: 'vic' }, { actor: 'vic', at: noon });
    expect(codeOf(create(machine, 'b', {}, { actor: 'edith', at: noon + hourMs }))).toBe('applied');
    expect([...machine.state.of(tokens).all()].map(({ id }) => id)).toEqual(['b', 'other-user-token']);
  });

  it(`counts toward a limit of ${maxTokensPerUser} per user until it is pruned after expiry`, () => {
    const machine = aMachine();
    for (let n = 0; n < maxTokensPerUser; n++) create(machine, `t${n}`, { name: `t${n}` });
    expect(codeOf(create(machine, 'more'))).toBe('too-many-tokens');
    const later = noon + hourMs + expiredRetentionMs;
    expect(codeOf(create(machine, 'more', {}, { actor: 'edith', at: later - 1 }))).toBe('too-many-tokens');
    expect(codeOf(create(machine, 'more', {}, { actor: 'edith', at: later }))).toBe('applied');
    expect(machine.state.of(tokens).size).toBe(1);
  });

  it('is counted as good, expiring or expired', () => {
    const machine = aMachine();
    const dayMs = 24 * hourMs;
    for (const [n, days] of [1, 7, 8, 90].entries()) create(machine, `t${n}`, { name: `t${n}`, ttlMs: days * dayMs });
    expect(countTokens(machine.state, noon)).toEqual({ good: 2, expiring: 2, expired: 0 });
    expect(countTokens(machine.state, noon + 7 * dayMs)).toEqual({ good: 1, expiring: 1, expired: 2 });
  });

  it('can be revoked by its owner or a system administrator', () => {
    const machine = aMachine();
    for (const tokenId of ['a', 'b']) create(machine, tokenId, { name: tokenId });
    const revoke = (tokenId: string, actor: string, userId = 'edith') =>
      codeOf(machine.attempt(revokeToken, { userId, tokenId }, { actor }));
    expect(revoke('a', 'adam')).toBe('forbidden');
    expect(revoke('a', 'adam', 'adam')).toBe('token-not-found');
    expect([revoke('a', 'edith'), revoke('b', 'root'), revoke('b', 'root')]).toEqual([
      'applied',
      'applied',
      'token-not-found',
    ]);
  });

  it('survives a password change, but is deleted with its owner or project', () => {
    const machine = aMachine();
    create(machine, 'a', { projectId: 'shop' });
    create(machine, 'b', { name: 'b' });
    machine.run(updateUser, { userId: 'edith', passwordHash: 'new', ifMatch: null }, asRoot);
    expect(machine.state.of(tokens).size).toBe(2);
    machine.run(deleteProject, { projectId: 'shop', ifMatch: null }, asRoot);
    expect([...machine.state.of(tokens).all()].map(({ id }) => id)).toEqual(['b']);
    machine.run(deleteUser, { userId: 'edith', ifMatch: null }, asRoot);
    expect(machine.state.of(tokens).size).toBe(0);
  });

  it('records its last-used date without an audit record', () => {
    const machine = aMachine();
    create(machine, 'a');
    const lateMs = Date.UTC(2026, 5, 2, 23, 59);
    const { changes } = machine.append(recordTokenUse, { tokenIds: ['a', 'gone'] }, { at: lateMs });
    expect(changes.map(({ table }) => table.name).sort()).toEqual(['command_outcomes', 'tokens']);
    expect(machine.state.of(tokens).get('a')).toMatchObject({ lastUsedOn: '2026-06-02', modIndex: machine.index });
    machine.append(recordTokenUse, { tokenIds: ['a'] }, { at: lateMs + 1 });
    expect(machine.state.of(tokens).get('a')?.modIndex).toBe(machine.index - 1);
  });
});
