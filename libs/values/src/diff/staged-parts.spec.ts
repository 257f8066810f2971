import { splitByStages } from './staged-parts';

it('gathers a staged project from all batches, and keeps only the links within a part', () => {
  const [base, live] = [{ projectId: 'base' }, { projectId: 'live' }];
  const test = { projectId: 'test', follows: 'base' };
  expect(splitByStages([[base, test, { ...live, follows: 'base' }], [live]], ['live'])).toEqual([
    { stagedProjectId: 'live', items: [live, live] },
    { items: [base, test] },
  ]);
  expect(splitByStages([[base, test]], ['base'])[1]).toEqual({ items: [{ projectId: 'test' }] });
});
