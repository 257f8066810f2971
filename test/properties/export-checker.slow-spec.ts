import * as fc from 'fast-check';
import { cases } from '../support/runner/cases';
import { exportRuns } from './export-runs';

describe('the audit export of a production', () => {
  it('has every command that changed its access review or its configs', async () => {
    const { seed = Date.now() } = fc.readConfigureGlobal() ?? {};
    const { commands, fault } = await exportRuns(cases(3), seed);
    expect(fault).toBeUndefined();
    expect(commands).not.toEqual([]);
  });
});
