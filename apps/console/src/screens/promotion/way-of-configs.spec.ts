import type { Project } from '../../shell/family';
import { sourceFor } from './way-of-configs';

const aPlace = (environment: string | null) =>
  ({ id: environment ?? 'base', environment, parentId: environment && 'base' }) as Project;
const [base, test, staging, production] = [null, 'test', 'staging', 'production'].map(aPlace) as [
  ...[Project, Project, Project, Project],
];
const all = [base, production, staging, test];

describe('the default source of a promotion', () => {
  it('is the preceding stage', () => {
    expect(sourceFor(production, base, all)).toBe(staging);
    expect(sourceFor(staging, base, all)).toBe(test);
    expect(sourceFor(test, base, all)).toBe(base);
    expect(sourceFor(production, base, [base, production])).toBe(base);
  });

  it('is the current environment if it precedes the target', () => {
    expect(sourceFor(production, test, all)).toBe(test);
    expect(sourceFor(staging, production, all)).toBe(test);
  });

  it('is the base project if the names imply no order', () => {
    const [eu, us] = [aPlace('eu'), aPlace('us')];
    expect(sourceFor(eu, base, [base, eu, us])).toBe(base);
    expect(sourceFor(production, base, [base, eu, production])).toBe(base);
  });
});
