import { announceMember } from '../../apps/server/src/node/cluster/commands/announce-member.command';
import { raiseVersion } from '../../apps/server/src/node/cluster/commands/raise-version.command';
import { newestClusterVersion, release } from '../../apps/server/src/common/release';
import { createConfig } from '../../apps/server/src/content/configs/commands/create-config.command';
import type { CommandDefinition, CommandResult } from '../../apps/server/src/storage/consensus/command';
import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { setProtection } from '../../apps/server/src/changes/change-requests/commands/set-protection.command';
import { grantRole } from '../../apps/server/src/access/roles/commands/grant-role.command';
import { createSchema } from '../../apps/server/src/content/schemas/commands/create-schema.command';
import { createFirstAdmin } from '../../apps/server/src/access/users/commands/create-first-admin.command';
import { createUser } from '../../apps/server/src/access/users/commands/create-user.command';
import type { ProposingNode } from '../support/storage/proposing-node';
import { linkConfig } from '../../apps/server/src/content/shares/commands/link-config.command';
import { shareConfig } from '../../apps/server/src/content/shares/commands/share-config.command';

const userIds = ['ann', 'ben', 'cat', 'dan'] as const;

/** Returns a function that proposes and commits a command. `name` keeps the command IDs of several runners apart. */
export function commandRunner(node: ProposingNode, name: string) {
  let count = 0;
  return async <Payload extends object, Result extends CommandResult>(
    command: CommandDefinition<Payload, Result>,
    payload: Payload,
    userId = 'root',
  ): Promise<void> => {
    const isSystem = command.requires.rule === 'the-system';
    const actor = command.requires.rule === 'anyone' ? null : userId;
    const id = `${name} ${++count}`;
    const attempt = { command: command as unknown as CommandDefinition, payload, isSystem, actor };
    const proposed = node.propose({ ...attempt, commandId: id, fingerprint: id });
    node.commit();
    await proposed;
  };
}

/**
 * Sets up a state that random commands rarely reach: a cluster version that supports change requests, and a protected
 * project whose members can approve. With `hasConsumer`, another protected project links one of its configs.
 */
export async function setUpProtectedProject(node: ProposingNode, { hasConsumer = false } = {}): Promise<void> {
  const run = commandRunner(node, 'beginning');
  const addresses = { raftAddress: '127.0.0.1:7400', apiAddress: 'http://127.0.0.1:8080' };
  const build = { version: release, clusterVersion: newestClusterVersion };
  await run(announceMember, { nodeId: 'node-0', incarnation: 'first', ...addresses, ...build });
  await run(raiseVersion, { clusterVersion: newestClusterVersion });
  await run(createFirstAdmin, { userId: 'root', email: 'root@example.com', passwordHash: '-' });
  const schema = { schemaId: 'any', name: 'any', description: null, schemaUri: null, content: '{}', draft: '2020-12' };
  await run(createSchema, { ...schema, references: [], closure: [] });
  const key = { apiKeyHash: 'key of guarded', apiKeyHint: 'hint' };
  await run(createProject, { projectId: 'guarded', name: 'guarded', description: null, ...key });
  for (const userId of userIds) {
    const user = { userId, email: `${userId}@example.com`, name: null, passwordHash: '-', isAdmin: false };
    await run(createUser, user);
    await run(grantRole, { projectId: 'guarded', userId, role: userId === 'ann' ? 'admin' : 'editor' });
  }
  const validatedFields = { schemaId: 'any', closure: [{ schemaId: 'any', version: 1 }], content: '1' };
  for (const name of ['a', 'a.b', 'B'])
    await run(createConfig, { projectId: 'guarded', key: name, ...validatedFields });
  await run(setProtection, { projectId: 'guarded', approvals: 1, undoHours: 24, emergency: 'admin' });
  if (!hasConsumer) return;
  const consumer = { projectId: 'consumer', name: 'consumer', description: null };
  await run(createProject, { ...consumer, apiKeyHash: 'key of consumer', apiKeyHint: 'hint' });
  await run(shareConfig, { projectId: 'guarded', key: 'B', consumerId: 'consumer' });
  const comparison = { isSameValue: false, checkedIndex: 0 };
  await run(linkConfig, { projectId: 'consumer', key: 'B', sourceProjectId: 'guarded', ...comparison });
  await run(setProtection, { projectId: 'consumer', approvals: 1, undoHours: 24, emergency: 'editor' });
}
