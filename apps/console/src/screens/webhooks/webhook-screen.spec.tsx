/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, waitFor } from '@testing-library/react';
import { mockApi } from '../../../test/render-page';
import { renderRoute } from '../../../test/render-route';
import { WebhookScreen } from './webhook-screen';

afterEach(() => jest.restoreAllMocks());

const path = '/projects/shop/webhooks/w';
const failing = {
  id: 'w',
  projectId: 'shop',
  url: 'https://chat.example.com/',
  events: ['config.changed'],
  enabled: true,
  failingSince: '2027-01-01T00:00:00Z',
};

function open(webhook: object) {
  const update = jest.fn((_body: string) => failing);
  mockApi({ [`GET /v1${path}`]: webhook, [`PATCH /v1${path}`]: update });
  return { ...renderRoute(WebhookScreen, '/projects/$projectId/webhooks/$webhookId', path), update };
}

it('says since when a webhook is failing', async () => {
  open(failing);
  expect((await screen.findByText('failing')).parentElement?.textContent).toMatch(/^failing since /);
  expect(screen.queryByText('Resume now')).toBeNull();
});

it('resumes a webhook that is on hold', async () => {
  const { user, update } = open({ ...failing, retryAfter: '2027-01-01T01:00:00Z' });
  await screen.findByText('on hold');
  await user.click(screen.getByText('Resume now'));
  await waitFor(() => expect(update).toHaveBeenCalledWith('{"enabled":true}'));
});
