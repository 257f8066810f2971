/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import type { ComponentProps } from 'react';
import { mockApi, renderPage } from '../../../test/render-page';
import { TemporaryChangeActions } from './temporary-change-actions';

type Request = ComponentProps<typeof TemporaryChangeActions>['request'];

afterEach(() => jest.restoreAllMocks());

it('says why the lines of a shared text cannot be made permanent', async () => {
  const owned = { paths: null, schema: false };
  const items = [
    { projectId: 'shop', key: 'site', operation: 'update', content: 'a\nb\n', owned },
    { projectId: 'shop', key: 'prices', operation: 'update', content: { a: 1 }, owned },
  ];
  const request = { id: 'sale', title: 'Sale', state: 'published', actions: ['expire'], projectIds: ['shop'], items };
  mockApi({ 'GET /v1/requests/sale': request });
  const { user } = renderPage(<TemporaryChangeActions request={request as unknown as Request} />);
  await user.click(screen.getByRole('button', { name: 'Make permanent' }));
  expect((await screen.findAllByRole('listitem')).map(({ textContent }) => textContent)).toEqual([
    'The lines of site, because another temporary change shares this text',
    'The values of prices, which are too many',
  ]);
});
