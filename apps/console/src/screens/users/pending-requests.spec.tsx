/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import { PendingRequests } from './pending-requests';

afterEach(() => jest.restoreAllMocks());

it('lists unpublished change requests, but not temporary changes, which expire without their author', async () => {
  const items = [
    { id: '1', title: 'Sale', state: 'approved', isLive: false, publishAt: null },
    { id: '2', title: 'Debug', state: 'published', isLive: true, publishAt: null },
  ];
  mockApi({ 'GET /v1/requests?createdBy=bob&limit=200': { items, nextCursor: null } });
  renderPage(<PendingRequests userId="bob" />);
  expect((await screen.findAllByRole('listitem')).map(({ textContent }) => textContent)).toEqual(['Sale']);
});

it('says that a running rollout continues, and that a halted one does not', async () => {
  const request = { state: 'approved', isLive: false, publishAt: null };
  const items = [
    { ...request, id: '1', title: 'Running', rollout: { state: 'running' } },
    { ...request, id: '2', title: 'Halted', rollout: { state: 'halted' } },
  ];
  mockApi({ 'GET /v1/requests?createdBy=bob&limit=200': { items, nextCursor: null } });
  renderPage(<PendingRequests userId="bob" />);
  expect((await screen.findByText(/rollouts continue/)).nextElementSibling?.textContent).toBe('Running');
  expect(screen.getByText(/will not be published/).nextElementSibling?.textContent).toBe('Halted');
});
