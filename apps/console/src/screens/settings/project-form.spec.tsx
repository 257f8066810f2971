import { QueryClientProvider, useQuery } from '@tanstack/react-query';
import { screen, waitFor } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import { projectPermissionsQuery, queryClient } from '../../api/queries';
import type { Project } from '../../ui/project-family';
import { ProjectForm } from './project-form';

const project = { id: 'p', name: 'shop', description: null, parentId: null, modIndex: 1 } as Project;

function ScreenWithFailingQuery() {
  const { isError } = useQuery(projectPermissionsQuery(project.id));
  return isError && <ProjectForm project={project} />;
}

afterEach(() => queryClient.clear());

it('saves a project although another query of its screen fails', async () => {
  mockApi({ 'GET /v1/projects/p': project, 'PATCH /v1/projects/p': { ...project, name: 'shops' } });
  const { user } = renderPage(
    <QueryClientProvider client={queryClient}>
      <ScreenWithFailingQuery />
    </QueryClientProvider>,
  );
  await user.type(await screen.findByRole('textbox', { name: /^Name/ }), 's{Enter}');
  await waitFor(() =>
    expect(fetch).toHaveBeenCalledWith(expect.anything(), expect.objectContaining({ method: 'PATCH' })),
  );
});
