import { defineCommand, theSystem } from '../../../apps/server/src/storage/consensus/command';
import { CommandRegistry } from '../../../apps/server/src/storage/consensus/command.registry';
import { encodeEnvelope } from '../../../apps/server/src/storage/consensus/envelope';
import { pendingChangesFeature } from '../../../apps/server/src/content/pending-changes/pending-changes.feature';
import { changesetsFeature } from '../../../apps/server/src/changes/changeset-api/changesets.feature';
import type { ChangesetItem } from '../../../apps/server/src/changes/changesets/changeset.rules';
import type { ApplyChangeset } from '../../../apps/server/src/changes/changesets/changeset-payload';
import { applyChangeset } from '../../../apps/server/src/changes/changesets/commands/apply-changeset.command';
import { configsFeature } from '../../../apps/server/src/content/configs/configs.feature';
import { configRevisions } from '../../../apps/server/src/content/configs/tables/configs.table';
import { reject } from '../../../apps/server/src/common/problems/rejected';
import { projectsFeature } from '../../../apps/server/src/access/projects/projects.feature';
import { projects } from '../../../apps/server/src/access/projects/projects.table';
import { rolesFeature } from '../../../apps/server/src/access/roles/roles.feature';
import { schemasFeature } from '../../../apps/server/src/content/schemas/schemas.feature';
import { schemas } from '../../../apps/server/src/content/schemas/schemas.table';
import { usersFeature } from '../../../apps/server/src/access/users/users.feature';
import { users } from '../../../apps/server/src/access/users/users.table';
import type { Random } from '../random';

/**
 * Assigns an email address to a user. The previous owner gets another address or is deleted. A null address deletes the
 * user.
 */
interface Shuffle {
  readonly user: string;
  readonly email: string | null;
  readonly revision: boolean;
}

const shuffle = defineCommand<Shuffle, null>({
  type: 'sim.shuffle',
  version: 1,
  requires: theSystem,
  apply(state, { user, email, revision }, { index, at }) {
    const rows = state.of(users);
    const existing = rows.get(user);
    if (email === null) {
      if (!existing) return reject('user-not-found');
      rows.delete(user);
      return null;
    }
    const owner = rows.find('email', email);
    if (owner && owner.id !== user && existing) rows.put({ ...owner, email: `was-${user}-${index}`, modIndex: index });
    else if (owner && owner.id !== user) rows.delete(owner.id);
    rows.put(aUser(user, email, index, at));
    if (revision) state.append(configRevisions, aRevision(user, email, index, at));
    return null;
  },
  audit: ({ user }) => ({ subject: { type: 'user', id: user }, summary: 'An address "moved", as {they} do.' }),
});

const aUser = (id: string, email: string, index: number, at: string) => ({
  id,
  email,
  name: index % 3 === 0 ? null : `"${id}", \\ {${index}}`,
  passwordHash: 'hash',
  isAdmin: index % 2 === 0,
  createdAt: at,
  createdBy: null,
  updatedAt: at,
  updatedBy: id,
  modIndex: index,
});

const aRevision = (user: string, content: string, index: number, at: string) => ({
  projectId: 'project',
  key: user,
  version: index,
  operation: 'update' as const,
  content,
  schemaId: 'schema',
  schemaVersion: 1,
  targetVersion: index % 2 === 0 ? null : index,
  modIndex: index,
  createdAt: at,
  createdBy: null,
});

const [root, keys] = ['root', ['a', 'b', 'c', 'd', 'e', 'f']];
const ids = { projectId: 'together', schemaId: 'schema' };

/**
 * Creates the user, project and schema that changesets need, if missing. It is proposed repeatedly, because a proposal
 * may never commit.
 */
const seed = defineCommand<object, null>({
  type: 'sim.found',
  version: 1,
  requires: theSystem,
  apply(state, _payload, { index, at }) {
    const stamps = { modIndex: index, createdAt: at, createdBy: null, updatedAt: at, updatedBy: null };
    const { projectId: id, schemaId } = ids;
    if (state.of(projects).get(id)) return null;
    state.of(users).put({ ...aUser(root, 'root@example.com', index, at), isAdmin: true });
    state.of(projects).put({ ...stamps, id, name: id, description: null, apiKeyHint: '' });
    const schema = { name: schemaId, description: null, schemaUri: null, draft: '2020-12', version: 1, content: '{}' };
    state.of(schemas).put({ ...stamps, ...schema, id: schemaId });
    return null;
  },
  audit: () => ({ subject: { type: 'project', id: ids.projectId }, summary: 'Everything has a beginning.' }),
});

export const aSimulatedRegistry = (): CommandRegistry =>
  new CommandRegistry(
    usersFeature,
    rolesFeature,
    projectsFeature,
    pendingChangesFeature,
    schemasFeature,
    configsFeature,
    changesetsFeature,
    {
      commands: [shuffle, seed],
    },
  );

/**
 * Creates, updates or deletes several configs. Often one item is invalid, and then none may be applied. The title is
 * the number of items.
 */
function aChangeset(random: Random, number: number): ApplyChangeset {
  const selectedKeys = keys.filter(() => random.happens(0.4));
  const closure = [{ schemaId: ids.schemaId, version: 1 }];
  const items = selectedKeys.map((key): ChangesetItem => {
    const item = { projectId: ids.projectId, key, expectedVersion: null, ifMatch: null };
    const checked = { ...item, schemaId: ids.schemaId, closure, content: `{"by":${number}}` };
    if (random.happens(0.15)) return { ...item, operation: 'delete' };
    return random.happens(0.2)
      ? { ...checked, operation: 'create' }
      : { ...checked, operation: 'update', namesSchema: false };
  });
  return { changesetId: `changeset-${number}`, title: String(items.length), note: null, reverts: null, items };
}

/** Generates commands over a few users and addresses, so that writes often conflict. Some commands are sent twice. */
export class Commands {
  private count = 0;

  constructor(private readonly random: Random) {}

  next(birthIndex: number): Uint8Array {
    const { random } = this;
    const isDuplicate = this.count > 0 && random.happens(0.05);
    const number = isDuplicate ? this.count - 1 : this.count++;
    const { command, payload } = this.nextCommand(number);
    return encodeEnvelope({
      id: `command-${number}`,
      type: command.type,
      version: command.version,
      actor: command === applyChangeset ? root : null,
      requestId: 'request',
      trace: null,
      fingerprint: 'fingerprint',
      birthIndex,
      payload,
    });
  }

  private nextCommand(number: number): {
    readonly command: { type: string; version: number };
    readonly payload: object;
  } {
    const { random } = this;
    if (random.happens(0.1)) return { command: seed, payload: {} };
    if (random.happens(0.3)) return { command: applyChangeset, payload: aChangeset(random, number) };
    const payload: Shuffle = {
      user: `user-${random.below(12)}`,
      email: random.happens(0.15) ? null : `e${random.below(8)}@example.com`,
      revision: random.happens(0.5),
    };
    return { command: shuffle, payload };
  }
}
