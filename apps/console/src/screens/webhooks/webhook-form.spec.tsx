/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, waitFor } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import type { ApiSchemas } from '../../api/client';
import { WebhookForm, type WebhookInput } from './webhook-form';

const initialInput: WebhookInput = {
  url: 'https://chat.example.com/',
  description: '',
  events: ['config.changed'],
  format: 'standard',
  includeEnvironments: false,
};

describe('WebhookForm', () => {
  beforeEach(() => {
    mockApi({
      'GET /v1/projects/shop': { id: 'shop', name: 'shop', parentId: null },
      'GET /v1/projects/live': { id: 'live', name: 'live', parentId: 'shop' },
    });
  });
  afterEach(() => jest.restoreAllMocks());

  const form = (projectId: string, onSubmit = jest.fn()) => (
    <WebhookForm
      projectId={projectId}
      webhook={initialInput as ApiSchemas['WebhookDto']}
      label="Add"
      onSubmit={onSubmit}
      isPending={false}
      error={null}
    />
  );

  it('submits a chat webhook for change requests that includes environments', async () => {
    const onSubmit = jest.fn();
    const { user } = renderPage(form('shop', onSubmit));
    await user.click(await screen.findByLabelText(/Include events from/));
    await user.click(screen.getByLabelText(/Slack/));
    await user.click(screen.getByLabelText('A change request is published'));
    await user.click(screen.getByRole('button', { name: 'Add' }));
    const events = ['config.changed', 'request.published'];
    const edits = { events, format: 'slack', includeEnvironments: true };
    await waitFor(() => expect(onSubmit).toHaveBeenCalled());
    expect(onSubmit).toHaveBeenCalledWith({ ...initialInput, ...edits }, edits);
  });

  it.each([
    ['shop', true],
    ['live', false],
  ])('preselects the events of a new chat webhook in %s', async (projectId, includeEnvironments) => {
    const onSubmit = jest.fn();
    const { user } = renderPage(
      <WebhookForm projectId={projectId} label="Add" onSubmit={onSubmit} isPending={false} error={null} />,
    );
    await user.type(screen.getByLabelText('Payload URL'), initialInput.url);
    await user.click(screen.getByLabelText(/Slack/));
    await user.click(screen.getByRole('button', { name: 'Add' }));
    const events = expect.arrayContaining(['request.opened', 'request.failed', 'config.emergency', 'rollout.halted']);
    await waitFor(() => expect(onSubmit).toHaveBeenCalled());
    expect(onSubmit).toHaveBeenCalledWith(
      { ...initialInput, events, format: 'slack', includeEnvironments },
      expect.anything(),
    );
  });

  it('names the environments whose changes are not sent, until they are included', async () => {
    mockApi({
      'GET /v1/projects/shop': { id: 'shop', name: 'shop', parentId: null },
      'GET /v1/projects/shop/permissions': { role: 'admin', isAdmin: false, permissions: [] },
      'GET /v1/projects/shop/environments?limit=200': {
        items: [{ id: 'live', name: 'production', environment: 'production', parentId: 'shop' }],
        nextCursor: null,
      },
    });
    const { user } = renderPage(form('shop'));
    await screen.findByText('Changes in production are NOT sent.');
    await user.click(screen.getByLabelText(/Include events from/));
    expect(screen.queryByText(/are NOT sent/)).toBeNull();
  });

  it('offers to include environments only in a base project', async () => {
    renderPage([form('live'), form('shop')].map((element) => <div key={element.props.projectId}>{element}</div>));
    // The environment's project is fetched first, so its form has finished rendering when the base project's checkbox
    // appears.
    expect(await screen.findAllByLabelText(/Include events from/)).toHaveLength(1);
  });
});
