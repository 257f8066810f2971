import { linkOptions } from '@tanstack/react-router';
import type { ApiSchemas } from '../../api/client';
import { ClampedText } from '../../ui/clamped-text';
import { EnvironmentBadge } from '../../ui/environment';
import { TextLink } from '../../ui/links';
import { UserText } from '../../ui/user-text';

type Subject = ApiSchemas['AuditDto']['subject'];

/**
 * Describes an audit record in one sentence. The name of the affected item is a link if the console has a screen for
 * it.
 */
export function RecordSummary({ record: { subject, sentence } }: { record: ApiSchemas['AuditDto'] }) {
  const before = sentence.beforeName.replace(/^[a-z]/, (letter) => letter.toUpperCase());
  return (
    <span className="clamped summary" title={`${before}${subject.name ?? ''}${sentence.afterName}`}>
      <UserText>
        {before}
        {subject.name && <SubjectName subject={subject} />}
        {sentence.afterName}
      </UserText>
    </span>
  );
}

function linkOf({ type, id, projectId, projectName }: Subject) {
  if (type === 'schema') return linkOptions({ to: '/schemas/$schemaId', params: { schemaId: id } });
  if (type === 'team') return linkOptions({ to: '/teams/$teamId', params: { teamId: id } });
  if (projectId === null || projectName === null) return undefined;
  if (type === 'project') return linkOptions({ to: '/projects/$projectId/configs', params: { projectId: id } });
  if (type === 'config')
    return linkOptions({ to: '/projects/$projectId/configs/$key', params: { projectId, key: id } });
  if (type === 'secret') return linkOptions({ to: '/projects/$projectId/secrets', params: { projectId } });
  if (type !== 'webhook') return undefined;
  return linkOptions({ to: '/projects/$projectId/webhooks/$webhookId', params: { projectId, webhookId: id } });
}

function SubjectName({ subject }: { subject: Subject }) {
  const link = linkOf(subject);
  const name = <UserText>{subject.name}</UserText>;
  return link ? (
    <TextLink {...link} underline="always">
      {name}
    </TextLink>
  ) : (
    name
  );
}

const maxConfigs = 5;

const labelConfigs = ({ configs = [], deletedConfigs }: ApiSchemas['AuditPlaceDto']): readonly string[] =>
  configs.map((key) => (deletedConfigs?.includes(key) ? `${key} (deleted)` : key));

/** The configs of a changeset or promotion, whose summary has only its title. */
export function RecordConfigs({ subject: { places } }: { subject: Subject }) {
  const keys = [...new Set(places.flatMap(labelConfigs))];
  if (keys.length === 0) return null;
  return (
    <div className="hint">
      <UserText>{keys.slice(0, maxConfigs).join(', ')}</UserText>
      {keys.length > maxConfigs && ` and ${keys.length - maxConfigs} more`}
    </div>
  );
}

const maxProjects = 3;

/** The projects and environments that a record affects, which the API calls `places`. */
export const RecordProjects = ({ subject: { places } }: { subject: Subject }) => (
  <>
    {places.slice(0, maxProjects).map(({ projectId, projectName, environment, formerName }) => (
      <span key={projectId}>
        {projectName === null ? (
          <UserText>{formerName === undefined ? 'a deleted project' : `${formerName} (deleted)`}</UserText>
        ) : (
          <TextLink to="/projects/$projectId/configs" params={{ projectId }}>
            <ClampedText text={projectName} />
            {environment !== null && '/'}
            {environment !== null && <EnvironmentBadge project={{ environment }} />}
          </TextLink>
        )}
      </span>
    ))}
    {places.length > maxProjects && ` and ${places.length - maxProjects} more`}
  </>
);
