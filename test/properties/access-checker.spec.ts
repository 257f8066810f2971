import * as fc from 'fast-check';
import { cases } from '../support/runner/cases';
import { uses } from './access-checker';
import { companyRuns } from './company-runs';

describe('a company with teams, delegation, links, and manage and audit tokens', () => {
  it('gives no user or token a way around approval, or to a secret, that the threat model or the access review omits', async () => {
    const { seed = Date.now() } = fc.readConfigureGlobal() ?? {};
    const { uses: counts, fault, runs } = await companyRuns(cases(3), seed);
    expect(fault).toBeUndefined();
    expect(Object.keys(counts)).not.toEqual([]);
    // The rarer uses need as many runs as the nightly tier has.
    if (runs >= 54) expect(Object.keys(counts).sort()).toEqual([...uses].sort());
  });
});
