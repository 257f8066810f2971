import { Alert } from '@mantine/core';
import { QualifiedName, useProjectInfos } from '../../editing/publishing/project-info';
import { Icon } from '../../ui/icons';

interface StagedProjectsProps {
  readonly projectIds: readonly string[];
  readonly isSplit: boolean;
}

/** Names the environments that require stages, in a change that covers several. */
export function StagedProjects({ projectIds, isSplit }: StagedProjectsProps) {
  const infos = useProjectInfos(projectIds);
  return (
    <Alert icon={<Icon name="protection" />} role="status" title="These environments require a rollout">
      <ul className="changes">
        {Array.from(infos, ([id, info]) => (
          <li key={id}>
            <QualifiedName info={info} />
          </li>
        ))}
      </ul>
      {isSplit
        ? 'Each gets a change request with its default stages, which you start on its page. The rest share one, ' +
          'which you publish on its page. Afterwards, promote these configs, so that the new values do not stay overrides.'
        : 'Select one of them at a time.'}
    </Alert>
  );
}
