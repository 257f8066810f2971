import type { Project } from '../../ui/project-family';
import { resolveSides } from './compare-sides';

const [base, staging, production] = ['base', 'staging', 'production'].map((id) => ({ id }) as Project) as [
  Project,
  Project,
  Project,
];
const all = [base, staging, production];

describe('the sides of a comparison', () => {
  it.each([
    [base, all, 'staging', 'production'],
    [staging, all, 'staging', 'production'],
    [production, all, 'staging', 'production'],
    [base, [base, staging], 'base', 'staging'],
    [staging, [base, staging], 'base', 'staging'],
    [base, [base], 'base', 'base'],
  ])('have a default for %j among %j', (current, projects, left, right) => {
    expect(resolveSides({ current, accessible: projects }, {})).toEqual({ left, right });
  });

  it('come from the URL if it specifies them', () => {
    expect(resolveSides({ current: base, accessible: all }, { left: 'other' })).toEqual({
      left: 'other',
      right: 'base',
    });
    expect(resolveSides({ current: base, accessible: all }, { left: 'a', right: 'b' })).toEqual({
      left: 'a',
      right: 'b',
    });
  });
});
