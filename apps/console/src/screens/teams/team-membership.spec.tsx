/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, waitFor } from '@testing-library/react';
import { mockApi, problem } from '../../../test/render-page';
import { renderRoute } from '../../../test/render-route';
import { Notices } from '../../ui/notices';
import { useAddToTeam } from './team-membership';

afterEach(() => jest.restoreAllMocks());

function AddButton() {
  const { start, dialog } = useAddToTeam();
  const membership = { team: { id: 'sre', name: 'SRE' }, user: { id: 'bob', email: 'bob@example.com' } };
  return (
    <>
      <button onClick={() => start({ ...membership, onSuccess: jest.fn() })}>Add</button>
      {dialog}
      <Notices />
    </>
  );
}

it("lists a team's roles before it adds a member, and stays open until that succeeds", async () => {
  const add = jest.fn().mockReturnValueOnce(problem(403, 'forbidden')).mockReturnValue({});
  const roles = [{ projectId: 'live', projectName: 'production', parentId: 'shop', parentName: 'shop', role: 'admin' }];
  mockApi({ 'GET /v1/teams/sre': { roles }, 'PUT /v1/teams/sre/members/bob': add });
  const { user } = renderRoute(AddButton);
  await user.click(await screen.findByText('Add'));
  expect((await screen.findByRole('dialog')).textContent).toMatch(/gets the roles of SRE.*shop.*admin in production/);
  expect(add).not.toHaveBeenCalled();
  const button = screen.getByRole('button', { name: 'Add to team' });
  await user.click(button);
  await screen.findByText('forbidden');
  await waitFor(() => expect(button).toHaveProperty('disabled', false));
  expect(screen.getAllByText('forbidden')).toHaveLength(1);
  await user.click(button);
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  expect(add).toHaveBeenCalledTimes(2);
});
