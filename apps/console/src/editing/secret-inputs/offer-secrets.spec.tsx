/** @jest-environment ./apps/console/test/browser.cjs */
import { createWarning } from '@config-guardian/values';
import { screen, waitFor, within } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import { askToAccept } from '../../api/risk-questions';
import { RiskPrompt } from '../publishing/risk-prompt';
import { WriteWarnings } from '../publishing/write-warnings';
import { OfferSecrets } from './offer-secrets';

afterEach(() => jest.restoreAllMocks());

const text = '{"db": {"password": "hunter2"}, "pin": 12345678901234567890, "file": "a\\npassword=x\\n"}';
const warningAt = (pointer: string) =>
  createWarning('plain-password', { projectId: 'shop', key: 'web', pointer }, pointer);

function renderOffers(...pointers: readonly string[]) {
  const saveSecret = jest.fn();
  const savedAs = (name: string) => (body: string) => {
    saveSecret(name, JSON.parse(body).value);
    return { projectId: 'shop', name, usedBy: [] };
  };
  mockApi({
    'GET /v1/projects/shop/secrets?limit=200': { items: [{ name: 'web-pin' }], nextCursor: null },
    'PUT /v1/projects/shop/secrets/db-password': savedAs('db-password'),
    'PUT /v1/projects/shop/secrets/web-pin-2': savedAs('web-pin-2'),
  });
  const replace = jest.fn();
  const page = renderPage(
    <>
      <OfferSecrets contentOf={() => ({ text, replace })} />
      <WriteWarnings warnings={pointers.map(warningAt)} />
      <RiskPrompt />
    </>,
  );
  return { ...page, replace, saveSecret };
}

it.each([
  ['a string', '/db/password', 'db-password', 'hunter2', '"hunter2"'],
  ['a number with all its digits', '/pin', 'web-pin-2', '12345678901234567890', '12345678901234567890'],
])('moves %s to a new secret, and references that', async (_name, pointer, name, value, json) => {
  const { user, replace, saveSecret } = renderOffers(pointer);
  await user.click(await screen.findByRole('button', { name: 'Make it a secret' }));
  await user.click(await screen.findByRole('button', { name: 'Move to secret' }));
  await waitFor(() => expect(replace).toHaveBeenCalled());
  expect(saveSecret.mock.calls).toEqual([[name, value]]);
  expect(replace.mock.calls[0][0].replaceAll(/\s/g, '')).toBe(
    text.replace(json, `{"$secret":"${name}"}`).replaceAll(/\s/g, ''),
  );
});

it('does not offer to hide a whole text of several lines', async () => {
  renderOffers('/file', '/pin');
  const button = await screen.findByRole('button', { name: 'Make it a secret' });
  expect(button.closest('li')?.textContent).toContain('/pin');
});

it('makes the offer in the question about a refused write too, which then is not sent again', async () => {
  const { user } = renderOffers();
  const isAccepted = askToAccept([warningAt('/db/password')]);
  await user.click(await within(await screen.findByRole('dialog')).findByRole('button', { name: 'Make it a secret' }));
  expect(await isAccepted).toBe(false);
  await screen.findByRole('dialog', { name: 'Move to secret' });
});
