import type { CommandRegistry } from '../consensus/command.registry';
import type { AffectedProject } from '../consensus/hashes/hashed-history';
import type { StateView } from '../consensus/state/state';
import type { AuditRecordEntity } from '../consensus/tables/audit-record.entity';
import type { AuditDto } from './audit.dto';
import type { ProjectDirectory } from './project-directory';
import { formatSentence } from './record-sentence';

/** Converts a record to its API format, using the current names of its actor, subject and projects. */
export function toAuditDto(
  state: StateView,
  registry: CommandRegistry,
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
  return {
    index,
    at,
    actorId,
    actorEmail: (actorId && registry.actors.emailOf(state, actorId)) ?? null,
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
    sentence: formatSentence(record, name),
  };
}

/** Adds the names of a record's deleted user and projects. */
export function withFormerNames(
  record: AuditDto,
  formerActorEmail: string | undefined,
  projects: ProjectDirectory,
): AuditDto {
  const places = record.subject.places.map((place) => ({
    ...place,
    formerName: projects.formerNameOf(place.projectId),
  }));
  return { ...record, formerActorEmail, subject: { ...record.subject, places } };
}
