import { formatCount } from '@config-guardian/values';
import type { ReactNode } from 'react';
import type { ApiSchemas } from '../api/client';
import { InlineLink } from './links';
import { UserText } from './user-text';

const Section = ({ heading, children }: { readonly heading: string; readonly children: readonly ReactNode[] }) =>
  children.length > 0 && (
    <div>
      <b className="error">{heading}</b>
      <ul className="changes">{children}</ul>
    </div>
  );

const DeletedProject = ({ project }: { readonly project: string }) => (
  <UserText>{project} (if this deleted project is restored)</UserText>
);

/** Lists what outlives a user's access. Nothing is revoked with it, because services may depend on it. */
export const Leftovers = ({ apiKeys, webhooks, approverLists }: ApiSchemas['LeftoversDto']) => (
  <>
    <Section heading="These API keys, which they created, keep working. Replace them:">
      {apiKeys.map(({ projectId, project, name, hint, expiresAt, isProjectDeleted }) => (
        <li key={`${projectId} ${name} ${hint}`}>
          {isProjectDeleted ? (
            <DeletedProject project={project} />
          ) : (
            <InlineLink to="/projects/$projectId/api-key" params={{ projectId }} target="_blank">
              <UserText>{project}</UserText>
            </InlineLink>
          )}{' '}
          <span className="hint">
            {name} …{hint}
            {expiresAt && ', replaced, but still in its grace period'}
          </span>
        </li>
      ))}
    </Section>
    <Section heading="These webhooks, which they created, keep sending events:">
      {webhooks.map(({ projectId, project, id, host, isProjectDeleted }) => (
        <li key={id}>
          {isProjectDeleted ? (
            <DeletedProject project={project} />
          ) : (
            <InlineLink
              to="/projects/$projectId/webhooks/$webhookId"
              params={{ projectId, webhookId: id }}
              target="_blank"
            >
              <UserText>{project}</UserText>
            </InlineLink>
          )}{' '}
          <span className="hint">to {host}</span>
        </li>
      ))}
    </Section>
    <Section heading="Without them, these projects have too few approvers:">
      {approverLists.map(({ projectId, project, approvals, remaining }) => (
        <li key={projectId}>
          <UserText>{project}</UserText>{' '}
          <span className="hint">
            needs {formatCount(approvals, 'approval')}, with {remaining === 0 ? 'nobody' : remaining} left
          </span>
        </li>
      ))}
    </Section>
  </>
);
