// Takes an app's baseline: how each signal, such as responses, did before the rollout. For each signal, it has the
// share of failed events (`earlierShares`) and the good events per second of one process (`earlierRates`).
//
// A process joins the rollout when it becomes a holder or a control (`roleSince`), and then reports its counters from
// the ten minutes `before` that. The baseline is taken once, from the first reports, because later ones could include
// damage that the change has done. verdict.rules.ts adds it to the app's progress, which is stored in the log.
// Afterwards, only good work without the change can lower it: see ended-failures.rules.ts.
// Times are epoch milliseconds on the leader's clock (`consensus.now`).
import { toSignalBaseline } from '../../judging/baseline.rules';
import { type ObservedProcess, reportOf, silentAfterMs } from '../../judging/process.rules';
import { reportIntervalOf } from '../../judging/report-periods.rules';
import type { AppBaseline } from '../../judging/trial.rules';
import { signalsIn, sumWork } from '../../judging/work.rules';
import type { RolloutAppView } from './evidence.rules';
import type { Progress } from './progress.rules';

/** A process that was running at the start joins and reports within this time, or else counts as crashed. */
const startGraceMs = silentAfterMs;

/** A process that joins later is no use for the app's baseline, because the change may already have affected it. */
export const wasPresentAtStart = ({ roleSince }: ObservedProcess, rollout: Pick<Progress, 'startedAt'>): boolean =>
  roleSince - rollout.startedAt < startGraceMs;

/** Computes the baseline from the first reports. Returns undefined if it is already stored, or not known yet. */
export function takeBaselineIfMissing({ rollout, app, processes, now }: RolloutAppView): AppBaseline | undefined {
  const isStored = app.earlierRates !== undefined;
  // Processes report as soon as they join, so half a report interval is enough to hear from all of them.
  const isAwaitingReports = now - rollout.startedAt < reportIntervalOf(rollout) / 2;
  if (isStored || isAwaitingReports) return undefined;

  const countersBefore = processes
    .filter((process) => wasPresentAtStart(process, rollout))
    .flatMap((process) => reportOf(process)?.counters?.before ?? []);
  if (countersBefore.length === 0) return undefined;

  // A rollout that began under release 0.5.0 may have stored shares without rates. Those shares are older, and are
  // kept.
  const earlierShares = { ...app.earlierShares };
  const earlierRates: Record<string, number> = {};
  for (const signal of signalsIn(countersBefore)) {
    const { badPerEvent, goodRate } = toSignalBaseline(signal, sumWork(signal, countersBefore));
    const hasTooFewEvents = goodRate === undefined;
    if (hasTooFewEvents) continue;
    earlierShares[signal] ??= badPerEvent;
    earlierRates[signal] = goodRate;
  }
  return { earlierShares, earlierRates };
}
