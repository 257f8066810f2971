import { createApiKey } from '../../apps/server/src/access/projects/commands/create-api-key.command';
import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { deleteProject } from '../../apps/server/src/access/projects/commands/delete-project.command';
import { grantRole } from '../../apps/server/src/access/roles/commands/grant-role.command';
import { setGroupRole } from '../../apps/server/src/access/roles/commands/set-group-role.command';
import { addTeamMember } from '../../apps/server/src/access/teams/commands/add-team-member.command';
import { createTeam } from '../../apps/server/src/access/teams/commands/create-team.command';
import { setTeamRole } from '../../apps/server/src/access/teams/commands/set-team-role.command';
import { createAuditToken } from '../../apps/server/src/access/tokens/commands/create-audit-token.command';
import { createManageToken } from '../../apps/server/src/access/tokens/commands/create-manage-token.command';
import { createToken } from '../../apps/server/src/access/tokens/commands/create-token.command';
import { setProtectionV2 } from '../../apps/server/src/changes/change-requests/commands/set-protection.command';
import { createEnvironment } from '../../apps/server/src/changes/environments/commands/create-environment.command';
import { createConfig } from '../../apps/server/src/content/configs/commands/create-config.command';
import { setDelegation } from '../../apps/server/src/content/delegation/commands/set-delegation.command';
import { createSchema } from '../../apps/server/src/content/schemas/commands/create-schema.command';
import { putSecret } from '../../apps/server/src/content/secrets/commands/put-secret.command';
import { linkConfig } from '../../apps/server/src/content/shares/commands/link-config.command';
import { shareConfig } from '../../apps/server/src/content/shares/commands/share-config.command';
import type { ProposingNode } from '../support/storage/proposing-node';
import { commandRunner, setUpProtectedProject } from './protected-project';

export const apiKeyOf = (projectId: string) => ({ apiKeyHash: `key of ${projectId}`, apiKeyHint: 'hint' });

/**
 * Sets up a company that uses teams, delegation and manage tokens. The base project `shop` is unprotected, and its
 * `production` is protected. ann administers both. ben and cat are editors through a team, which also approves. dan is
 * an editor too, and writes the schemas of his own project. Production shares two configs with a secret, which dan's
 * project and the protected `guarded` link.
 */
export async function setUpCompany(node: ProposingNode): Promise<void> {
  await setUpProtectedProject(node);
  const run = commandRunner(node, 'company');
  for (const projectId of ['shop', 'dans', 'gone'])
    await run(createProject, { projectId, name: projectId, description: null, ...apiKeyOf(projectId) });
  await run(grantRole, { projectId: 'dans', userId: 'dan', role: 'admin' });
  await run(grantRole, { projectId: 'shop', userId: 'dan', role: 'editor' });
  await run(grantRole, { projectId: 'shop', userId: 'ann', role: 'admin' });
  await run(setGroupRole, { projectId: 'shop', group: 'support', role: 'viewer', when: 'new' });
  await run(createTeam, { teamId: 'developers', name: 'developers' });
  for (const userId of ['ben', 'cat']) await run(addTeamMember, { teamId: 'developers', userId });
  await run(setTeamRole, { projectId: 'shop', teamId: 'developers', role: 'editor', mode: 'grant' });
  const environment = { projectId: 'shop', environmentId: 'production', name: 'production', description: null };
  await run(createEnvironment, { ...environment, ...apiKeyOf('production') });

  for (const [schemaId, projectId, ...references] of [
    ['of shop', 'shop'],
    ['of dan', 'dans'],
    ['of a deleted project', 'gone'],
    ["refers to dan's", 'shop', 'of dan'],
  ] as const) {
    const content = { content: '{}', draft: '2020-12', schemaUri: null, references, closure: [] };
    await run(createSchema, { schemaId, name: schemaId, description: null, projectId, ...content });
  }
  await run(deleteProject, { projectId: 'gone', ifMatch: null });

  const projectId = 'production';
  await run(createConfig, { projectId, key: 'a', schemaId: 'of shop', closure: [], content: '1' });
  const checkedIndex = Number.MAX_SAFE_INTEGER;
  const secret = { version: 1, sealed: 'a~secret', expectedVersion: null, checkedIndex };
  for (const key of ['kafka', 'redis']) {
    await run(putSecret, { projectId, name: key, ...secret });
    const content = { content: `{"$secret":"${key}"}`, secrets: `{"${key}":1}` };
    await run(createConfig, { projectId, key, schemaId: 'of shop', closure: [], ...content });
  }
  // Keeping this config can conflict.
  await run(putSecret, { projectId: 'dans', name: 'redis', ...secret });
  await run(createApiKey, { projectId, name: 'orders', configs: null, hash: 'key of orders', hint: 'hint' });
  await run(setDelegation, { projectId: 'shop', adminsCopyProject: true, editorsCreateConfigs: true });
  await run(setDelegation, { projectId, editorsCreateConfigs: true });
  const approvers = ['team:developers', 'user:ann'];
  await run(setProtectionV2, { projectId, approvals: 1, undoHours: 24, emergency: 'admin', approvers });

  for (const key of ['kafka', 'redis'])
    for (const consumerId of ['dans', 'guarded']) {
      await run(shareConfig, { projectId, key, consumerId });
      const link = { projectId: consumerId, key, sourceProjectId: projectId, isSameValue: false, checkedIndex };
      await run(linkConfig, link, consumerId === 'dans' ? 'dan' : 'ann');
    }

  const token = (userId: string, tokenId: string) => ({
    userId,
    tokenId,
    name: tokenId,
    tokenHash: tokenId,
    projectId: null,
    ttlMs: 7_776_000_000,
  });
  for (const userId of ['root', 'ann', 'dan']) await run(createManageToken, token(userId, `${userId} manages`), userId);
  await run(createManageToken, { ...token('root', 'root manages dans'), projectId: 'dans' });
  await run(createToken, { ...token('root', 'root deploys'), role: null });
  await run(createAuditToken, token('root', 'root audits'));
}
