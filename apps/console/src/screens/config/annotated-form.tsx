import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { type CSSProperties, memo, type ReactNode } from 'react';
import { projectProtectionQuery } from '../../api/change-requests';
import type { ApiSchemas } from '../../api/client';
import { queryClient } from '../../api/queries';
import { AnnotationsContext, type OtherEnvironment } from '../../editing/form/annotations';
import { statusLabels } from '../../editing/form/other-values';
import { useProjectFamily } from '../../ui/project-family';
import { EnvironmentBadge } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { useConfigAnnotations } from './use-config-annotations';

/** With more environments, their values go below each field, as on a phone. */
const maxColumns = 5;

interface AnnotatedFormProps {
  readonly current: ApiSchemas['ConfigDto'];
  /** The content that the draft is based on. */
  readonly publishedText: string;
  readonly children: ReactNode;
}

const retryFailedQueries = (): void =>
  void queryClient.refetchQueries({ type: 'active', predicate: ({ state }) => state.status === 'error' });

/** Gives a config's form its marks, and a column for each other environment that the user can read. */
export function AnnotatedForm({ current, publishedText, children }: AnnotatedFormProps) {
  const { annotations, gaps, canRetry } = useConfigAnnotations(
    current,
    publishedText,
    useProjectFamily(current.projectId),
  );
  const { environments } = annotations;
  const { length } = environments;
  return (
    <div
      className="annotated-form"
      data-columns={(length > 0 && length <= maxColumns) || undefined}
      style={{ '--column-count': length } as CSSProperties}
    >
      {(gaps.length > 0 || canRetry) && (
        <p className="hint" role="status">
          {gaps.join(' ') || 'Could not load all environments.'}{' '}
          {canRetry && (
            <button type="button" className="link" onClick={retryFailedQueries}>
              Load again
            </button>
          )}
        </p>
      )}
      {length > 0 && <ColumnHeads current={current} environments={environments} />}
      <AnnotationsContext value={annotations}>{children}</AnnotationsContext>
    </div>
  );
}

function Shield({ projectId }: { readonly projectId: string }) {
  const { data } = useQuery(projectProtectionQuery(projectId));
  if (!data?.approvals) return null;
  return (
    <span className="column-shield" role="img" aria-label="Protected" title="Protected">
      <Icon name="protection" size={14} />
    </span>
  );
}

interface ColumnHeadsProps extends Pick<AnnotatedFormProps, 'current'> {
  readonly environments: readonly OtherEnvironment[];
}

const ColumnHeads = memo(function ColumnHeads({ current: { projectId, key }, environments }: ColumnHeadsProps) {
  const family = useProjectFamily(projectId);
  const badgeOf = (id: string): ReactNode => {
    const project = family?.accessible.find((each) => each.id === id);
    return project && <EnvironmentBadge project={project} />;
  };
  return (
    <div className="column-heads">
      <span className="in-columns">Field</span>
      <span className="in-columns">
        {badgeOf(projectId)}
        <Shield projectId={projectId} />
      </span>
      <span className="in-rows">Showing differences from</span>
      <div>
        {environments.map(({ id, name, status }) => (
          <span key={id}>
            <Link to="/projects/$projectId/configs/$key" params={{ projectId: id, key }} aria-label={`Open in ${name}`}>
              {badgeOf(id)}
            </Link>
            <Shield projectId={id} />
            {status !== 'loaded' && <i className="in-rows"> {statusLabels[status]}</i>}
          </span>
        ))}
      </div>
    </div>
  );
});
