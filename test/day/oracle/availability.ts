// Derives from the truth when instances were out of service, and which of those times were turns.
import { hasAgent } from '../history';
import { requestIntervalMs } from '../world';
import { findEndOfStart, type InstancePeriod, type Run, type Timeline, within } from './timeline';

/** The time for a report to reach the node that grants turns. */
export const reportMs = 3_000;
/** An agent calls its service unready after three failed probes, which are two seconds apart. */
const probingMs = 7_000;
/** The time of a grant is known only from the balancer, which notices a drain up to this much later. */
const maxGrantErrorMs = 2 * requestIntervalMs;

/** The product's restart of a service that was ready and got requests. It ends when the instance is back or stopped. */
export interface Turn extends InstancePeriod {
  /** The run that it ended. */
  readonly run: Run;
}

export class Availability {
  /** In the order of time. */
  readonly turns: readonly Turn[];
  /** The times in which an instance should have served, but did not. Each begins when the product must know of it. */
  private readonly absences: readonly InstancePeriod[];

  constructor(private readonly day: Timeline) {
    this.turns = day.runs.flatMap((run) => toTurn(day, run) ?? []).sort((a, b) => a.from - b.from);
    const noticeMs = reportMs + maxGrantErrorMs;
    const sicknessNoticeMs = noticeMs + (hasAgent(day.plan.setup) ? probingMs : 0);
    this.absences = [
      ...this.turns,
      ...day.runs.map((run) => ({ instance: run.instance, from: run.from + noticeMs, to: findEndOfStart(run) })),
      ...day.probeFaults.map((fault) => ({ ...fault, from: fault.from + sicknessNoticeMs })),
    ];
  }

  /** Returns the other instances that were in a turn, starting, failed or failing a probe when the turn was granted. */
  listUnavailable({ instance: holder, from: at }: Turn): readonly string[] {
    const absences = this.absences.filter(({ instance, from, to }) => instance !== holder && from <= at && at < to);
    return [...new Set(absences.map(({ instance }) => instance))].filter((name) => this.day.isWanted(name, at));
  }

  /** Includes those that were added or stopped at about that time, because the product may have counted them. */
  countInstances({ from: at }: Turn): number {
    const runs = this.day.runs.filter(
      (run) => run.from <= at + reportMs && at - reportMs - maxGrantErrorMs < endOfDuty(run),
    );
    return new Set(runs.map(({ instance }) => instance)).size;
  }
}

const endOfDuty = (run: Run): number => Math.min(run.stoppedAt, run.next?.from ?? Infinity);

function toTurn(day: Timeline, run: Run): Turn | undefined {
  const { instance, endedBy, readyAt, stoppedAt, next } = run;
  if (endedBy !== 'turn') return undefined;
  const lastRequest = within(day.requests, readyAt, run.to).findLast((request) => request.instance === instance);
  if (!lastRequest) return undefined;
  const from = Math.min(lastRequest.at + requestIntervalMs, run.to);
  // A restart costs no capacity if a sickness has taken the instance out of the balancer.
  const wasSick = day.probeFaults.some(
    (fault) => fault.instance === instance && fault.from <= from && lastRequest.at <= fault.to + requestIntervalMs,
  );
  if (wasSick) return undefined;
  return { instance, run, from, to: Math.min(stoppedAt, next ? findEndOfStart(next) : Infinity) };
}
