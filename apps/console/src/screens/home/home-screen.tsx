import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useSearch } from '@tanstack/react-router';
import { lazy, Suspense } from 'react';
import { copyableProjectsQuery } from '../../api/delegation';
import { deletedProjectsQuery, erasableProjectsQuery } from '../../api/deletion';
import { overviewQuery } from '../../api/overview';
import { currentUserQuery } from '../../api/queries';
import { Empty } from '../../ui/empty';
import { Icon } from '../../ui/icons';
import { Screen } from '../../ui/screen';
import { PendingWork } from './pending-work';
import { ProductionChanges } from './production-changes';
import { ServiceTable } from './service-table';
import './home.css';

const SetupChecklist = lazy(async () => ({ default: (await import('./setup-checklist')).SetupChecklist }));
const CreateProject = lazy(async () => ({ default: (await import('../projects/create-project')).CreateProject }));
const DeletedProjects = lazy(async () => ({ default: (await import('../projects/deleted-projects')).DeletedProjects }));
const ErasableProjects = lazy(async () => ({
  default: (await import('../retention/erasable-projects')).ErasableProjects,
}));

export function HomeScreen() {
  const { q = '', setup } = useSearch({ from: '/' });
  const [isCreating, createDialog] = useDisclosure();
  const { data: currentUser } = useQuery(currentUserQuery());
  const { data: projects } = useInfiniteQuery(overviewQuery(''));
  const { data: deletedProjects = [] } = useInfiniteQuery(deletedProjectsQuery());
  const { data: erasableProjects = [] } = useInfiniteQuery({
    ...erasableProjectsQuery(),
    enabled: currentUser?.isAdmin === true,
  });
  const { data: copyable = [] } = useQuery({
    ...copyableProjectsQuery(),
    enabled: currentUser?.isAdmin === false && currentUser.roles.some(({ role }) => role === 'admin'),
  });
  const isEmpty = projects?.length === 0;
  const isSettingUp = setup !== undefined || (isEmpty && currentUser?.isAdmin === true);
  return (
    <Screen
      title="Home"
      subtitle={isSettingUp && 'Welcome to Config Guardian. Connect your first service in three steps.'}
      actions={
        (currentUser?.isAdmin || copyable.length > 0) &&
        projects &&
        !isSettingUp && (
          <Button leftSection={<Icon name="add" />} onClick={createDialog.open}>
            Create project
          </Button>
        )
      }
    >
      {isSettingUp ? (
        <Suspense>
          <SetupChecklist projectId={setup} />
        </Suspense>
      ) : isEmpty ? (
        currentUser && (
          <Empty icon="projects" title="No projects yet">
            You are not a member of any project yet. Ask an administrator to add you to a team or a project.
          </Empty>
        )
      ) : (
        <div className="home-grid">
          <PendingWork />
          <ServiceTable q={q} />
          <ProductionChanges />
        </div>
      )}
      <Suspense>{deletedProjects.length > 0 && <DeletedProjects />}</Suspense>
      <Suspense>{erasableProjects.length > 0 && <ErasableProjects />}</Suspense>
      <Suspense>{isCreating && <CreateProject onClose={createDialog.close} />}</Suspense>
    </Screen>
  );
}
