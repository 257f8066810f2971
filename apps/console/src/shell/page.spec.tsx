/** @jest-environment ./apps/console/test/browser.cjs */
import { QueryObserver } from '@tanstack/react-query';
import { screen, waitFor } from '@testing-library/react';
import { renderPage } from '../../test/render-page';
import { Problem } from '../api/problem';
import { queryClient } from '../api/queries';
import { NodeBanner } from './page';

it('says that the page could not be refreshed, until a refetch succeeds', async () => {
  const queryFn = jest
    .fn()
    .mockRejectedValueOnce(new Problem('internal-error', 'Failed.', 500))
    .mockResolvedValue(2);
  const query = new QueryObserver(queryClient, { queryKey: ['list'], queryFn, initialData: 1, retry: false });
  const unsubscribe = query.subscribe(() => undefined);
  renderPage(<NodeBanner />);
  await query.refetch();
  await screen.findByText(/could not be refreshed/);
  await query.refetch();
  await waitFor(() => expect(screen.queryByRole('status')).toBeNull());
  unsubscribe();
});
