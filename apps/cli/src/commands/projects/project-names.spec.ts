import type { Api } from '../../api/api';
import { findProject, type Project } from '../../api/find-project';
import { resolveNewName } from './project-names';

const shop = { id: 'p1', name: 'shop', parentId: null } as Project;
const blog = { id: 'p2', name: 'blog', parentId: null } as Project;
const production = { id: 'e1', name: 'production', parentId: 'p1', parentName: 'shop' } as Project;

const apiWith = (...projects: readonly Project[]): Api =>
  ({
    list: async (_path: string, { include }: { readonly include?: string }) =>
      projects.filter(({ parentId }) => include === 'environments' || parentId === null),
  }) as unknown as Api;
const api = apiWith(shop, blog, production);

describe('project names with a slash', () => {
  it('renames an environment only within its project', async () => {
    expect(await resolveNewName(api, production, 'shop/live')).toBe('live');
    await expect(resolveNewName(api, production, 'blog/live')).rejects.toThrow('Cannot move an environment to blog');
  });

  it('does not choose between a project and an environment with the same name', async () => {
    const namesake = { id: 'p3', name: 'shop/production', parentId: null } as Project;
    expect(await findProject(api, 'shop/production')).toBe(production);
    expect(await findProject(apiWith(shop, namesake), 'shop/production')).toBe(namesake);
    await expect(findProject(apiWith(shop, production, namesake), 'shop/production')).rejects.toThrow(
      'both a project (p3) and an environment (e1)',
    );
  });
});
