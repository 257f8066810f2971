import {
  createMemoryHistory,
  createRootRoute,
  createRoute,
  createRouter,
  RouterProvider,
} from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { renderPage } from './render-page';

/** Renders a component as the only route, for screens that read their URL. It appears asynchronously. */
export function renderRoute(component: () => ReactNode, path = '/', url = path): ReturnType<typeof renderPage> {
  const root = createRootRoute();
  const routeTree = root.addChildren([createRoute({ getParentRoute: () => root, path, component })]);
  const history = createMemoryHistory({ initialEntries: [url] });
  return renderPage(<RouterProvider router={createRouter({ routeTree, history })} />);
}
