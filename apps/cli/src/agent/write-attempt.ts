// Judges one of the agent's writes of its files, from the state before the write and from its result.
import type { WriteResult } from './file-sync';
import type { LogPositions } from './watched-projects';

/** The state just before a write of the files. */
export interface WriteStart {
  readonly positions: LogPositions;
  readonly startedAt: number;
  /** Whether a config has changed since the previous write began. */
  readonly wasUpdated: boolean;
  /** The configs that have changed since the last complete write. */
  readonly changedKeys: ReadonlySet<string>;
  /** Whether a file may have held a candidate, or content that had not passed validation. */
  readonly wasMarked: boolean;
  /** Why the service does not get the current values of these configs, by key. */
  readonly rejections: ReadonlyMap<string, string>;
}

/** Whether every output was written. Its validation may still have failed. */
export const isComplete = ({ problems, hasKeptNewerFile }: WriteResult): boolean =>
  problems.length === 0 && !hasKeptNewerFile;

/** Whether configs have changed and none was rejected, even if no file has changed. */
export function hasAcceptedUpdates({ wasUpdated, changedKeys, rejections }: WriteStart, result: WriteResult): boolean {
  const rejectedKeys = [...(result.rejectedKeys ?? []), ...rejections.keys()];
  return wasUpdated && !rejectedKeys.some((key) => changedKeys.has(key));
}
