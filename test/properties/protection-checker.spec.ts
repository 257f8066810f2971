import * as fc from 'fast-check';
import { StateMachine } from '../../apps/server/src/storage/consensus/state-machine';
import { bytesOf, goldenLines, isEntry } from '../golden/golden-log';
import { cases } from '../support/runner/cases';
import { createRegistry } from '../support/node/every-feature';
import { ProtectionChecker, type Reason } from './protection-checker';
import { protectedRuns } from './protected-runs';

/** Returns the reasons that never occurred. A run is meaningful only if it exercised all of them. */
const missingReasons = (reasons: Readonly<Record<Reason, number>>): readonly string[] =>
  Object.entries(reasons).flatMap(([reason, count]) => (count === 0 ? [reason] : []));

describe('the configs of a protected project', () => {
  it('change only through an approved change request, a rollout, an undo, an emergency or an expiry', async () => {
    const { seed = Date.now() } = fc.readConfigureGlobal() ?? {};
    const { reasons, fault, runs } = await protectedRuns(cases(3), seed);
    expect(fault).toBeUndefined();
    expect(reasons.approved + reasons.urgent).toBeGreaterThan(0);
    // The rarer reasons need as many runs as the nightly tier has.
    if (runs >= 54) expect(missingReasons(reasons)).toEqual([]);
  });

  it('follow the same rule in the golden log', () => {
    const machine = new StateMachine(createRegistry());
    const entries = goldenLines()
      .filter(isEntry)
      .map((entry) => ({ ...entry, data: bytesOf(entry) }));
    const checker = new ProtectionChecker();
    const faults = checker.follow(
      entries,
      entries.map((entry) => machine.apply(entry)),
    );
    expect({ faults, missing: missingReasons(checker.reasons) }).toEqual({ faults: [], missing: [] });
  });
});
