/** @jest-environment ./apps/console/test/browser.cjs */
import { createMemoryHistory, createRootRoute, createRouter, RouterContextProvider } from '@tanstack/react-router';
import { screen, waitFor, within } from '@testing-library/react';
import { mockApi, problem, renderPage } from '../../../test/render-page';
import type { ChangeRequestDetail } from '../../api/change-requests';
import { JsonText } from '../../json/json-text';
import { Notices } from '../../ui/notices';
import { RequestActions } from './request-actions';
import { RequestedChanges } from './requested-changes';

afterEach(() => jest.restoreAllMocks());

const content = new JsonText('true');
const item = (projectId: string, fields: object = {}) => ({
  projectId,
  key: 'flag',
  operation: 'update',
  content,
  previousSchema: null,
  schema: null,
  errors: [],
  changes: [{ pointer: '', after: content }],
  ...fields,
});
const open = {
  id: 'r',
  hash: 'h',
  state: 'open',
  publishOnApproval: true,
  publishAt: null,
  approvals: [],
  approvalsNeeded: 1,
};

/** Each environment has two connected instances, one of them with two workers. */
const processes = [{ instance: 'a' }, { instance: 'a' }, { instance: 'b' }, { instance: 'c', lost: true }];

function show(items: readonly ReturnType<typeof item>[], responses: object = {}, actions = ['approve', 'reject']) {
  const projectIds = items.map(({ projectId }) => projectId);
  const routes = projectIds.flatMap((id): [string, object][] => [
    [`GET /v1/projects/${id}`, { id, name: id, environment: id, parentId: 'shop' }],
    [`GET /v1/projects/${id}/instances`, { items: processes, unreachableNodes: [] }],
  ]);
  mockApi({ ...Object.fromEntries(routes), ...responses });
  const request = { ...open, projectIds, items, actions } as unknown as ChangeRequestDetail;
  return renderPage(
    <RouterContextProvider router={createRouter({ routeTree: createRootRoute(), history: createMemoryHistory() })}>
      <RequestedChanges items={request.items} isPending />
      <RequestActions
        request={request}
        reviewed={{ record: request, isOutdated: false, pin: jest.fn(), repin: jest.fn() }}
      />
      <Notices />
    </RouterContextProvider>,
  );
}

const expectTargets = (...targets: readonly string[]) =>
  waitFor(() => expect(screen.getByLabelText('Affected environments').textContent).toBe(targets.join('')));

it('names production first, and folds an item away that changes no value and is no patch', async () => {
  show([item('dev', { changes: [], patch: [] }), item('staging', { changes: [] }), item('production')]);
  await expectTargets('production, 2 instances', 'dev, 2 instances');
  expect(screen.getByText('1 config with no changed values').closest('details')?.open).toBe(false);
});

it('counts many environments', async () => {
  show(['dev', 'qa', 'staging', 'production-eu', 'production-us'].map((id) => item(id)));
  await expectTargets('2 production environments, 4 instances', '3 other environments, 6 instances');
});

it('does not publish if the instances of any target are unknown', async () => {
  show([item('dev'), item('production')], { 'GET /v1/projects/production/instances': problem(500, 'internal-error') });
  await screen.findByText(/Could not load the connected instances/);
  await waitFor(() => expect(screen.getByText('Approve and publish').closest('button')?.disabled).toBe(true));
});

it('reports a rollout that halts immediately', async () => {
  const halted = { ...open, state: 'approved', rollout: { state: 'halted', reason: 'pod-1 rejected it.' } };
  const { user } = show([item('production')], { 'POST /v1/requests/r/approve': halted });
  await user.click(screen.getByText('Approve and publish'));
  await screen.findByText('Approved, but its rollout was halted. pod-1 rejected it.');
});

it('keeps the reason and shows the error in the dialog if a rejection fails', async () => {
  const { user } = show([item('production')], { 'POST /v1/requests/r/reject': problem(403, 'forbidden') });
  await user.click(screen.getByText('Reject'));
  await user.type(screen.getByLabelText('Reason'), 'Too much.');
  const dialog = within(screen.getByRole('dialog'));
  await user.click(dialog.getByRole('button', { name: 'Reject' }));
  await dialog.findByText('forbidden');
  expect(screen.getByLabelText('Reason')).toHaveProperty('value', 'Too much.');
});

it('offers an author to withdraw, not to reject', () => {
  show([item('production')], {}, ['reject', 'edit', 'withdraw']);
  screen.getByText('Withdraw');
  expect(screen.queryByText('Reject')).toBeNull();
});
