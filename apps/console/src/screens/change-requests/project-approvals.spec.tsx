/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import type { ChangeRequest } from '../../api/change-requests';
import { ProjectApprovals } from './project-approvals';

afterEach(() => jest.restoreAllMocks());

it('shows what each protected project still lacks', async () => {
  const project = (id: string) => ({ id, name: id, parentId: null, environment: null });
  mockApi({ 'GET /v1/projects/east': project('east'), 'GET /v1/projects/west': project('west') });
  const approvals = [{ id: 'eve', name: 'Eve' }];
  const projectApprovals = [
    { projectId: 'east', needed: 1, missing: 0, approvals },
    { projectId: 'west', needed: 2, missing: 2, approvals: [] },
    { projectId: 'open', needed: 0, missing: 0, approvals: [] },
  ];
  const request = { state: 'open', approvals, approvalsNeeded: 3, projectApprovals } as unknown as ChangeRequest;
  renderPage(<ProjectApprovals request={request} />);
  await Promise.all([screen.findByText('east'), screen.findByText('west')]);
  expect(screen.getAllByRole('listitem').map(({ textContent }) => textContent)).toEqual([
    expect.stringMatching(/^east: approved, .*Eve/),
    'west: 0 of 2 approvals',
  ]);
});
