/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import { ProtectionForm } from './protection-form';

describe('ProtectionForm', () => {
  afterEach(() => jest.restoreAllMocks());

  const renderForm = (access: 'strengthen' | 'weaken') => {
    mockApi({ 'PUT /v1/projects/p1/protection': {} });
    return renderPage(
      <ProtectionForm projectId="p1" current={{ approvals: 2, undoHours: 24, emergency: 'admin' }} access={access} />,
    );
  };
  const getSaveButton = () => screen.getByRole('button', { name: 'Save' });

  it('lets project admins strengthen protection but not weaken it', async () => {
    const { user } = renderForm('strengthen');
    const hours = screen.getByLabelText('Undo window (hours)');
    await user.type(hours, '0');
    expect(getSaveButton()).toHaveProperty('disabled', true);
    screen.getByText('Only a system administrator can weaken protection');
    await user.clear(hours);
    await user.type(hours, '2');
    await user.click(screen.getByRole('radio', { name: 'No one' }));
    await user.click(getSaveButton());
    const [, sent] = jest.mocked(fetch).mock.calls.find(([, { method } = {}]) => method === 'PUT') ?? [];
    expect(JSON.parse(String(sent?.body))).toEqual({ approvals: 2, undoHours: 2, emergency: 'nobody' });
  });

  it('shows a team by its name, and lets a project admin keep it', async () => {
    mockApi({ 'PUT /v1/projects/p1/protection': {} });
    const saved = { approvals: 1, undoHours: 24, emergency: 'admin' as const, approvers: ['team:t1'] };
    const current = { ...saved, approverTeams: [{ id: 't1', name: 'SRE' }] };
    const { user } = renderPage(<ProtectionForm projectId="p1" current={current} access="strengthen" />);
    screen.getByDisplayValue('team:SRE');
    await user.click(screen.getByRole('radio', { name: 'No one' }));
    await user.click(getSaveButton());
    const [, sent] = jest.mocked(fetch).mock.calls.find(([, { method } = {}]) => method === 'PUT') ?? [];
    expect(JSON.parse(String(sent?.body))).toEqual({ ...saved, emergency: 'nobody' });
  });

  it('shows the valid range of the undo window', async () => {
    const { user } = renderForm('weaken');
    await user.type(screen.getByLabelText('Undo window (hours)'), '00');
    screen.getByText('The undo window must be a whole number from 0 to 720');
  });
});
