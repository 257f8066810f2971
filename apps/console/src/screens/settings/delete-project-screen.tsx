import { Stack } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { currentUserQuery } from '../../api/queries';
import { useCompleteFamily } from '../../ui/project-family';
import { QueryView } from '../../ui/query-view';
import { Screen } from '../../ui/screen';
import { UserText } from '../../ui/user-text';
import { DeleteProject } from './delete-project';

export function DeleteProjectScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/settings/delete' });
  const { data: currentUser } = useQuery(currentUserQuery());
  return (
    <Screen title="Delete project" subtitle="To delete a single environment, open Environments.">
      <QueryView query={useCompleteFamily(projectId)}>
        {({ parent }) =>
          parent && currentUser?.isAdmin ? (
            <Stack maw="36rem" align="flex-start">
              <p>
                This deletes{' '}
                <b>
                  <UserText>{parent.name}</UserText>
                </b>{' '}
                with all its environments and configs, and their API keys stop working. Before you confirm, you see how
                many processes are connected, and until when the project can be restored.
              </p>
              <DeleteProject project={parent} />
            </Stack>
          ) : (
            <p>Only system administrators can delete a project.</p>
          )
        }
      </QueryView>
    </Screen>
  );
}
