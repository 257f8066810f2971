import type { ChangesetItemEntity } from '../../../apps/server/src/changes/changesets/tables/changeset-item.entity';
import { configs, removedVersions } from '../../../apps/server/src/content/configs/tables/configs.table';
import { deletions } from '../../../apps/server/src/storage/consensus/deletions/deletions.table';
import type { Envelope } from '../../../apps/server/src/storage/consensus/envelope';
import type { AppliedEntry } from '../../../apps/server/src/storage/consensus/state-machine';
import { projects } from '../../../apps/server/src/access/projects/projects.table';
import { roles } from '../../../apps/server/src/access/roles/roles.table';
import type { Rollout } from '../../../apps/server/src/content/pending-changes/rollout.entity';
import { rolloutChanged } from '../../../apps/server/src/content/write-gate/rollout.events';
import { candidates, rollouts } from '../../../apps/server/src/content/pending-changes/rollouts.table';
import { refreshFamilies } from '../../../apps/server/src/access/users/refresh-families.table';
import { users } from '../../../apps/server/src/access/users/users.table';

type Result = Readonly<Record<string, unknown>>;
/** The events that a command must emit, in order, or a function that derives them from what it changed. */
type ExpectedEvents = readonly string[] | ((result: Result, applied: AppliedEntry) => readonly string[]);

const projectOf = (item: object | undefined): string => (item as ChangesetItemEntity).projectId;
const repeatEvent = (count: unknown, type: string): string[] => Array.from({ length: Number(count) }, () => type);
/** The number of roles that a command removed, in a project and its environments. */
const revokedRoles = ({ changes }: AppliedEntry): number =>
  changes.filter(({ table, after }) => table.name === roles.name && after === undefined).length;
/** The number of projects that were removed, soft-deleted or restored. */
const affectedProjects = ({ changes }: AppliedEntry): number =>
  changes.filter(({ table, after }) => table.name === deletions.name || (table.name === projects.name && !after))
    .length;
const createdProjects = ({ changes }: AppliedEntry): number =>
  changes.filter(({ table, before }) => table.name === projects.name && !before).length;
const configChanges = ({ changes }: AppliedEntry): AppliedEntry['changes'] =>
  changes.filter(({ table }) => table.name === configs.name);
/** One event for each copy that a command wrote. */
const copyEvents = (applied: AppliedEntry): string[] =>
  configChanges(applied)
    .filter(({ before, after }) => 'sourceProjectId' in (after ?? before ?? {}))
    .map(({ before, after }) => (!before ? 'config.created' : after ? 'config.updated' : 'config.deleted'));
/** One event per project, however many of its configs and copies changed. */
const bundledEvents = (applied: AppliedEntry): string[] => {
  const projectIds = new Set(configChanges(applied).map(({ before, after }) => projectOf(after ?? before)));
  return repeatEvent(projectIds.size, 'configs.changed');
};
/** Each project that has an erased version, its own or a copy, has a row in this table. */
const erasedProjects = ({ changes }: AppliedEntry): number =>
  changes.filter(({ table }) => table.name === removedVersions.name).length;
const createdUsers = ({ changes }: AppliedEntry): number =>
  changes.filter(({ table, before, after }) => table.name === users.name && !before && after).length;
const endedSessions = ({ changes }: AppliedEntry): number =>
  changes.filter(({ table, after }) => table.name === refreshFamilies.name && after === undefined).length;

/**
 * Unless they halt a rollout, nothing on a node reacts to these commands: the cluster version and tokens are looked
 * up on demand, and the leader polls the webhooks.
 */
export const commandsWithoutEvents: readonly string[] = [
  'cluster.raise-version',
  'cluster.succeed',
  'outcome.reject',
  'webhook.create',
  'webhook.update',
  'webhook.delete',
  'webhook.rotate-secret',
  'webhook.disable',
  'webhook.note-progress',
  'webhook.encrypt-urls',
  'token.create',
  'token.create-backup',
  'token.create-manage',
  'token.create-audit',
  'token.revoke',
  'api-key.create',
  'api-key.record-use',
  'token.note-use',
  // Consumers of change requests read their events from the history.
  'request.open',
  'request.open-rotation',
  'request.edit',
  'request.approve',
  'comment.add',
  'request.reject',
  'request.withdraw',
  'request.stop',
  'request.confirm',
  'protection.set',
  'protection.lift',
  'safeguards.set',
  'retention.set',
  'retention.prune',
  'share.create',
  'secret.delete',
  'secret.repeat',
  'secret.reseal',
  'secret.purge-kept',
  // Permissions are looked up on demand.
  'account.link',
  'account.name',
  'account.renew',
  'account.change-groups',
  'account.set-groups-problem',
  'account.refuse',
  'login-grant.give',
  'account.note-failed-check',
  'account.suspend',
  'account.resume',
  'user.unlink',
  'group-role.set',
  'group-role.revoke',
  'team.create',
  'team.delete',
  'team.add-member',
  'team.remove-member',
  'team-role.set',
  'team-role.revoke',
  // These purge resources that were soft-deleted at least a day ago.
  'project.remove-part',
  'project.remove',
  'schema.remove',
  'webhook.remove',
  'user.remove',
  // The deletion has emitted the event already.
  'user.erase',
];

/** The events of all other commands. Rows deleted by a cascade emit no events of their own. */
export const eventsOfCommands: Readonly<Record<string, ExpectedEvents>> = {
  'user.create-first-admin': ({ created }) => (created === true ? ['user.created'] : []),
  'user.create': ['user.created'],
  'user.update': ['user.updated'],
  'user.delete': ['user.deleted'],
  'user.restore': ['user.restored'],
  'user.reset-password': ['user.updated'],
  // A session beyond the limit evicts the least recently used one.
  'session.begin': (_result, applied) => [...repeatEvent(endedSessions(applied), 'session.ended'), 'session.begun'],
  'account.sign-in': (_result, applied) => [
    ...repeatEvent(createdUsers(applied), 'user.created'),
    ...repeatEvent(endedSessions(applied), 'session.ended'),
    'session.begun',
  ],
  'login-grant.take': (_result, applied) => [...repeatEvent(endedSessions(applied), 'session.ended'), 'session.begun'],
  'session.renew': ({ reused }) => [reused === true ? 'session.ended' : 'session.renewed'],
  'session.end': ({ userId }) => (userId === null ? [] : ['session.ended']),
  'session.purge-expired': ({ purged }) => repeatEvent(purged, 'session.ended'),
  'project.create': ['project.created'],
  'environment.create': ['project.created'],
  'environment.create-like': ['project.created'],
  'project.create-like': (_result, applied) => repeatEvent(createdProjects(applied), 'project.created'),
  'project.update': ['project.updated'],
  // Environments are deleted and restored with their project.
  'project.delete': (_result, applied) => repeatEvent(affectedProjects(applied), 'project.deleted'),
  'project.restore': (_result, applied) => repeatEvent(affectedProjects(applied), 'project.restored'),
  'api-key.regenerate': ['api-key.regenerated'],
  'api-key.revoke': ['api-key.revoked'],
  'api-key.expire': ({ expired }) => (Number(expired) > 0 ? ['api-key.expired'] : []),
  'role.grant': ['role.granted'],
  'role.change': ['role.changed'],
  'role.revoke': (_result, applied) => repeatEvent(revokedRoles(applied), 'role.revoked'),
  'schema.create': ['schema.created'],
  'schema.create-circle': ({ schemas }) => repeatEvent((schemas as readonly unknown[]).length, 'schema.created'),
  'schema.update': ['schema.updated'],
  'schema.delete': ['schema.deleted'],
  'schema.restore': ['schema.restored'],
  'schema.hold': ['schema.held'],
  'config.create': ['config.created'],
  'config.update': (_result, applied) => [...copyEvents(applied), 'config.updated'],
  'config.rollback': (_result, applied) => [...copyEvents(applied), 'config.rolled-back'],
  'config.delete': ['config.deleted'],
  'comment.delete': ['comment.deleted'],
  'project.erase-history': ['project.history-erased'],
  'config.erase': (_result, applied) => repeatEvent(erasedProjects(applied), 'config.versions-erased'),
  // The configs that reference the secret change together.
  'secret.put': (_result, applied) => ['secret.put', ...bundledEvents(applied)],
  'secret.undo': (_result, applied) => ['secret.put', ...bundledEvents(applied)],
  'changeset.apply': (_result, applied) => bundledEvents(applied),
  'share.delete': (_result, applied) => copyEvents(applied),
  'link.create': (_result, applied) => copyEvents(applied),
  'link.delete': ['config.deleted'],
  'link.keep': (_result, { changes }) => [
    ...changes.flatMap(({ table }) => (table.name === 'secrets' ? 'secret.put' : [])),
    ...changes.flatMap(({ table }) => (table.name === 'schemas' ? 'schema.created' : [])),
    'config.updated',
    'copy.detached',
  ],
  // These emit only `rollout.changed`.
  'rollout.start': [],
  'rollout.control': [],
  'rollout.update': [],
  'rollout.store-evidence': [],
  'restarts.record-turns': ({ isRecorded }) => (isRecorded ? ['restarts.turns-recorded'] : []),
  'health.record-window': ({ isRecorded }) => (isRecorded ? ['health.window-recorded'] : []),
  'rollout.halt': [],
  'delegation.set': (_result, { changes }) =>
    changes.some(({ table }) => table.name === 'schemas') ? ['schema.created'] : [],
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

/** The events that the entry must emit. Rejected and duplicate commands emit none. */
function expectedEvents({ type, actor }: Envelope, applied: AppliedEntry): readonly object[] {
  const { index, outcome, duplicate } = applied;
  if (duplicate || outcome?.status !== 'applied' || commandsWithoutEvents.includes(type)) return [];
  const definition = eventsOfCommands[type] ?? [`no expected events are defined for ${type}`];
  const types = typeof definition === 'function' ? definition((outcome.result ?? {}) as Result, applied) : definition;
  return types.map((event) => ({ type: event, index, actorId: actor }));
}

/**
 * Many commands can halt a rollout, so `rollout.changed` has one rule for all of them: it is emitted for each project
 * in which a candidate or an active rollout changed, unless the project is being purged.
 */
function expectedRolloutProjects({ type, version }: Envelope, { changes }: AppliedEntry): readonly string[] {
  if (type.startsWith('project.remove') || (type === 'project.delete' && version === 1)) return [];
  return changes
    .filter(({ table }) => table.name === rollouts.name || table.name === candidates.name)
    .filter(({ before, after }) => after ?? (before as Partial<Rollout>).state !== 'halted')
    .map(({ before, after }) => projectOf(after ?? before));
}

/** Returns the events that are missing, unexpected, or have the wrong index or actor. */
export function eventDifferences(envelope: Envelope, applied: AppliedEntry): readonly string[] {
  const format = (events: readonly object[], rolloutProjects: readonly string[]): string =>
    JSON.stringify({ events, [rolloutChanged.type]: [...new Set(rolloutProjects)].sort() });
  const rolloutEvents = applied.events.filter(({ type }) => type === rolloutChanged.type);
  const otherEvents = applied.events.filter(({ type }) => type !== rolloutChanged.type);
  const actual = format(
    otherEvents.map(({ type, index, actorId }) => ({ type, index, actorId })),
    rolloutEvents.map(({ payload }) => projectOf(payload as object)),
  );
  const expected = format(expectedEvents(envelope, applied), expectedRolloutProjects(envelope, applied));
  return actual === expected ? [] : [`${envelope.type} at ${applied.index}: ${actual} instead of ${expected}`];
}
