import type { Project } from '../../ui/project-family';
import { defaultSourceFor } from './promotion-source';

const environmentNamed = (environment: string | null) =>
  ({ id: environment ?? 'base', environment, parentId: environment && 'base' }) as Project;
const [base, test, staging, production] = [null, 'test', 'staging', 'production'].map(environmentNamed) as [
  ...[Project, Project, Project, Project],
];
const all = [base, production, staging, test];

describe('the default source of a promotion', () => {
  it('is the preceding stage', () => {
    expect(defaultSourceFor(production, base, all)).toBe(staging);
    expect(defaultSourceFor(staging, base, all)).toBe(test);
    expect(defaultSourceFor(test, base, all)).toBe(base);
    expect(defaultSourceFor(production, base, [base, production])).toBe(base);
  });

  it('is the current environment if it precedes the target', () => {
    expect(defaultSourceFor(production, test, all)).toBe(test);
    expect(defaultSourceFor(staging, production, all)).toBe(test);
  });

  it('is the base project if the names imply no order', () => {
    const [eu, us] = [environmentNamed('eu'), environmentNamed('us')];
    expect(defaultSourceFor(eu, base, [base, eu, us])).toBe(base);
    expect(defaultSourceFor(production, base, [base, eu, production])).toBe(base);
  });
});
