/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, waitFor } from '@testing-library/react';
import { mockApi, problem, renderPage } from '../../../test/render-page';
import { queryClient } from '../../api/queries';
import type { Project } from '../../ui/project-family';
import type { Protection } from './protection-facts';
import { ProtectionForm } from './protection-form';

describe('ProtectionForm', () => {
  afterEach(() => {
    jest.restoreAllMocks();
    queryClient.clear();
  });

  const saved: Protection = { approvals: 2, undoHours: 24, emergency: 'admin' };

  /** Returns the writes that are not dry runs. */
  function renderForm(current: Protection, { isWeakening = false, environments = [] as Project[] } = {}) {
    const writes: object[] = [];
    mockApi({
      'GET /v1/projects/p1/roles?limit=200': { items: [], nextCursor: null },
      'GET /v1/projects/p1/protection': current,
      'GET /v1/projects/p2/protection': problem(404, 'project-not-found'),
      'PUT /v1/projects/p1/protection': (text: string) => {
        const body = JSON.parse(text);
        if (isWeakening && body.tightenOnly) return problem(409, 'would-weaken');
        if (!body.dryRun) writes.push(body);
        return {};
      },
    });
    const form = <ProtectionForm projectId="p1" current={current} access="weaken" environments={environments} />;
    return { ...renderPage(form), writes };
  }
  const getSaveButton = () => screen.getByRole('button', { name: 'Save' });

  it('lists what a save weakens, and writes only after a confirmation', async () => {
    const { user, writes } = renderForm(saved, { isWeakening: true });
    await user.type(screen.getByLabelText('Undo window (hours)'), '0');
    await user.click(getSaveButton());
    await screen.findByText('Undo window (hours): 24 → 240');
    screen.getByText('This weakens the protection.');
    expect(writes).toEqual([]);
    await user.click(screen.getByRole('button', { name: 'Change protection' }));
    await waitFor(() => expect(writes).toEqual([{ approvals: 2, undoHours: 240 }]));
  });

  it('shows a team by its name, and saves a stricter protection without asking', async () => {
    const approvers = ['team:t1'];
    const { user, writes } = renderForm({ ...saved, approvers, approverTeams: [{ id: 't1', name: 'SRE' }] });
    screen.getByDisplayValue('team:SRE');
    await user.click(screen.getByRole('radio', { name: 'No one' }));
    await user.click(getSaveButton());
    const expected = { approvals: 2, emergency: 'nobody', tightenOnly: true };
    await waitFor(() => expect(writes).toEqual([expected]));
  });

  it('names an environment that it cannot change', async () => {
    const { user } = renderForm(saved, { environments: [{ id: 'p2', name: 'live', environment: 'live' } as Project] });
    await user.click(screen.getByRole('radio', { name: 'Base and all environments' }));
    await user.click(getSaveButton());
    await screen.findByText(/project-not-found/);
    expect(screen.getByRole('checkbox', { name: 'live', checked: false })).toHaveProperty('disabled', true);
  });

  it('shows the valid range of the undo window', async () => {
    const { user } = renderForm(saved);
    await user.type(screen.getByLabelText('Undo window (hours)'), '00');
    screen.getByText('The undo window must be a whole number from 0 to 720');
  });
});
