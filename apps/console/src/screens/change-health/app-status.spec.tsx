/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import { areAllWorking, listFailingApps, useFailuresElsewhere } from './app-status';

const connections = { instanceCount: 2, appCount: 2, apps: ['jobs', 'web'], failingApps: [], apiKeyUsedAt: null };

it('calls apps working only if good work is measured for all of them', () => {
  expect(areAllWorking(connections)).toBe(false);
  expect(areAllWorking({ ...connections, workingApps: ['web', 'gone'] })).toBe(false);
  expect(areAllWorking({ ...connections, workingApps: ['jobs', 'web'] })).toBe(true);
});

it('names a connected app that fails in another project, if the environment has the same name', async () => {
  const suspect = (app: string, environment: string) => ({
    places: [{ projectId: environment, projectName: 'shared', environment }],
    health: { apps: [{ app, projectId: environment, state: 'worse', message: 'It fails.' }] },
  });
  const items = [suspect('web', 'production'), suspect('jobs', 'staging'), suspect('blog', 'production')];
  mockApi({ 'GET /v1/activity?worse=true&limit=200': { items } });
  function FailingApps() {
    const elsewhere = useFailuresElsewhere({ id: 'shop', environment: 'production' });
    return <p>{listFailingApps(connections, elsewhere).join()}</p>;
  }
  renderPage(<FailingApps />);
  await screen.findByText('web (in shared/production)');
});
