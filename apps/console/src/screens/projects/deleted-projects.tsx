import { useQuery } from '@tanstack/react-query';
import { deletedProjectsQuery } from '../../api/deletion';
import { projectQuery } from '../../api/queries';
import { DeletedList } from '../../shell/deleted-list';
import { ProjectName } from '../../ui/environment';
import { toRestorableProject } from './deleted-project';
import { useCanOpen } from '../../api/use-permission';

interface DeletedEnvironmentProps {
  readonly environment: string;
  readonly parentId: string | null;
}

/**
 * The name of a deleted environment. Environment names repeat across projects, so this also shows the project's name
 * if the user has access to it.
 */
function DeletedEnvironment({ environment, parentId }: DeletedEnvironmentProps) {
  const canOpen = useCanOpen();
  const { data: parent } = useQuery({ ...projectQuery(parentId ?? ''), enabled: canOpen(parentId) });
  return <ProjectName projectName={parent?.name} environment={environment} />;
}

export const DeletedProjects = () => (
  <DeletedList
    query={deletedProjectsQuery()}
    toRestorable={toRestorableProject}
    renderName={({ environment, parentId }) =>
      environment !== null && <DeletedEnvironment environment={environment} parentId={parentId} />
    }
  />
);
