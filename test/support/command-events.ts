import type { ChangesetItemEntity } from '../../apps/server/src/changesets/changeset-item.entity';
import { changesetItems } from '../../apps/server/src/changesets/changesets.table';
import { configs } from '../../apps/server/src/configs/configs.table';
import { deletions } from '../../apps/server/src/consensus/deletions/deletions.table';
import type { Envelope } from '../../apps/server/src/consensus/envelope';
import type { Applied } from '../../apps/server/src/consensus/state-machine';
import { projects } from '../../apps/server/src/projects/projects.table';
import { roles } from '../../apps/server/src/roles/roles.table';
import { refreshFamilies } from '../../apps/server/src/users/refresh-families.table';
import { users } from '../../apps/server/src/users/users.table';

type Result = Readonly<Record<string, unknown>>;
/** The events that a command must emit, in order. If they depend on what it changed, a function returns them. */
type ExpectedEvents = readonly string[] | ((result: Result, applied: Applied) => readonly string[]);

const projectOf = (item: object | undefined): string => (item as ChangesetItemEntity).projectId;
const madeVersion = (item: object | undefined): boolean => {
  const { version, previousVersion } = item as ChangesetItemEntity;
  return version !== previousVersion;
};
const times = (count: unknown, type: string): string[] => Array.from({ length: Number(count) }, () => type);
/** The number of roles that a command removed, in a project and its environments. */
const revokedRoles = ({ changes }: Applied): number =>
  changes.filter(({ table, after }) => table.name === roles.name && after === undefined).length;
/** Projects that were deleted at once, hidden, or shown again. */
const goneProjects = ({ changes }: Applied): number =>
  changes.filter(({ table, after }) => table.name === deletions.name || (table.name === projects.name && !after))
    .length;
const createdUsers = ({ changes }: Applied): number =>
  changes.filter(({ table, before, after }) => table.name === users.name && !before && after).length;
const endedLogins = ({ changes }: Applied): number =>
  changes.filter(({ table, after }) => table.name === refreshFamilies.name && after === undefined).length;

/**
 * Nothing on a node waits for these changes: the cluster version and tokens are looked up when they are needed, and the
 * leader checks the webhooks regularly.
 */
export const commandsWithoutEvents: readonly string[] = [
  ...['cluster.raise-version', 'cluster.succeed'],
  ...['webhook.create', 'webhook.update', 'webhook.delete', 'webhook.rotate-secret', 'webhook.disable'],
  ...['webhook.note-progress', 'webhook.encrypt-urls', 'token.create', 'token.revoke', 'token.note-use'],
  // Whoever waits for a request looks at its events in the history.
  ...['request.open', 'request.edit', 'request.approve', 'request.reject', 'request.withdraw', 'request.stop'],
  ...['request.confirm', 'protection.set', 'protection.lift'],
  ...['secret.delete', 'secret.reseal'],
  // Rights are looked up when they are needed.
  ...['account.link', 'account.name', 'account.renew', 'account.change-groups', 'account.refuse', 'login-grant.give'],
  ...['account.note-failed-check', 'account.suspend', 'account.resume', 'user.unlink'],
  ...['group-role.set', 'group-role.revoke'],
  // Nobody has seen it for a day.
  ...['project.remove-part', 'project.remove', 'schema.remove', 'webhook.remove', 'user.remove'],
];

/** The events of all other commands. Rows that are deleted in a cascade have no events of their own. */
export const eventsOfCommands: Readonly<Record<string, ExpectedEvents>> = {
  'user.create-first-admin': ({ created }) => (created === true ? ['user.created'] : []),
  'user.create': ['user.created'],
  'user.update': ['user.updated'],
  'user.delete': ['user.deleted'],
  'user.restore': ['user.restored'],
  'user.reset-password': ['user.updated'],
  // A login beyond the limit ends the one that was unused for longest.
  'session.begin': (_result, applied) => [...times(endedLogins(applied), 'session.ended'), 'session.begun'],
  'account.sign-in': (_result, applied) => [
    ...[...times(createdUsers(applied), 'user.created'), ...times(endedLogins(applied), 'session.ended')],
    'session.begun',
  ],
  'login-grant.take': (_result, applied) => [...times(endedLogins(applied), 'session.ended'), 'session.begun'],
  'session.renew': ({ reused }) => [reused === true ? 'session.ended' : 'session.renewed'],
  'session.end': ({ userId }) => (userId === null ? [] : ['session.ended']),
  'session.purge-expired': ({ purged }) => times(purged, 'session.ended'),
  'project.create': ['project.created'],
  'environment.create': ['project.created'],
  'project.update': ['project.updated'],
  // Environments go with their project, and come back with it.
  'project.delete': (_result, applied) => times(goneProjects(applied), 'project.deleted'),
  'project.restore': (_result, applied) => times(goneProjects(applied), 'project.restored'),
  'api-key.regenerate': ['api-key.regenerated'],
  'api-key.expire': ({ expired }) => (Number(expired) > 0 ? ['api-key.expired'] : []),
  'role.grant': ['role.granted'],
  'role.change': ['role.changed'],
  'role.revoke': (_result, applied) => times(revokedRoles(applied), 'role.revoked'),
  'schema.create': ['schema.created'],
  'schema.create-circle': ({ schemas }) => times((schemas as readonly unknown[]).length, 'schema.created'),
  'schema.update': ['schema.updated'],
  'schema.delete': ['schema.deleted'],
  'schema.restore': ['schema.restored'],
  'schema.hold': ['schema.held'],
  'config.create': ['config.created'],
  'config.update': ['config.updated'],
  'config.rollback': ['config.rolled-back'],
  'config.delete': ['config.deleted'],
  // The configs that refer to it change together.
  'secret.put': (_result, { changes }) => [
    'secret.put',
    ...(changes.some(({ table }) => table.name === configs.name) ? ['configs.changed'] : []),
  ],
  // One event for each project, however many of its configs were changed.
  'changeset.apply': (_result, { changes }) =>
    Array.from(
      new Set(
        changes.flatMap(({ table, after }) =>
          table.name === changesetItems.name && madeVersion(after) ? [projectOf(after)] : [],
        ),
      ),
      () => 'configs.changed',
    ),
  'webhook.test': ['webhook.delivery-asked'],
  'webhook.restore': ['webhook.restored'],
  'webhook.redeliver': ['webhook.delivery-asked'],
  'member.announce': ['member.changed'],
  'member.add': ['member.changed'],
  'member.promote': ['member.changed'],
  'member.demote': ['member.changed'],
  'member.remove': ['member.changed'],
  'leadership.transfer': ['leadership.transfer-asked'],
};

/** The events that the entry must emit. Rejected and repeated commands emit none. */
function wantedEvents({ type, actor }: Envelope, applied: Applied): readonly object[] {
  const { index, outcome, duplicate } = applied;
  if (duplicate || outcome?.status !== 'applied' || commandsWithoutEvents.includes(type)) return [];
  const told = eventsOfCommands[type] ?? [`events of ${type} that nobody has written down`];
  const types = typeof told === 'function' ? told((outcome.result ?? {}) as Result, applied) : told;
  return types.map((event) => ({ type: event, index, actorId: actor }));
}

/** Returns the events that are missing, unexpected, or have the wrong index or actor. */
export function eventDifferences(envelope: Envelope, applied: Applied): readonly string[] {
  const found = JSON.stringify(applied.events.map(({ type, index, actorId }) => ({ type, index, actorId })));
  const wanted = JSON.stringify(wantedEvents(envelope, applied));
  return found === wanted ? [] : [`${envelope.type} at ${applied.index}: ${found} instead of ${wanted}`];
}
