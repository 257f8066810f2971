/** @jest-environment ./apps/console/test/browser.cjs */
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router';
import { screen } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import { type JsonNode, parseJson } from '../../json/json-tree';
import { SchemaGenerator } from './schema-generator';

describe('SchemaGenerator', () => {
  afterEach(() => jest.restoreAllMocks());

  it('proposes a name with the project, and stores no draft that the Drafts screen could not link to', async () => {
    mockApi({
      'GET /v1/auth/me': { isAdmin: false, roles: [{ projectId: 'shop', projectName: 'Shop', role: 'admin' }] },
      'GET /v1/projects/shop': { id: 'shop', name: 'Shop', parentId: null, environment: null },
    });
    const renderGenerator = (values: string) => {
      const Page = () => (
        <SchemaGenerator projectId="shop" configKey="app" values={parseJson(values).root as JsonNode} subtitle="">
          {({ text }) => <output>{text}</output>}
        </SchemaGenerator>
      );
      const routeTree = createRootRoute({ component: Page });
      return renderPage(<RouterProvider router={createRouter({ routeTree, history: createMemoryHistory() })} />);
    };
    const isRequired = async (): Promise<boolean> =>
      (await screen.findByRole<HTMLInputElement>('checkbox', { name: 'port is required' })).checked;

    // Other suites share this storage.
    const storedCount = sessionStorage.length;
    const page = renderGenerator('{"port":80}');
    await screen.findByDisplayValue('Shop.app');
    expect(await isRequired()).toBe(false);
    await page.user.click(screen.getByRole('checkbox', { name: 'port is required' }));
    expect(await isRequired()).toBe(true);
    page.unmount();
    expect(sessionStorage.length).toBe(storedCount);
  });
});
