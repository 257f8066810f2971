// Publishes changes to a simulated fleet, and watches them with the server's rule until the verdict.
import { type ChangeHealth, healthOf } from '../../../../apps/server/src/safety/change-health/rule/health.rules';
import { stepWindow, type WindowLedger } from '../../../../apps/server/src/safety/change-health/rule/window-step.rules';
import {
  type HealthWindow,
  type NotedChange,
  reportMs,
  type Transition,
} from '../../../../apps/server/src/safety/change-health/rule/window.rules';
import { Random } from '../../random';
import { Fleet } from '../fleet';
import { gapsOf } from '../simulation';
import { keys, Reporters } from './reporters';
import type { UnstagedScenario } from './scenario';

export interface UnstagedResult {
  readonly scenario: UnstagedScenario;
  /** The final health of the change at `changedAt`. */
  readonly health: ChangeHealth | undefined;
  /** The first alarm. For a bad change, only one counts that names the damaged app, and the change at least as less likely. */
  readonly alarm: Transition | undefined;
  /** The time from the effect of the change to the end of the run. */
  readonly elapsedMs: number;
}

export const openingDelayMs = 1_000;

/** The index of a change is its time. */
const changeAt = (at: number): NotedChange => ({ index: at, at, keys });

export function simulateUnstaged(scenario: UnstagedScenario): UnstagedResult {
  const { seed, changeTimes, changedAt, effectAt, reportAgeMs, leaderChangeAt, damage } = scenario;
  const fleet = new Fleet(scenario, '', new Random(seed));
  const reporters = new Reporters(fleet);
  const gapAt = gapsOf(scenario);
  const isAlarm = ({ app, failure }: Transition): boolean =>
    !damage || (app === 'app-0' && [...failure.suspects, ...(failure.lessLikely ?? [])].includes(changedAt));
  const opensAt = changeTimes[0]! + openingDelayMs;
  const changes: NotedChange[] = [];
  let window: HealthWindow | undefined;
  let ledger: WindowLedger | undefined;

  for (let now = 0; ; now += 1_000) {
    const isStep = now >= opensAt && (now - opensAt) % reportMs === 0;
    const isReport = now >= opensAt && (now - opensAt + reportAgeMs) % reportMs === 0;
    const isChange = changeTimes.includes(now);
    const isSample = now < opensAt && now % reportMs === 0;
    if (isStep || isReport || isChange || isSample || now === effectAt) fleet.advanceTo(now);
    if (isChange) changes.push(changeAt(now));
    if (now === effectAt) fleet.assign(() => 'unjudged-holder');
    if (window && isReport) reporters.collect(window, changes.at(-1)!);
    if (!isStep) continue;

    if (window) reporters.place(window);
    if (now >= leaderChangeAt && now - reportMs < leaderChangeAt) ledger = undefined;
    const evidence = { now, processes: reporters.processes, hasGap: gapAt(now) !== null };
    const step = stepWindow({ window, ledger, changes, appliedIndex: now, evidence });
    ledger = step.ledger;
    window = step.writes.at(-1) ?? window;
    if (window?.openedAt === now) reporters.collect(window, changes.at(-1)!);
    const alarm = step.transitions.find(isAlarm);
    const isOver = window?.closedAt !== null && changes.length === changeTimes.length;
    // A false alarm about another app can keep the window open for a day.
    if (!alarm && !isOver && now < 3_600_000) continue;
    const scope = { projectId: '', keys, windows: window ? [window] : [], live: ledger?.window, isFollowed: false };
    return { scenario, health: healthOf(changeAt(changedAt), [scope], now), alarm, elapsedMs: now - effectAt };
  }
}
