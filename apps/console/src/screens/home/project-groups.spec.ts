import type { ApiSchemas } from '../../api/client';
import { toGroups } from './project-groups';

type Project = ApiSchemas['ProjectOverviewDto'];

const aProject = (id: string, section?: Project['section'], team?: string) =>
  ({ id, section, ...(team && { team: { id: team, name: team } }) }) as Project;
const outline = (...projects: readonly Project[]) =>
  toGroups(projects).map(({ title, projects: items }) => [title, ...items.map(({ id }) => id)]);

it('keeps failing projects together, whatever their team, and lists a project once', () => {
  expect(
    outline(
      aProject('cart', 'failing', 'shop'),
      aProject('mail', 'failing'),
      aProject('web', 'team', 'shop'),
      aProject('notes', 'own'),
      aProject('notes', 'own'),
    ),
  ).toEqual([
    ['Failing', 'cart', 'mail'],
    ['shop', 'web'],
    ['Your other projects', 'notes'],
  ]);
});

it('lists templates last, whatever their team', () => {
  const template = { ...aProject('shop-template', 'team', 'shop'), isTemplate: true };
  expect(outline(template, aProject('web', 'team', 'shop'))).toEqual([
    ['shop', 'web'],
    ['Templates', 'shop-template'],
  ]);
});

it('has no heading for a plain list', () => {
  expect(outline(aProject('cart'), aProject('web'))).toEqual([[undefined, 'cart', 'web']]);
});
