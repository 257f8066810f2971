import { Stack, Title } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { projectPermissionsQuery } from '../../api/queries';
import { type Project, useCompleteFamily } from '../../ui/project-family';
import { CopyableText } from '../../ui/copyable-text';
import { QueryView } from '../../ui/query-view';
import { Screen } from '../../ui/screen';
import { ProjectFacts, ProjectForm } from './project-form';

export function GeneralScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/settings' });
  const family = useCompleteFamily(projectId);
  return (
    <Screen
      title="General"
      subtitle={
        family.data && !family.data.parent
          ? 'You have no role in the base project, so these settings apply to this environment only.'
          : 'The name and description of the whole project.'
      }
    >
      <QueryView query={family}>{({ parent, current }) => <Details project={parent ?? current} />}</QueryView>
    </Screen>
  );
}

function Details({ project }: { project: Project }) {
  const idLabel = project.parentId === null ? 'Project ID' : 'Environment ID';
  return (
    <>
      <QueryView query={useQuery(projectPermissionsQuery(project.id))}>
        {({ permissions }) =>
          permissions.includes('project.update') ? (
            <ProjectForm key={project.id} project={project} />
          ) : (
            <ProjectFacts project={project} />
          )
        }
      </QueryView>
      <Stack gap="xs" maw="36rem" mt="lg">
        <Title order={2}>{idLabel}</Title>
        <CopyableText label={idLabel} text={project.id} />
      </Stack>
    </>
  );
}
