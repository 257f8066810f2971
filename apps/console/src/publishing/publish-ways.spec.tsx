/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { answer, draw } from '../../test/draw';
import { Problem } from '../api/problem';
import { PublishWays } from './publish-ways';

const path = '/v1/projects/p1';
const request = { id: 'r1', state: 'open', projectIds: ['p1'], approvals: [], approvalsNeeded: 1 };
const wanted = { title: 'cart: port', items: [] };

/** The bodies of the POST requests that the console has sent. */
const written = (): readonly unknown[] =>
  jest
    .mocked(fetch)
    .mock.calls.flatMap(([, { method, body } = {}]) =>
      method === 'POST' ? [JSON.parse(String(body)) as unknown] : [],
    );

describe('PublishActions', () => {
  afterEach(() => jest.restoreAllMocks());

  const open = (approvals: number, { role = 'editor', error }: { role?: string; error?: Error } = {}) => {
    answer({
      [`GET ${path}/protection`]: { approvals, undoHours: 24, emergency: 'admin' },
      [`GET ${path}/permissions`]: { role, isAdmin: false, permissions: [] },
      [`GET ${path}/instances`]: { items: [], unreachableNodes: [] },
      'POST /v1/requests': request,
    });
    const [published, asked] = [jest.fn(), jest.fn()];
    const ways = (
      <PublishWays
        projectId="p1"
        label="Publish"
        onPublish={published}
        isPublishing={false}
        error={error}
        wanted={() => wanted}
        onAsked={asked}
      />
    );
    return { ...draw(ways), published, asked };
  };
  const button = (name: string) => screen.findByRole('button', { name });

  it('publishes immediately or on a schedule in an unprotected project', async () => {
    const { user, published, asked } = open(0);
    await user.click(await button('Publish'));
    expect(published).toHaveBeenCalledWith(undefined);
    await user.click(await button('Scheduling options'));
    await user.click(await screen.findByRole('menuitem', { name: /^Set an expiry/ }));
    const then = await button('Schedule');
    expect(then).toHaveProperty('disabled', true);
    await user.type(screen.getByLabelText('Expires at'), '2999-01-31T09:00');
    await user.click(then);
    expect(asked).toHaveBeenCalledTimes(1);
    const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
    const until = new Date('2999-01-31T09:00').toISOString();
    expect(written()).toEqual([{ ...wanted, publishAt: null, until, timeZone }]);
  });

  it('requests approval in a protected project', async () => {
    const { user, published, asked } = open(1);
    await user.click(await button('Request approval'));
    expect(written()).toEqual([{ ...wanted, publishAt: null, until: null, timeZone: null }]);
    expect([published.mock.calls, asked.mock.calls.length]).toEqual([[], 1]);
    expect(screen.queryByRole('button', { name: /^(Publish|Emergency)/ })).toBeNull();
  });

  it('allows an emergency change only for permitted roles, and only with a reason', async () => {
    const { user, published } = open(1, { role: 'admin' });
    await user.click(await button('Emergency…'));
    const alone = await button('Publish without approval');
    await user.click(alone);
    expect(published).not.toHaveBeenCalled();
    await user.type(screen.getByLabelText('Reason for bypassing approval'), 'Checkout is down.');
    await user.click(alone);
    expect(published).toHaveBeenCalledWith('Checkout is down.');
  });

  it('offers to request approval if the project was protected in the meantime', async () => {
    const { user, asked } = open(0, { error: new Problem('approval-required', 'Ask with POST /v1/requests', 403) });
    expect((await screen.findByRole('alert')).textContent).toContain('Your edits are not lost');
    await user.click(await button('Request approval'));
    expect(asked).toHaveBeenCalledTimes(1);
  });
});
