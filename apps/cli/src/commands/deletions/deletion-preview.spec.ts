import { describeUsage } from './deletion-preview';

it('lists what is deleted with a project, and how many instances use it', () => {
  const environments = [{ projectId: 'p', name: 'production', configs: 2, instances: 7 }];
  const preview = { name: 'shop', configs: 1, environments, instances: 8, restorableUntil: null };
  expect(describeUsage({ ...preview, unreachableNodes: ['node-2'] }, 'project')).toEqual([
    'It has 1 config.',
    'production: 2 configs, 7 running instances.',
    'In use by 8 running instances.',
    'There may be more: node-2 is unreachable or has just started.',
  ]);
});

it('reports that a config remains in the environments until the deletion is promoted', () => {
  const environments = [{ projectId: 'p', name: 'production', configs: 1, instances: 7 }];
  const preview = { name: 'web', configs: 1, environments, instances: 8, restorableUntil: null };
  expect(describeUsage(preview, 'config')).toEqual([
    'Delivered to 1 running instance.',
    'It remains in production, delivered to 7 running instances, until the deletion is promoted.',
  ]);
});

it('reports no usage for a webhook, user or schema', () => {
  const preview = { name: 'hook', configs: 0, environments: [], instances: 0, restorableUntil: null };
  expect(describeUsage(preview, 'other')).toEqual([]);
});

it('names the projects that a user leaves without an admin', () => {
  const soleAdminOf = [
    { projectId: '1', projectName: 'cart' },
    { projectId: '2', projectName: 'production', parentName: 'shop' },
  ];
  const user = { name: 'ada', configs: 0, environments: [], instances: 0, restorableUntil: null, soleAdminOf };
  expect(describeUsage(user, 'other')).toEqual([expect.stringContaining('is an admin of cart, shop/production.')]);
});
