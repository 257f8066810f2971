/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, waitFor } from '@testing-library/react';
import { mockApi, problem } from '../../../test/render-page';
import { renderRoute } from '../../../test/render-route';
import type { ChangeRequestDetail } from '../../api/change-requests';
import { Subject, useSubject } from '../../api/subject';
import { JsonText } from '../../json/json-text';
import { EditRequest } from './edit-request';

afterEach(() => jest.restoreAllMocks());

const requestOf = (fields: object) =>
  ({
    id: 'r',
    hash: 'h',
    title: 'Clean up',
    state: 'open',
    actions: ['edit'],
    projectIds: ['shop'],
    approvalsNeeded: 0,
    publishAt: null,
    until: null,
    items: [{ projectId: 'shop', key: 'app', operation: 'delete', expectedVersion: 1, currentVersion: 1, ...fields }],
  }) as unknown as ChangeRequestDetail;

function open(item: object = {}) {
  const save = jest.fn((_body: string) => problem(400, 'invalid-input'));
  mockApi({ 'PUT /v1/requests/r': save, 'GET /v1/projects/shop/configs/app': problem(404, 'config-not-found') });
  const request = new Subject(requestOf(item));
  const Form = () => <EditRequest request={useSubject(request)} />;
  return { ...renderRoute(Form), request, save };
}

it('moves a deletion to a newer version only after the user has accepted it', async () => {
  const { user, request, save } = open();
  const button = await screen.findByRole('button', { name: 'Save' });
  request.set(requestOf({ currentVersion: 2 }));
  await screen.findByText(/is at version 2/);
  await user.click(button);
  expect(save).not.toHaveBeenCalled();
  await user.click(screen.getByText('Continue with the latest'));
  await user.click(button);
  await waitFor(() => expect(save).toHaveBeenCalledWith(expect.stringContaining('"expectedVersion":2')));
});

it('keeps the input and says so if the change request is published in the meantime', async () => {
  const { user, request } = open();
  await user.type(await screen.findByLabelText('Title'), '!');
  request.set({ ...request.get(), state: 'published', actions: [] });
  await screen.findByText(/without your edits/);
  screen.getByText('This change request can no longer be edited');
  screen.getByDisplayValue('Clean up!');
});

it('asks before the browser leaves an edited title', async () => {
  const { user } = open();
  const canLeave = () => dispatchEvent(new Event('beforeunload', { cancelable: true }));
  const title = await screen.findByLabelText('Title');
  expect(canLeave()).toBe(true);
  await user.type(title, '!');
  expect(canLeave()).toBe(false);
});

it('does not say that saving starts the change', async () => {
  open();
  await screen.findByText(/Starts manually after saving/);
});

it('says what to do about a deleted config', async () => {
  open({ operation: 'update', content: new JsonText('1') });
  await screen.findByText(/Restore it, or withdraw the change request/);
});
