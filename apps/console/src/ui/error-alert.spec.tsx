import { createMemoryHistory, createRootRoute, createRouter, RouterContextProvider } from '@tanstack/react-router';
import { renderPage } from '../../test/render-page';
import { joinSentences, Problem, type ProblemDocument } from '../api/problem';
import { ErrorAlert } from './error-alert';
import { formatInZone } from './scheduled-time';

const id = '5a4f9d4e-2f0b-4a2a-8a65-3b1f0d9a7c55';
const time = '2026-01-31T12:00:00.000Z';

const renderAlert = (error: unknown): HTMLElement =>
  renderPage(
    <RouterContextProvider router={createRouter({ routeTree: createRootRoute(), history: createMemoryHistory() })}>
      <ErrorAlert error={error} />
    </RouterContextProvider>,
  ).getByRole('alert');

describe('ErrorAlert', () => {
  it('links to a change request instead of showing its ID, and drops the ID after a name', () => {
    const alert = renderAlert(new Error(`The schema "db" (${id}) is used by the temporary change ${id}. Expire it.`));
    expect(alert.textContent).toBe('The schema "db" is used by the temporary change. Expire it.');
    expect(alert.querySelector('a')?.getAttribute('href')).toBe(`/requests/${id}`);
  });

  it('shows times in local time, but not a quoted value', () => {
    const alert = renderAlert(new Error(`must be "${time}" until ${time}`));
    expect(alert.textContent).toBe(`must be "${time}" until ${formatInZone(time)}`);
  });

  it("names a request's field in words", () => {
    const document = { errors: [{ pointer: '/publishAt', message: 'must be in the future' }] } as ProblemDocument;
    const alert = renderAlert(new Problem('validation-failed', '', 400, document));
    expect(alert.textContent).toBe('Publish at must be in the future');
  });
});

describe('joinSentences', () => {
  it('ends each message with one period', () =>
    expect(joinSentences(['It is locked.', 'port must be a number'])).toBe('It is locked. port must be a number.'));
});
