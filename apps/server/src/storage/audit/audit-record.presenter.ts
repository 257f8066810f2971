import type { CommandRegistry } from '../consensus/command.registry';
import type { AffectedProject } from '../consensus/hashes/hashed-history';
import type { StateView } from '../consensus/state/state';
import type { AuditRecordEntity } from '../consensus/tables/audit-record.entity';
import type { AuditDto } from './audit.dto';
import type { ProjectDirectory } from './project-directory';
import { actingUserIdOf } from './record-actor';
import { formatSentence } from './sentences/record-sentence';
import type { VisibleNames } from './sentences/visible-names';

/** Converts a record to its API format, using the current names of its actor, subject and projects. */
export function toAuditDto(
  state: StateView,
  registry: CommandRegistry,
  names: VisibleNames,
  record: AuditRecordEntity,
  changedProjects: readonly AffectedProject[] = [],
): AuditDto {
  const { index, at, actorId, requestId, command, subjectType: type, subjectId: id, projectId, ...outcome } = record;
  const affectedProjects = (projectId === null ? changedProjects : [{ projectId }]).map((affected) => {
    const { projectName = null, environment = null } = registry.scopeOfProject(state, affected.projectId) ?? {};
    return { ...affected, projectName, environment };
  });
  const { projectName, environment } = (projectId !== null && affectedProjects[0]) || {
    projectName: null,
    environment: null,
  };
  const name = registry.nameOfSubject(state, { type, id }) ?? null;
  const userId = actingUserIdOf(record);
  return {
    index,
    at,
    actorId,
    actorEmail: (actorId && registry.actors.emailOf(state, actorId)) ?? null,
    user: userId === null ? null : { id: userId, name: names.user(userId) ?? null },
    requestId,
    command,
    subject: {
      type,
      id,
      name,
      projectId,
      projectName,
      environment,
      places: affectedProjects,
    },
    ...outcome,
    sentence: formatSentence(record, name, names),
  };
}

/** Adds the names of a record's deleted users and projects. */
export function withFormerNames(
  state: StateView,
  { actors }: CommandRegistry,
  record: AuditDto,
  projects: ProjectDirectory,
): AuditDto {
  const { type, id } = record.subject;
  const places = record.subject.places.map((place) => ({
    ...place,
    formerName: projects.formerNameOf(place.projectId),
  }));
  // The subject of a role is the user who has it.
  const formerName = type === 'user' || type === 'role' ? actors.formerEmailOf(state, id) : undefined;
  const formerActorEmail = actors.formerEmailOf(state, record.actorId ?? '');
  return { ...record, subject: { ...record.subject, formerName, places }, formerActorEmail };
}
