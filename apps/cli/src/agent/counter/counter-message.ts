// Defines what a counter sends to the agent: one line of JSON every second, and one more when it gets busy or exits.
// libs/python/counter/_counter.py writes the same format.
import type { SignalTotals } from '../../../../../libs/client/src/signals/signal-source';

export type ProcessTotals = Omit<SignalTotals, 'outcomes'>;

export interface CounterMessage {
  /** The running totals of the process. A lost message therefore loses no counts. */
  readonly totals: ProcessTotals;
  /** The open requests that fail if the process ends now. */
  readonly unanswered: number;
}

export const countSignals = ['responses', 'refusals', 'calls'] as const;
/** These signals count seconds. */
export const timeSignals = ['stalls', 'probes'] as const;

/** Returns undefined for an incomplete or invalid line, and for one with another token. */
export function parseMessage(line: string, token: string): CounterMessage | undefined {
  try {
    const message = JSON.parse(line) as CounterMessage & { readonly token: unknown };
    const { totals, unanswered } = message;
    const counts = [...countSignals, ...timeSignals].flatMap((signal) => totals[signal] ?? []);
    const numbers = [unanswered, ...counts.flatMap(({ all, bad }) => [all, bad])];
    if (totals.latency) numbers.push(totals.latency.all, totals.latency.totalMs);
    const isValid = message.token === token && numbers.every((number) => Number.isFinite(number) && number >= 0);
    return isValid ? message : undefined;
  } catch {
    return undefined;
  }
}
