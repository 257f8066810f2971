/** @jest-environment ./apps/console/test/browser.cjs */
import { createMemoryHistory, createRootRoute, createRouter, RouterContextProvider } from '@tanstack/react-router';
import { screen } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import { EraseDialog } from './erase-dialog';

describe('the erase dialog', () => {
  afterEach(() => jest.restoreAllMocks());

  it.each([true, false])('explains a copy in a change request with returnsOnExpiry %s', async (returnsOnExpiry) => {
    const remainingCopies = [{ projectId: 'shop', version: null, requestId: 'sale', match: 'value', returnsOnExpiry }];
    mockApi({
      'POST /v1/projects/shop/configs/db/erasures': {
        dryRun: true,
        versions: [1],
        isSearchComplete: true,
        remainingCopies,
      },
    });
    renderPage(
      <RouterContextProvider router={createRouter({ routeTree: createRootRoute(), history: createMemoryHistory() })}>
        <EraseDialog config={{ projectId: 'shop', key: 'db' }} version={1} onClose={jest.fn()} />
      </RouterContextProvider>,
    );
    const { textContent } = await screen.findByRole('alert', { name: 'Copies would remain' });
    expect(textContent.includes('publishes one of the values again when it expires')).toBe(returnsOnExpiry);
    expect(textContent.includes('publish a permanent value')).toBe(returnsOnExpiry);
    expect(textContent.includes('Withdraw')).toBe(!returnsOnExpiry);
  });
});
