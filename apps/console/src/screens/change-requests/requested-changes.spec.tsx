/** @jest-environment ./apps/console/test/browser.cjs */
import { JsonText } from '@config-guardian/values';
import { createMemoryHistory, createRootRoute, createRouter, RouterContextProvider } from '@tanstack/react-router';
import { mockApi, renderPage } from '../../../test/render-page';
import type { RequestedItem } from './change-groups';
import { RequestedChanges } from './requested-changes';

afterEach(() => jest.restoreAllMocks());

it('tells a template from the same value as plain data', () => {
  mockApi({});
  const value = new JsonText('{"$template":"a\\n{{secret db}}"}');
  const item: RequestedItem = {
    projectId: 'shop',
    key: 'mail',
    operation: 'update',
    expectedVersion: 1,
    currentVersion: 1,
    previousSchema: null,
    schema: null,
    content: new JsonText(`{"body":${value.text}}`),
    patch: [{ op: 'add', path: '/body', value }],
    changes: [{ pointer: '/body', kind: 'added', after: value }],
    errors: [],
  };
  const { container } = renderPage(
    <RouterContextProvider router={createRouter({ routeTree: createRootRoute(), history: createMemoryHistory() })}>
      <RequestedChanges items={[item, { ...item, key: 'legacy', isPlainData: true }]} isPending={false} />
    </RouterContextProvider>,
  );
  const [template, data] = Array.from(container.querySelectorAll('.change-group-body'), (body) => body.textContent);
  expect(template).toContain('Becomes a template');
  expect(data).toContain('$template');
  expect(data).not.toMatch(/[^$]template/);
});
