import type { Arguments } from './arguments';
import { readArguments } from './arguments';
import type { Activity, Fault } from './faults';
import { ACTIVITIES, FAULTS, emptyCounts } from './faults';
import type { Report } from './report';
import { report, Totals } from './report';
import type { Outcome } from './simulation';

const parseArgs = (...argv: string[]): Arguments => readArguments(argv, 1);

/** An outcome in which every fault and activity occurred twenty times. */
function anOutcome(
  seed: number,
  overrides: Partial<Outcome> = {},
  countOverrides: Partial<Record<Fault | Activity, number>> = {},
): Outcome {
  const counts = emptyCounts();
  for (const name of [...FAULTS, ...ACTIVITIES]) counts[name] = 20;
  Object.assign(counts, countOverrides);
  const rest = { events: 20_100, milliseconds: 9000, exceptions: 0, hash: '', recovery: 300, failure: null };
  return { seed, counts, ...rest, ...overrides };
}

function reportOf(args: Arguments, ...special: Outcome[]): Report {
  const totals = new Totals();
  for (let seed = 1; seed <= args.seeds - special.length; seed++) totals.add(anOutcome(seed));
  for (const outcome of special) totals.add(outcome);
  return report(args, totals, 3);
}

const text = ({ lines }: Report): string => lines.join('\n');
const violation = { failure: { invariant: 'Log Matching', detail: 'of no importance' } };

describe('the simulation report', () => {
  it('passes a run with full coverage, without warnings', () => {
    const full = reportOf(parseArgs('--seeds', '100'));
    expect(full.passed).toBe(true);
    expect(text(full)).not.toMatch(/skipped the check|insufficient coverage/);
    expect(text(full)).toContain('simulated time 15.0 min, in 3.0 s');
  });

  it.each<[string, Outcome]>([
    ['seed 999 had 19999 events, not 20000', anOutcome(999, { events: 19_999 })],
    ['seed 999 had 4 elections, not 5', anOutcome(999, {}, { elections: 4 })],
  ])('fails a run in which one seed did too little: %s', (reason, outcome) => {
    const failed = reportOf(parseArgs('--seeds', '100'), outcome);
    expect(failed.passed).toBe(false);
    expect(text(failed)).toContain(`${reason}: insufficient coverage`);
    expect(reportOf(parseArgs('--seed', '999'), outcome).passed).toBe(false);
  });

  it('fails a long run in which a fault or activity never occurred', () => {
    const totals = new Totals();
    for (let seed = 1; seed <= 100; seed++) totals.add(anOutcome(seed, {}, { 'torn-write': 0, transfers: 0 }));
    const failed = report(parseArgs('--seeds', '100'), totals, 3);
    expect(failed.passed).toBe(false);
    expect(text(failed)).toContain('never happened: torn-write, transfers');
  });

  it('requires only the selected faults when --faults is given', () => {
    const totals = new Totals();
    for (let seed = 1; seed <= 100; seed++) totals.add(anOutcome(seed, {}, { ...emptyCounts(), loss: 7 }));
    expect(report(parseArgs('--seeds', '100', '--faults', 'loss'), totals, 3).passed).toBe(true);
    expect(report(parseArgs('--seeds', '100', '--faults', 'loss,kill'), totals, 3).passed).toBe(false);
    expect(text(report(parseArgs('--seeds', '100', '--faults', 'loss'), totals, 3))).toContain(
      'skipped the check for 5 elections per seed: some faults are disabled',
    );
  });

  it('explains why coverage is not checked for a short run', () => {
    const short = reportOf(
      parseArgs('--seed', '7', '--steps', '500'),
      anOutcome(7, { events: 510 }, { elections: 1, kill: 0 }),
    );
    expect(short.passed).toBe(true);
    expect(text(short)).toContain('500 steps are fewer than 20000');
    const singleSeed = reportOf(parseArgs('--seed', '7'));
    expect(singleSeed.passed).toBe(true);
    expect(text(singleSeed)).toContain(
      'skipped the check for every fault at least once: ran 1 of the required 100 seeds',
    );
  });

  it('fails on a violation, and prints how to reproduce it for a single seed', () => {
    const failed = reportOf(parseArgs('--seed', '7'), anOutcome(7, { events: 30, milliseconds: 400, ...violation }));
    expect(failed.passed).toBe(false);
    expect(text(failed)).toContain('seed 7, event 30: Log Matching: of no importance');
    expect(text(failed)).toContain('npm run sim -- --seed 7 --steps 20000 --nodes 3 --trace');
    expect(text(failed)).toContain('simulated time 0.4 s');
    expect(text(failed)).not.toMatch(/Infinity|undefined|each seed/);
  });
});
