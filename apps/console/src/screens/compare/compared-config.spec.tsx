/** @jest-environment ./apps/console/test/browser.cjs */
import { createMemoryHistory, createRootRoute, createRouter, RouterContextProvider } from '@tanstack/react-router';
import { screen } from '@testing-library/react';
import { renderPage } from '../../../test/render-page';
import type { Compared } from '../../api/comparison';
import type { Project } from '../../shell/project-family';
import { ComparedConfig } from './compared-config';
import { isPromotable } from './compared-values';

it('shows the count of combined overrides, and does not mark every value as an override', async () => {
  const side = { version: 1, schema: { id: 'any' } };
  const config = {
    key: 'app',
    left: side,
    right: { ...side, baseVersion: 1, ownValues: [''], ownValuesCombined: 5000 },
    changes: [{ pointer: '/port', before: { text: '1' }, after: { text: '2' } }],
  } as unknown as Compared;
  const project = { id: 'shop', name: 'shop', environment: 'production' } as Project;
  const router = createRouter({ routeTree: createRootRoute(), history: createMemoryHistory() });
  renderPage(
    <RouterContextProvider router={router}>
      <table>
        <ComparedConfig
          config={config}
          left={project}
          right={project}
          showOverrides
          isSelected={false}
          onSelect={jest.fn()}
        />
      </table>
    </RouterContextProvider>,
  );
  await screen.findByText('5000 overrides, too many to list');
  expect(screen.queryByText(/overridden in/)).toBeNull();
  expect(isPromotable(config)).toBe(true);
});
