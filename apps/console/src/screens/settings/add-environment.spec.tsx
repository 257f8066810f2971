/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { mockApi, postedBodies, renderPage } from '../../../test/render-page';
import { AddEnvironment } from './add-environment';

afterEach(() => jest.restoreAllMocks());

it('says that a production inherits the protection of the existing one, and adds none of its own', async () => {
  mockApi({
    'GET /v1/projects/shop/environments?limit=200': {
      items: [
        { id: 'e1', name: 'staging', environment: 'staging', isProtected: true },
        { id: 'e2', name: 'prod-us', environment: 'prod-us', isProtected: true },
      ],
      nextCursor: null,
    },
    'GET /v1/projects/shop/protection': { approvals: 0 },
    'GET /v1/projects/shop/delegation': { editorsCreateConfigs: false },
    'POST /v1/projects/shop/environments': { id: 'e3', environment: 'prod-eu', apiKey: 'key' },
  });
  const { user } = renderPage(<AddEnvironment parentId="shop" onClose={() => undefined} />);
  await user.type(await screen.findByRole('textbox', { name: 'Name' }), 'prod-eu');
  expect((await screen.findByText(/protected from the start/)).textContent).toContain('like prod-us');
  await user.click(screen.getByRole('button', { name: 'Add environment' }));

  await screen.findByText('API key for prod-eu');
  expect(postedBodies('/environments')).toEqual([{ name: 'prod-eu' }]);
  // A promotion or another protection would have failed here and shown an alert.
  expect(screen.queryByRole('alert')).toBeNull();
});
