import type { Action, Observation, Outcome, Plan, SetupName } from './world';

export interface Step {
  readonly at: number;
  readonly action: Action;
  readonly outcome: Outcome;
}

/** The record of one day. It is plain JSON, and all that the oracle sees. */
export interface History {
  readonly plan: Plan;
  readonly steps: readonly Step[];
  readonly observations: readonly Observation[];
}

export const countsRequests = (setup: SetupName): boolean => setup !== 'agent';
export const takesTurns = (setup: SetupName): boolean => setup !== 'live-sdk' && setup !== 'startup-sdk';
export const hasAgent = (setup: SetupName): boolean => takesTurns(setup) && setup !== 'starter';

/** Formats a time of the day as minutes and seconds, such as `12:05`. */
export function formatTime(at: number): string {
  const seconds = Math.floor(Math.abs(at) / 1_000);
  return `${at < 0 ? '-' : ''}${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

export const formatSeconds = (ms: number): string => `${Math.round(ms / 1_000)} s`;
