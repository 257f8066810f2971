/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, waitFor } from '@testing-library/react';
import { mockApi, problem, renderPage } from '../../../test/render-page';
import { Dialog } from '../../ui/dialog';
import { api, dataOf } from '../../api/client';
import { retryWrite } from '../../api/retry-write';
import { RiskPrompt } from './risk-prompt';

afterEach(() => jest.restoreAllMocks());

const risk = (code: string) => ({ code, level: 'risk', projectId: 'shop', message: `About ${code}.` });
const refusal = (...warnings: readonly object[]) => problem(409, 'risky-change', { warnings });
const sentQueries = () => jest.mocked(fetch).mock.calls.map(([url]) => new URL(String(url)).searchParams.get('accept'));

/** Starts a write from within a dialog. `responses` are by the query of the request. */
function startWrite(responses: Readonly<Record<string, unknown>>) {
  const entries = Object.entries(responses).map(([query, response]) => [`POST /v1/changesets${query}`, response]);
  mockApi(Object.fromEntries(entries));
  const onClose = jest.fn();
  const { user } = renderPage(
    <>
      <Dialog title="Publish" onClose={onClose} />
      <RiskPrompt />
    </>,
  );
  const body = { title: 'Update', items: [] };
  const outcome = retryWrite((header, query) =>
    dataOf(api.POST('/v1/changesets', { params: { header, query }, body })),
  ).catch((error: unknown) => error);
  return { user, outcome, onClose };
}

it('accepts only the risks that it has shown, and asks again about one that appears later', async () => {
  const hint = { ...risk('plain-password'), level: 'hint' };
  const { user, outcome } = startWrite({
    '': refusal(risk('a'), risk('a'), hint),
    '?accept=a': refusal(risk('a'), risk('b')),
    '?accept=a%2Cb': { id: 'done' },
  });
  expect(await screen.findAllByText('About a.')).toHaveLength(2);
  expect(sentQueries()).toEqual([null]);
  await user.click(screen.getByRole('button', { name: 'Accept risks' }));
  await screen.findByText('About b.');
  await user.click(screen.getByRole('button', { name: 'Accept risk' }));
  expect(await outcome).toEqual({ id: 'done' });
  expect(sentQueries()).toEqual([null, 'a', 'a,b']);
});

it.each(['{Enter}', '{Escape}'])('writes nothing on %s, and leaves the dialog behind it open', async (key) => {
  const { user, outcome, onClose } = startWrite({ '': refusal(risk('a')) });
  const cancel = await screen.findByRole('button', { name: 'Cancel' });
  await waitFor(() => expect(document.activeElement).toBe(cancel));
  await user.keyboard(key);
  expect(await outcome).toMatchObject({ code: 'risks-declined' });
  expect(sentQueries()).toEqual([null]);
  expect(onClose).not.toHaveBeenCalled();
});

it('repeats an accepted write whose outcome is unknown with the same key, without asking again', async () => {
  const respond = jest.fn().mockReturnValueOnce(problem(504, 'timeout')).mockReturnValue({ id: 'done' });
  const { user, outcome } = startWrite({ '': refusal(risk('a')), '?accept=a': respond });
  await user.click(await screen.findByRole('button', { name: 'Accept risk' }));
  expect(await outcome).toEqual({ id: 'done' });
  const keys = jest.mocked(fetch).mock.calls.map(([, init]) => new Headers(init?.headers).get('Idempotency-Key'));
  expect(keys.map((key) => key === keys[1])).toEqual([false, true, true]);
});

it('fails if the server refuses a risk that was accepted', async () => {
  const { user, outcome } = startWrite({ '': refusal(risk('a')), '?accept=a': refusal(risk('a')) });
  await user.click(await screen.findByRole('button', { name: 'Accept risk' }));
  expect(await outcome).toMatchObject({ code: 'risky-change' });
});
