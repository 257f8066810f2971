import { chmod, stat } from 'node:fs/promises';
import { jsonText, parseStored } from '@config-guardian/values';
import type { AgentLog } from '../agent-log';
import type { AgentValues } from '../agent-values';
import { FormatError } from '../../files/file-format';
import { systemErrorReason } from '../../files/system-error';
import { withoutUnsafeVariables } from '../../processes/unsafe-variables';
import type { FileSettings } from '../settings/agent-settings';
import { outputFormats } from './output-formats';
import type { Marker } from './marker';

/**
 * The outcome of a write. `missing` means that the config does not exist and no earlier run left a file. `kept` means
 * that a file from an earlier run was not overwritten, because it may be newer than the values available now.
 */
export type WriteOutcome = 'changed' | 'same' | 'missing' | 'kept';

/** A single file, or a directory whose files change atomically. */
export interface Output {
  readonly reloadMarker: Marker;
  readonly candidateMarker: Marker;
  readonly exists: boolean;
  /** Whether a file has been deleted since the last write. Polled every few seconds. */
  readonly isDeleted: boolean;
  /** Whether the last write used a candidate. */
  readonly holdsCandidate: boolean;
  /**
   * Writes any changes. On failure, keeps the previous content and rejects with a user-facing message. Sets the
   * candidate marker before it writes a candidate, or anything that `isOnTrial`.
   */
  write(values: AgentValues, isOnTrial?: boolean): Promise<WriteOutcome>;
  /** Restores the content from before the last write, which must have been on trial. */
  undo(): Promise<void>;
  /** Resolves once outdated files have been removed. They stay for a moment, for processes that are still reading them. */
  waitForCleanup?(): Promise<void>;
}

/** Renders the file's content, or returns undefined if the config does not exist. */
export async function renderFile(
  { key, path, format, safeEnv }: FileSettings,
  values: AgentValues,
): Promise<string | undefined> {
  const config = values.get(key);
  if (!config) return undefined;
  try {
    return await outputFormats[format](
      safeEnv ? jsonText(withoutUnsafeVariables(parseStored(config.text))) : config.text,
    );
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    throw new Error(`Cannot write ${key} to ${path}: ${error.message} Use a .json file, which supports any value.`);
  }
}

/**
 * Whether a file from an earlier run may be newer than the agent's current values. A partitioned node and the cache
 * can both serve stale values, which were last known to be current `status.ageMs` ago.
 */
export function mayBeNewer(writtenAt: number, { status }: AgentValues): boolean {
  const fileAgeMs = Date.now() - writtenAt;
  // A timestamp in the future only means that the clock was changed.
  return fileAgeMs >= 0 && status.ageMs > fileAgeMs;
}

/** Logs a change of file permissions, because it can lock out a service that reads the file as another user. */
export function logModeChange(log: AgentLog, path: string, previousMode: number, mode: number): void {
  const [from, to] = [previousMode, mode].map((bits) => (bits & 0o777).toString(8).padStart(4, '0'));
  if (from !== to) log.warn(`Changed the mode of ${path} from ${from} to ${to}. To keep it, use --mode ${from}.`);
}

/** Sets the mode of a file whose content is current. A failure is only logged, because the file is still usable. */
export async function correctMode(log: AgentLog, path: string, mode: number): Promise<void> {
  const previousMode = (await stat(path)).mode & 0o777;
  if (previousMode === mode) return;
  await chmod(path, mode).then(
    () => logModeChange(log, path, previousMode, mode),
    (error: Error) => log.warnIfNew(path, [`Cannot apply --mode to ${path}: ${systemErrorReason(error)}.`]),
  );
}

/** Formats a key and its version for messages: `checkout 12`. */
export function formatVersion(key: string, values: AgentValues): string {
  const { version, isCandidate } = values.get(key) ?? {};
  if (isCandidate) return `${key} (candidate)`;
  return version == null ? key : `${key} ${version}`;
}

/** Returns the operation's result, or undefined if the file does not exist. Other errors get a user-facing message. */
export async function unlessMissing<T>(path: string, operation: Promise<T>): Promise<T | undefined> {
  try {
    return await operation;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw new Error(`Cannot read ${path}: ${systemErrorReason(error as Error)}.`, { cause: error });
  }
}
