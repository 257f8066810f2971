/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, waitFor } from '@testing-library/react';
import { useState } from 'react';
import { mockApi, postedBodies, renderPage } from '../../../test/render-page';
import { Problem } from '../../api/problem';
import { JsonText } from '../../json/json-text';
import { Notices } from '../../ui/notices';
import { PublishActions } from './publish-actions';

const path = '/v1/projects/p1';
const request = { id: 'r1', state: 'open', projectIds: ['p1'], approvals: [], approvalsNeeded: 1 };
const target = { projectId: 'p1', key: 'cart', expectedVersion: 1 };
const edit = {
  ...target,
  operation: 'update' as const,
  content: new JsonText('{"port":2}'),
  patch: [{ op: 'replace' as const, path: '/port', value: new JsonText('2') }],
};
const draft = {
  title: 'cart: port',
  items: [{ ...target, operation: 'patch', patch: [{ op: 'replace', path: '/port', value: 2 }] }],
};
const noTimes = { publishAt: null, until: null, timeZone: null };

const stages = [10, 100].map((percent) => ({ percent, seconds: 600 }));

interface Options {
  readonly canMakeEmergency?: boolean;
  readonly error?: Error;
  readonly respond?: () => unknown;
  readonly requiredStages?: typeof stages;
  readonly projectIds?: readonly string[];
}

describe('PublishActions', () => {
  afterEach(() => jest.restoreAllMocks());

  const mockProject = (approvals: number, { canMakeEmergency = false, respond, requiredStages }: Options = {}) =>
    mockApi({
      [`GET ${path}/protection`]: { approvals, undoHours: 24, emergency: 'admin' },
      [`GET ${path}/permissions`]: { role: 'editor', isAdmin: false, permissions: [] },
      [`GET ${path}/instances`]: { items: [], unreachableNodes: [] },
      [`GET ${path}/safeguards`]: {
        stages: requiredStages ?? null,
        checks: [],
        defaultStages: stages,
        canMakeEmergency,
      },
      'POST /v1/requests': respond ?? request,
    });

  const renderActions = (approvals: number, { error, projectIds = ['p1'], ...options }: Options = {}) => {
    mockProject(approvals, options);
    const [onPublish, onRequested] = [jest.fn(), jest.fn()];
    const actions = (
      <PublishActions
        projectId="p1"
        label="Publish"
        canRollOut={projectIds.length === 1}
        changes={projectIds.map((projectId) => ({ projectId, operation: 'update' }))}
        onPublish={onPublish}
        mutation={{ isPending: false, error }}
        buildRequest={() => ({ title: draft.title, items: [edit] })}
        onRequested={onRequested}
      />
    );
    return { ...renderPage(actions), onPublish, onRequested };
  };
  const findButton = (name: string) => screen.findByRole('button', { name });

  it.each([
    ['publishes a recovery', true, 1],
    ['does not publish another change', false, 0],
  ])('%s whose risks arrive after the click', async (_name, isRecovery, publishCount) => {
    mockProject(0);
    const onPublish = jest.fn();
    const risk = { code: 'config-shrunk', level: 'risk', projectId: 'p1', message: 'This shrinks menu.' } as const;
    function Dialog() {
      const [isPending, setIsPending] = useState(true);
      return (
        <>
          <PublishActions
            projectId="p1"
            label="Publish"
            isRecovery={isRecovery}
            dryRun={{ previews: [], warnings: isPending ? [] : [risk], isPending }}
            onPublish={onPublish}
            buildRequest={() => ({ title: draft.title, items: [edit] })}
            onRequested={jest.fn()}
          />
          <button onClick={() => setIsPending(false)}>Finish the dry run</button>
          <Notices />
        </>
      );
    }
    const { user } = renderPage(<Dialog />);
    const button = await findButton('Publish');
    await waitFor(() => expect(button).toHaveProperty('disabled', false));
    await user.click(button);
    await waitFor(() => expect(button.dataset['loading']).toBe('true'));
    await user.click(await findButton('Finish the dry run'));
    await waitFor(() => expect(button.dataset['loading']).toBeUndefined());
    await waitFor(() => expect(screen.getAllByText(risk.message)).toHaveLength(1 + publishCount));
    expect(onPublish).toHaveBeenCalledTimes(publishCount);
  });

  it('says why a change to several environments cannot be rolled out', async () => {
    renderActions(0, { projectIds: ['p1', 'p2'] });
    const button = await screen.findByRole('button', { name: 'Roll out in stages', description: /one environment/ });
    expect(button).toHaveProperty('disabled', true);
  });

  it('publishes immediately or on a schedule in an unprotected project', async () => {
    const { user, onPublish, onRequested } = renderActions(0);
    await user.click(await findButton('Publish'));
    expect(onPublish).toHaveBeenCalledWith({});
    await user.click(await findButton('Schedule…'));
    const schedule = await findButton('Schedule');
    expect(schedule).toHaveProperty('disabled', true);
    await user.type(screen.getByLabelText('Expires at'), '2999-01-31T09:00');
    await user.click(schedule);
    expect(onRequested).toHaveBeenCalledTimes(1);
    const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
    const until = new Date('2999-01-31T09:00').toISOString();
    expect(postedBodies('/v1/requests')).toMatchObject([{ ...draft, publishAt: null, until, timeZone }]);
  });

  it('requests approval in a protected project', async () => {
    const { user, onPublish, onRequested } = renderActions(1);
    await user.click(await findButton('Request approval'));
    expect(postedBodies('/v1/requests')).toEqual([{ ...draft, ...noTimes, publishOnApproval: true }]);
    expect([onPublish.mock.calls, onRequested.mock.calls.length]).toEqual([[], 1]);
    expect(screen.queryByRole('button', { name: /^(Publish|Emergency)/ })).toBeNull();
  });

  it('can leave publishing to a later, manual step', async () => {
    const { user } = renderActions(1);
    await user.click(await screen.findByRole('checkbox', { name: 'Publish as soon as it is approved' }));
    await user.click(await findButton('Request approval'));
    await waitFor(() => expect(postedBodies('/v1/requests')).toEqual([{ ...draft, ...noTimes }]));
  });

  it('allows an emergency change only if the server permits it, and only with a reason', async () => {
    const { user, onPublish } = renderActions(1, { canMakeEmergency: true });
    await user.click(await findButton('Emergency…'));
    const bypass = await findButton('Publish without approval');
    await user.click(bypass);
    expect(onPublish).not.toHaveBeenCalled();
    await user.type(screen.getByLabelText('Reason for bypassing approval'), 'Checkout is down.');
    await user.click(bypass);
    expect(onPublish).toHaveBeenCalledWith({ emergency: 'Checkout is down.' });
  });

  it('publishes an emergency change on Enter, once it has a reason', async () => {
    const { user, onPublish } = renderActions(1, { canMakeEmergency: true });
    await user.click(await findButton('Emergency…'));
    await user.type(screen.getByLabelText('Reason for bypassing approval'), '{Enter}Outage{Enter}');
    expect(onPublish.mock.calls).toEqual([[{ emergency: 'Outage' }]]);
  });

  it('schedules a rollout without starting it, and offers no expiry', async () => {
    const { user, onRequested } = renderActions(0);
    await user.click(await findButton('Roll out in stages'));
    await user.click(await findButton('Change'));
    await user.click(await findButton('Add stage'));
    await user.click(await findButton('Schedule…'));
    expect(screen.queryByLabelText('Expires at')).toBeNull();
    await user.type(screen.getByLabelText('Start at'), '2999-01-31T09:00');
    await user.click(await findButton('Schedule'));
    await waitFor(() => expect(onRequested).toHaveBeenCalledTimes(1));
    const publishAt = new Date('2999-01-31T09:00').toISOString();
    const edited = stages.toSpliced(1, 0, { percent: 55, seconds: 600 });
    expect(postedBodies('/v1/requests')).toMatchObject([{ publishAt, until: null, stages: edited }]);
    expect(postedBodies('/v1/rollouts')).toEqual([]);
  });

  it('requests a rollout with one stage from the preset', async () => {
    const { user } = renderActions(0);
    await user.click(await findButton('Roll out in stages'));
    await user.click(await findButton('Everyone now'));
    await screen.findByText(/^Reaches all instances in one step/);
    await user.click(await findButton('Start rollout'));
    await waitFor(() =>
      expect(postedBodies('/v1/requests')).toMatchObject([{ stages: [{ percent: 100, seconds: 600 }] }]),
    );
  });

  it('skips required stages only in an emergency', async () => {
    const { user, onPublish } = renderActions(0, { canMakeEmergency: true, requiredStages: stages });
    await findButton('Start rollout');
    expect(screen.queryByRole('button', { name: /^Publish/ })).toBeNull();
    await user.click(await findButton('Emergency…'));
    await user.type(screen.getByLabelText('Reason for the emergency'), 'Checkout is down.');
    await user.click(await findButton('Publish immediately'));
    expect(onPublish).toHaveBeenCalledWith({ emergency: 'Checkout is down.' });
  });

  it('offers to request approval if the project was protected in the meantime', async () => {
    const { user, onRequested } = renderActions(0, {
      error: new Problem('approval-required', 'Ask with POST /v1/requests', 403),
    });
    expect((await screen.findByRole('alert')).textContent).toContain('Your edits are not lost');
    await user.click(await findButton('Request approval'));
    expect(onRequested).toHaveBeenCalledTimes(1);
  });
});
