import { groupByProject } from './roles-by-project';

const inEnvironment = (parentName: string, projectName: string) => ({
  projectId: `${parentName}/${projectName}`,
  projectName,
  parentId: parentName,
  parentName,
});

it('groups roles by base project, even without a role in the base', () => {
  const projects = groupByProject([
    { ...inEnvironment('shop', 'production'), role: 'viewer' },
    { ...inEnvironment('shop', 'staging'), role: 'admin' },
    { projectId: 'shop', projectName: 'shop', role: 'admin' },
    { ...inEnvironment('cart', 'production'), role: 'editor' },
  ]);
  expect(projects).toEqual([
    {
      baseId: 'cart',
      name: 'cart',
      entryId: 'cart/production',
      roles: [{ role: 'editor', environments: ['production'] }],
    },
    {
      baseId: 'shop',
      name: 'shop',
      entryId: 'shop',
      roles: [
        { role: 'admin', environments: [null, 'staging'] },
        { role: 'viewer', environments: ['production'] },
      ],
    },
  ]);
});
