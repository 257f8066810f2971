import type { App } from './apps';
import type { Deployment } from './deployment';

export interface DrillResult {
  /** How many instances loaded the change. */
  readonly touched: number;
  /** How many could have. Defaults to the size of the drill's first app. */
  readonly total?: number;
  /** From the start of the rollout to its halt, by the times in the log. */
  readonly haltMs?: number;
  /** From the start of the rollout until all instances were seen serving the published value. */
  readonly recoveryMs?: number;
  readonly summary: string;
  /** The requirements that were not met. */
  readonly failures: readonly string[];
}

export interface Drill {
  readonly name: string;
  /** Completes "The change…". */
  readonly description: string;
  /** Drills overlap unless they share an app. */
  readonly apps: readonly App[];
  run(deployment: Deployment): Promise<DrillResult>;
}

export const formatSeconds = (ms: number): string => `${(ms / 1_000).toFixed(ms < 1_000 ? 2 : 1)} s`;

export const printProgress = (line: string): void =>
  void process.stderr.write(`${process.uptime().toFixed(0).padStart(5)} s  ${line}\n`);
