import { toNamedProject, useProjectInfos } from './project-info';
import { TargetSummary } from '../../ui/target-summary';

export function RequestProjects({ projectIds }: { readonly projectIds: readonly string[] }) {
  const infos = useProjectInfos(projectIds);
  return (
    <span className="place-name">
      <TargetSummary targets={Array.from(infos.values(), toNamedProject)} count={projectIds.length} />
    </span>
  );
}

export const RequestProject = ({ projectId }: { projectId: string }) => <RequestProjects projectIds={[projectId]} />;
