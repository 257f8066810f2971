/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { mockApi, postedBodies, renderPage } from '../../../test/render-page';
import { Tokens } from './tokens';

afterEach(() => jest.restoreAllMocks());

it('limits a token to an environment whose base project the user cannot see', async () => {
  const staging = { id: 'e1', name: 'staging', environment: 'staging', parentName: 'shop' };
  mockApi({
    'GET /v1/projects?include=environments&limit=200': { items: [staging], nextCursor: null },
    'POST /v1/users/ada/tokens': { token: 'cgt_1' },
  });
  const { user } = renderPage(<Tokens userId="ada" isAdmin={false} />);
  await user.click(screen.getByRole('button', { name: 'Create token' }));
  await user.type(screen.getByRole('textbox', { name: 'Name' }), 'CI');
  await user.click(screen.getByRole('combobox', { name: 'Project' }));
  await user.click(await screen.findByRole('option', { name: 'shop/staging' }));
  await user.type(screen.getByRole('textbox', { name: 'Name' }), '{Enter}');
  await screen.findByText(/Copy the token now/);
  expect(postedBodies('/v1/users/ada/tokens')).toMatchObject([{ projectId: 'e1' }]);
});
