/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { mockApi, postedBodies, renderPage } from '../../../test/render-page';
import { AddEnvironment } from './add-environment';

afterEach(() => jest.restoreAllMocks());

it('suggests copying a protected sibling for a production name, and reports what the copy lacks', async () => {
  mockApi({
    'GET /v1/projects/shop/environments?limit=200': {
      items: [
        { id: 'e1', name: 'staging', environment: 'staging', isProtected: true },
        { id: 'e2', name: 'prod-us', environment: 'prod-us', isProtected: true },
      ],
      nextCursor: null,
    },
    'GET /v1/projects/shop/delegation': { editorsCreateConfigs: true },
    'POST /v1/projects/shop/environments': { id: 'e3', environment: 'prod-eu', leftOut: ['secrets', 'checks'] },
  });
  const { user } = renderPage(<AddEnvironment parentId="shop" onClose={() => undefined} />);
  await user.type(await screen.findByRole('textbox', { name: 'Name' }), 'prod-eu');
  await user.click(await screen.findByRole('button', { name: 'Set it up like prod-us' }));
  await screen.findByText(/protected from the start/);
  await user.click(screen.getByRole('button', { name: 'Add environment' }));

  await screen.findByText(/secrets, Prometheus checks/);
  screen.getByText(/Only an admin of this environment gets its key/);
  expect(postedBodies('/environments')).toEqual([{ name: 'prod-eu', like: 'e2' }]);
  // A promotion, or another protection or delegation, would have failed here and shown an alert.
  expect(screen.queryByRole('alert')).toBeNull();
});
