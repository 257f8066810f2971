import { MantineProvider } from '@mantine/core';
import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { configure, render, type RenderResult } from '@testing-library/react';
import { type UserEvent, userEvent } from '@testing-library/user-event';
import type { ReactNode } from 'react';
import { login, type User } from '../src/api/login';
import { dismissAllNotices } from '../src/ui/notices';
import { theme } from '../src/ui/theme';

// Disable React's `act` environment, so that the page updates whenever data loads, as in a real browser. Tests wait
// for what they expect, with a timeout that suits a busy machine.
beforeAll(() => {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: false });
  configure({ asyncUtilTimeout: 60_000 });
});

type Rendered = RenderResult & { readonly user: UserEvent };

/** Renders a component for a signed-in user, without animations. */
export function renderPage(ui: ReactNode): Rendered {
  login.state.set({ status: 'signedIn', user: { id: 'ada' } as User, accessToken: 'token', validUntil: Infinity });
  dismissAllNotices();
  const queryClient = new QueryClient({ defaultOptions: { queries: { retry: false } } });
  const page = render(
    <MantineProvider env="test" theme={theme}>
      <QueryClientProvider client={queryClient}>{ui}</QueryClientProvider>
    </MantineProvider>,
  );
  return { ...page, user: userEvent.setup() };
}

class ProblemResponse {
  constructor(readonly body: { readonly status: number; readonly code: string; readonly detail: string }) {}
}

/** An error response for `mockApi`. Its message is its code. */
export const problem = (status: number, code: string, fields: object = {}) =>
  new ProblemResponse({ status, code, detail: code, ...fields });

/**
 * Mocks the node: responds to each request by method and path, e.g. `GET /v1/projects`. A function is called for each
 * request, with its body.
 */
export function mockApi(responses: Readonly<Record<string, unknown>>): void {
  jest.spyOn(globalThis, 'fetch').mockImplementation((url, { method = 'GET', body } = {}) => {
    const name = `${method} ${String(url).replace(/^.*?(?=\/v1\/)/, '')}`;
    if (!Object.hasOwn(responses, name))
      return Promise.resolve(Response.json({ detail: `no ${name}` }, { status: 404 }));
    const entry = responses[name];
    const response = typeof entry === 'function' ? (entry as (body: unknown) => unknown)(body) : entry;
    return Promise.resolve(
      response instanceof ProblemResponse
        ? Response.json({ type: `/problems/${response.body.code}`, ...response.body }, { status: response.body.status })
        : Response.json(response, { headers: { 'X-Config-Index': '1' } }),
    );
  });
}

/** A response of `mockApi` for `POST /v1/changesets`. Dry runs have no warnings, and only writes reach `write`. */
export const withDryRun = (write: () => unknown) => (body: string) =>
  JSON.parse(body).dryRun ? { items: [] } : write();

export const publishedChangesets = () => postedBodies('/v1/changesets').filter(({ dryRun }) => !dryRun);

/** The bodies that the console has posted to this path. */
export const postedBodies = (path: string): readonly Record<string, unknown>[] =>
  jest
    .mocked(fetch)
    .mock.calls.flatMap(([url, { method, body } = {}]) =>
      method === 'POST' && String(url).endsWith(path) ? [JSON.parse(String(body)) as Record<string, unknown>] : [],
    );
